#pragma once

#include <QPalette>

namespace daybook {

/// How the window is coloured.
enum class Theme { System, Light, Dark };

QPalette lightPalette();
QPalette darkPalette();
/// Colours every window of the program, now and from now on.
void applyTheme(Theme theme);

} // namespace daybook
