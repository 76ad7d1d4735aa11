#pragma once

#include "sync/core/result.h"
#include "sync/record/record.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/insertbuffer.h"

#include <QHash>
#include <QSet>

namespace daybook {

class Connection;
class Statement;
class Transaction;
class AcknowledgmentGroup;

/// The trace of a removed record. It has no content.
struct Tombstone
{
    /// The version of a deletion that found no record on the server. Another device may upload it later.
    static constexpr qint64 missingVersion = -1;

    qint64 version = 0; ///< the version of the deletion; 0 if the server never acknowledged the record
    qint64 serial = 0;  ///< the response that reported the deletion; see HistoryPosition

    ServerState toServerState() const { return {version, {}, true}; }
};

/// Reads and writes the records of one account in the tables of all collections. A change of a local or
/// server state also calls resumeWaiting(). Use it only in the thread of its connection.
class RecordTable
{
public:
    RecordTable(Connection &connection, const Schema &schema, AccountId account);

    const QList<CollectionTable> &tables() const { return m_tables; }
    /// Returns tables() with the small tables first. If the user or a
    /// quota stops a transfer or restore, it has then copied the definitions that the other records refer to.
    Result<QList<CollectionTable>> tablesInCopyOrder() const;
    /// Returns the table of \p collection, which must belong to the schema.
    const CollectionTable &table(const Collection &collection) const;

    /// Returns the record, even if its deletion is pending, or an empty value if it does not exist.
    Result<std::optional<Record>> find(const RecordId &id) const;
    /// Returns the records of \p source among \p ids, in any order.
    Result<QList<Record>> findAll(const CollectionTable &source, const QList<RecordId> &ids) const;
    /// Returns the records of any collection among \p ids.
    Result<QHash<RecordId, Record>> findAll(QList<RecordId> ids) const;
    /// Returns the \p ids that belong to a record or a tombstone.
    Result<QSet<RecordId>> usedIds(const QList<RecordId> &ids) const;
    /// Returns the records in the failed \p state. If \p errorCode is set, they must also have that error.
    Result<QList<RecordId>> idsInState(SyncState state, const std::optional<QString> &errorCode = {}) const;
    /// Returns the serial of the response that delivered the server state of \p record; see HistoryPosition.
    Result<qint64> serverSerial(const Record &record) const;
    /// Returns true if this device is known to have created the record, and no value if it does not exist.
    Result<std::optional<bool>> isCreatedHere(const RecordId &id) const;

    Result<void> insert(Transaction &, const Record &record, bool isCreatedHere = false);
    Result<void> markCreatedHere(Transaction &, const RecordId &id);
    Result<void> remove(Transaction &, const Record &record);
    /// Sets the state that the user sees and preserves the server state.
    Result<void> updateLocalState(Transaction &, const RecordId &id, const Fields &fields, bool deleted);
    /// Also sets the \p status. \p stored must be the current content of the row.
    Result<void> updateLocalState(Transaction &, const Record &stored, const Fields &fields, bool deleted,
                                  const SyncStatus &status);
    /// Stores \p server if it is newer than the known server state. \returns true if it was stored.
    Result<bool> updateServerState(Transaction &, const RecordId &id, const ServerState &server);
    /// \p record must be the current content of the row.
    Result<bool> updateServerState(Transaction &, const Record &record, const ServerState &server);
    /// Works like updateServerState(), but also replaces the content of the same version.
    Result<bool> correctServerState(Transaction &, const Record &record, const ServerState &server);
    /// Marks the records of \p group as synced and adopts their local state as the server state. Replaces
    /// deleted records with tombstones.
    ///
    /// A record qualifies if the acknowledged operation still holds its lease and is the record's only
    /// unfinished operation, and if it has no server state from \p unverifiedSerial or later.
    /// \returns the ids of the records that qualified, for which the caller must call resumeWaiting().
    Result<QList<RecordId>> markSynced(Transaction &, const AcknowledgmentGroup &group,
                                       qint64 unverifiedSerial);
    /// Records that the record does not exist on the server.
    Result<void> clearServerState(Transaction &, const RecordId &id);
    /// A synced record gets the error clientcode::outdated if a newer version of it is an InvalidRecord.
    Result<void> setStatus(Transaction &, const RecordId &id, const SyncStatus &status);

    /// Resumes the WaitingOperations that a change of the record \p id can affect. Does nothing if the schema
    /// has no references.
    Result<void> resumeWaiting(Transaction &, const RecordId &id);

    /// Removes the record and keeps a tombstone with the version and serial of its server state.
    Result<void> replaceWithTombstone(Transaction &, const Record &record);
    /// Returns the tombstone from the last deletion or removal of record \p id.
    Result<std::optional<Tombstone>> tombstone(const RecordId &id) const;
    /// Stores a tombstone that the latest response has reported with \p version.
    Result<void> updateTombstone(Transaction &, const RecordId &id, qint64 version);
    Result<void> removeTombstone(Transaction &, const RecordId &id);
    /// Inserts a deleted record with \p fields whose server state is its tombstone, so that an update can
    /// restore it.
    ///
    /// Returns an empty value and inserts nothing if the server is known to lack the tombstone. A running
    /// repair compares the inserted record like any other.
    Result<std::optional<Record>> insertFromTombstone(Transaction &, const Collection &collection,
                                                      const RecordId &id, const Fields &fields);

private:
    /// Stores \p server if the known version is below \p versionLimit, or needs a repair.
    Result<bool> storeServerState(Transaction &, const Record &record, const ServerState &server,
                                  qint64 versionLimit);

    /// Applies the SQL \p assignments, with the parameters \p values, to the record \p id in any table.
    Result<void> update(const RecordId &id, const QString &assignments, QVariantList values = {});

    Connection &m_connection;
    QList<CollectionTable> m_tables;
    AccountId m_account;
    QSet<QString> m_targets; ///< the names of the collections to which a reference refers
    // Building these statements would take longer than executing them.
    QString m_locationSql;
    QHash<QString, InsertSql> m_insertSql; ///< by collection name
};

} // namespace daybook
