#pragma once

#include "sync/core/ids.h"
#include "sync/core/result.h"

#include <QHash>
#include <QMap>
#include <QSet>

#include <functional>

namespace daybook {

class Connection;

/// Lists the records, earlier states and deletions in a database, to distinguish lost data from data that was
/// replaced or deleted.
///
/// Accounts are identified by Account::serverAccountId, because a recreated database assigns other local ids.
class RecordInventory
{
public:
    /// Reads the database of \p connection.
    static Result<RecordInventory> ofDatabase(Connection &connection);
    /// Reads the snapshot or backup at \p path with readCopy().
    static Result<RecordInventory> ofCopy(Connection &connection, const QString &path);

    /// Adds the records, states and deletions of \p older.
    void unite(const RecordInventory &older);
    /// Returns true if this inventory has the state of each record of \p older, as the current state or as a
    /// revision, or has a later deletion of the record.
    bool covers(const RecordInventory &older) const;
    /// Returns the unsynced records of \p account in \p older that this inventory does not cover. Omits a
    /// record that this inventory has in another state, unless both states have a known merge base.
    QSet<RecordId> lostUnsyncedRecords(const RecordInventory &older, const QString &account) const;

private:
    struct State
    {
        size_t fieldsHash = 0;
        bool isSynced = false;
        bool hasServerState = false;
    };
    struct Contents
    {
        QHash<RecordId, State> records;
        QMultiHash<RecordId, size_t> revisions; ///< The value is the hash of the fields.
        /// The value is a time or a version, which distinguishes repeated deletions of one record.
        QMultiHash<RecordId, qint64> deletions;
    };

    static Result<RecordInventory> read(Connection &connection, const QString &schemaName);
    /// Returns true if \p predicate accepts the contents of an account that may have a record of \p account.
    bool anyHolder(const QString &account, const std::function<bool(const Contents &)> &predicate) const;
    bool coversRecord(const Contents &older, const QString &account, const RecordId &id) const;

    QMap<QString, Contents> m_accounts;
};

/// Attaches the snapshot or backup at \p path to \p connection under the name `copy`, verifies it, and calls
/// \p read. The file is not modified, and no process may write to it in the meantime.
Result<void> readCopy(Connection &connection, const QString &path, const std::function<Result<void>()> &read);

} // namespace daybook
