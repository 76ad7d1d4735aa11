#pragma once

#include "app/server/auth/authenticator.h"
#include "sync/internal/protocol/changemessages.h"

namespace daybook::server {

/// A position in the change feed of one account. It is valid only within its epoch, which changes when the
/// database is restored from a backup.
struct ChangeCursor
{
    QString collectionsHash; ///< identifies the selected collections
    QString epoch;
    QString accountHash;
    /// Covers `number`, so that clients that send no checkpoints also notice a rollback.
    QString checkpoint;
    qint64 number = 0;

    QString toString() const;
    static std::optional<ChangeCursor> fromString(const QString &text);
};

/// Selects a page of the change feed.
struct ChangeQuery
{
    /// Sorted and without duplicates. If empty, selects the collections of the schema.
    QStringList collections;
    std::optional<ChangeCursor> cursor; ///< empty to read from the start
    ChangeRange skipped;                ///< changes that the client already has
    int limit = 0;
    bool withChangeNumbers = false;
};

/// Returns the page that \p query selects. Reads from the start if the cursor belongs to other collections.
/// The cursor of the last page is past the changes in all collections, so later calls do not scan them again.
///
/// Fails with InvalidCursor for another account's cursor and with CursorExpired after a rollback.
Decoded<ChangePage> findChanges(Transaction &transaction, const Schema &schema, const Actor &actor,
                                const ChangeQuery &query);

} // namespace daybook::server
