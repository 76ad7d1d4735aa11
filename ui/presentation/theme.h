#pragma once

#include <QPalette>

namespace daybook {

/// The color scheme of the application.
enum class Theme { System, Light, Dark };

QPalette lightPalette();
QPalette darkPalette();
/// Applies \p theme to all existing and future windows.
void applyTheme(Theme theme);

} // namespace daybook
