#pragma once

#include "sync/core/ids.h"
#include "sync/core/result.h"

#include <QHash>
#include <QMap>
#include <QSet>

namespace daybook {

class Connection;

/// Lists the records and the deletions in a database, to distinguish lost records from deleted records.
///
/// Accounts are identified by Account::serverAccountId, because a recreated database assigns other local ids.
class RecordInventory
{
public:
    /// Reads the database of \p connection.
    static Result<RecordInventory> ofDatabase(Connection &connection);
    /// Verifies and reads the snapshot or backup at \p path without modifying it, by attaching it to
    /// \p connection. No process may write to the file in the meantime.
    static Result<RecordInventory> ofCopy(Connection &connection, const QString &path);

    /// Adds the records and deletions of \p other.
    void unite(const RecordInventory &other);
    /// Returns true if this inventory contains each record of \p older, or a later deletion of the record.
    bool covers(const RecordInventory &older) const;
    /// Returns the unsynced records of \p account in \p older that this inventory does not cover.
    QSet<RecordId> lostUnsyncedRecords(const RecordInventory &older, const QString &account) const;

private:
    struct Contents
    {
        QHash<RecordId, bool> isSynced;
        /// The value is a time or a version, which distinguishes repeated deletions of one record.
        QMultiHash<RecordId, qint64> deletions;
    };

    static Result<RecordInventory> read(Connection &connection, const QString &schemaName);
    bool coversRecord(const Contents &older, const QString &account, const RecordId &id) const;

    QMap<QString, Contents> m_accounts;
};

} // namespace daybook
