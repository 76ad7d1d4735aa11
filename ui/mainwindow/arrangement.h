#pragma once

#include <QVariantMap>

namespace daybook {

struct WindowParts;

/// Returns the window layout and desktop options as values that QSettings can store.
QVariantMap saveWindowState(const WindowParts &parts);
/// Restores a \p state from saveWindowState(). Missing and invalid values are ignored.
void restoreWindowState(WindowParts &parts, const QVariantMap &state);

} // namespace daybook
