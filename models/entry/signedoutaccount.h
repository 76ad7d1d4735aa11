#pragma once

#include <DaybookSync/Account>

namespace daybook {

/// Describes the data that this device keeps for a signed-out account, and the commands that access it.
struct SignedOutAccount : SignedOutAccountSummary
{
    qint64 entryCount = 0;   ///< unlike recordCount, without trackers and settings
    QString exportCommand{}; ///< shell command that exports all entries of the account
    /// Shell command that moves the records into the current account; empty if that is not allowed.
    QString transferCommand{};

    bool operator==(const SignedOutAccount &) const = default;
};

} // namespace daybook
