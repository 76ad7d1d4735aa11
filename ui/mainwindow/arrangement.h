#pragma once

#include <QVariantMap>

namespace daybook {

struct WindowParts;

/// How the person arranged the window, by names and values that a settings file keeps.
QVariantMap saveWindowState(const WindowParts &parts);
/// What is missing there or makes no sense leaves things as they are; what does not fit on this screen is
/// brought to it.
void restoreWindowState(WindowParts &parts, const QVariantMap &state);

} // namespace daybook
