#pragma once

#include <QIcon>
#include <QPalette>

namespace daybook {

struct Tracker;

/// The look of the application. Light and Dark use FlatStyle with Daybook's palettes. System uses the
/// desktop's style and palette, and Daybook's where the desktop provides none.
enum class Theme { System, Light, Dark };

QPalette lightPalette();
QPalette darkPalette();
/// Returns a variant of the highlight color that is legible as text or as a line on the window.
QColor accentColor(const QPalette &palette);
/// Returns the translucent color of the lines between the areas of a window.
QColor separatorColor(const QPalette &palette);
/// Returns a variant of \p name, a Tracker::color, that is legible on the background of \p palette.
QColor trackerColor(const QString &name, const QPalette &palette);
/// Applies \p theme to all existing and future windows.
void applyTheme(Theme theme);

QIcon applicationIcon();
/// Returns the icon for the subject of \p tracker in its trackerColor(). Call this function again
/// after the palette has changed.
QIcon trackerIcon(const Tracker &tracker, const QPalette &palette);

} // namespace daybook
