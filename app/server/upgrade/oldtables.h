#pragma once

#include <DaybookSync/Result>

namespace daybook::server {

/// Upgrades the database at \p location like migrate() if Daybook 0.1, 1.0 or 2.0 has written it. Does
/// nothing for any other location.
Result<void> upgradeOldDatabase(const QString &location);

} // namespace daybook::server
