#pragma once

#include <DaybookSync/Result>

namespace daybook {

/// Returns true if this program opens \p dataFolder when the user logs in.
bool startsAtLogin(const QString &dataFolder);

/// Makes this program open \p dataFolder in the background at login, or stops that. It replaces the entry for
/// another folder. Fails with StoreReadOnly.
///
/// Uses the Run key of the registry on Windows, and otherwise the Desktop Application Autostart
/// Specification.
Result<void> setStartsAtLogin(const QString &dataFolder, bool starts);

} // namespace daybook
