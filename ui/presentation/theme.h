#pragma once

#include <QPalette>

namespace daybook {

/// The look of the application. System uses the desktop's style and palette; Light and Dark use Fusion with
/// Daybook's palettes.
enum class Theme { System, Light, Dark };

QPalette lightPalette();
QPalette darkPalette();
/// Applies \p theme to all existing and future windows.
void applyTheme(Theme theme);

} // namespace daybook
