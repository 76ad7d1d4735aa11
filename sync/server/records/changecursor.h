#pragma once

#include "sync/protocol/changemessages.h"
#include "sync/server/auth/authenticator.h"

namespace daybook::server {

/// A position in the change feed of one account. It is valid only within its epoch, which changes when the
/// database is restored from a backup.
struct ChangeCursor
{
    QString epoch;
    QString accountHash;
    QString operationHash; ///< short hash of the ID of the operation that made the change
    qint64 number = 0;

    QString toString() const;
    static std::optional<ChangeCursor> fromString(const QString &text);
};

/// Returns up to \p limit entries that changed after the cursor \p after, or from the start if it is empty.
///
/// Fails with InvalidCursor for another account's cursor and with CursorExpired after a restore. If the
/// cursor reveals a restore, starts a new epoch for the account at time \p now.
Decoded<ChangePage> findChanges(Transaction &transaction, const Actor &actor,
                                const std::optional<ChangeCursor> &after, int limit, Instant now);

} // namespace daybook::server
