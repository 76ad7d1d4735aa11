#pragma once

#include "sync/protocol/changemessages.h"
#include "sync/server/auth/authenticator.h"

namespace daybook::server {

/// A place in the changes of one account, as one database has numbered them.
struct ChangeCursor
{
    QString epoch;
    QString accountHash;
    QString operationHash; ///< whose change has the number
    qint64 number = 0;

    QString toString() const;
    static std::optional<ChangeCursor> fromString(const QString &text);
};

/// At most \p limit of the account's entries that have changed since \p after (empty: ever), or why that
/// place is gone. \p now: for the epoch that begins where the database turns out to have been restored.
Decoded<ChangePage> findChanges(Transaction &transaction, const Actor &actor,
                                const std::optional<ChangeCursor> &after, int limit, Instant now);

} // namespace daybook::server
