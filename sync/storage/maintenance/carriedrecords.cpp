#include "sync/storage/maintenance/carriedrecords.h"

#include "sync/internal/protocol/problem.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/mutations/mutationwriter.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/localownership.h"
#include "sync/storage/tables/opendatabase.h"

#include <algorithm>
#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Writes one CarriedAccount in one transaction.
class AccountCarrier
{
public:
    AccountCarrier(StoreContext &context, Transaction &transaction, const CarriedAccount &carried)
        : m_context(context),
          m_connection(*context.connection),
          m_transaction(transaction),
          m_carried(carried),
          m_writer(context)
    {
    }

    Result<void> carry(const Progress &progress)
    {
        const AccountId id = m_context.account.id;
        TRY_ASSIGN(m_isNew, isAccountNew());
        TRY_ASSIGN(const HistoryPosition history, m_context.checkpoints.position());
        m_hasSynced = !history.isCarried;
        TRY(writeRevisions());
        for (qint64 count = 0; const CarriedRecord &record : m_carried.records) {
            if (count++ % recordsPerTransaction == 0)
                TRY(progress.report({count, double(count) / double(m_carried.records.size())}));
            TRY(m_isNew ? insertWithSerial(record) : merge(record));
        }
        if (!m_isNew)
            TRY(mergeDeletions());
        TRY(addLocalPeriods(m_connection, m_transaction, m_context.account, m_carried.localPeriods));
        if (m_carried.isBackup)
            TRY(execute(m_connection, u"INSERT INTO meta VALUES (?, ?)"_s, backupAccountKey, id));
        return m_isNew && !m_context.account.isLocalOnly() ? writeSyncState() : Result<void>();
    }

private:
    using Relation = CarriedRecord::Relation;

    const Collection &collectionOf(const CarriedRecord &record) const
    {
        return *m_context.schema.find(record.collection);
    }

    Result<bool> isAccountNew() const
    {
        TRY_ASSIGN(
            const auto trace,
            selectFirst(m_connection,
                        u"SELECT 1 FROM (SELECT account_id FROM accounts WHERE change_cursor <> '' "
                        "UNION ALL SELECT account_id FROM %1 UNION ALL SELECT account_id FROM record_history "
                        "UNION ALL SELECT account_id FROM record_tombstones) WHERE account_id = ?"_s.arg(
                            allRecordsSql(m_context.schema, u"account_id"_s)),
                        readNumber, m_context.account.id));
        return !trace;
    }

    /// Skips the records that already have revisions, because the carried revisions would look newer.
    Result<void> writeRevisions()
    {
        TRY_ASSIGN(const auto ids,
                   selectAll(
                       m_connection, u"SELECT DISTINCT local_id FROM record_history WHERE account_id = ?"_s,
                       [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); },
                       m_context.account.id));
        m_revisedIds = QSet<RecordId>(ids.begin(), ids.end());
        for (const auto &[collection, id, revision] : m_carried.revisions) {
            if (!m_revisedIds.contains(id))
                TRY(m_context.revisions.insert(m_transaction, collection, id, revision));
        }
        return {};
    }

    Result<void> writeSyncState()
    {
        const AccountId id = m_context.account.id;
        const CarriedPosition &position = m_carried.position;
        TRY(execute(m_connection,
                    u"UPDATE accounts SET change_cursor = ?, repair_serial = ?, repaired_serial = ?, "
                    "response_serial = ?, reuploaded_count = ? WHERE account_id = ?"_s,
                    position.cursor, position.repairSerial, carriedRepairSerial,
                    std::max(position.responseSerial, position.repairSerial), position.reuploadedCount, id));
        TRY(execute(m_connection, u"DELETE FROM server_checkpoints WHERE account_id = ?"_s, id));
        TRY(execute(m_connection,
                    u"INSERT INTO server_checkpoints SELECT ?, json_extract(value, '$[0]'), "
                    "json_extract(value, '$[1]'), json_extract(value, '$[2]'), json_extract(value, '$[3]'), "
                    "json_extract(value, '$[4]') FROM json_each(nullif(?, ''))"_s,
                    id, position.checkpoints));
        AccountRepository accounts(m_connection);
        TRY_ASSIGN(const Account current, accounts.current());
        if (m_carried.account.signedIn && current.isLocalOnly())
            return execute(m_connection, u"UPDATE accounts SET signed_in = 1 WHERE account_id = ?"_s, id);
        // An interrupted sign-out may have left the tokens behind.
        return current.id == id ? Result<void>() : accounts.signOut(m_transaction, id);
    }

    /// The tables take the serial of a new row from its account.
    Result<void> insertWithSerial(const CarriedRecord &record)
    {
        if (!m_context.account.isLocalOnly() && std::exchange(m_serial, record.serial) != record.serial)
            TRY(execute(m_connection, u"UPDATE accounts SET response_serial = ? WHERE account_id = ?"_s,
                        record.serial, m_context.account.id));
        return insert(record);
    }

    /// Adds \p record, whose id is unused, and queues its unsent change.
    Result<void> insert(const CarriedRecord &record)
    {
        if (!record.local && !record.server)
            return m_context.records.updateTombstone(m_transaction, record.id, record.version);
        const bool isOnServer = record.server || record.version > 0;
        if (m_context.account.isLocalOnly() || !isOnServer)
            return add(record);

        const Fields &fields = record.local ? *record.local : *record.server;
        const ServerState server{record.version, record.server.value_or(Fields()), !record.server};
        Record stored{collectionOf(record), record.id, fields,
                      !record.local,        server,    deriveSyncStatus({}, false)};
        TRY(m_context.records.insert(m_transaction, stored, record.isCreatedHere));
        failpoint(Failpoint::RecordInserted);
        if (record.local == record.server)
            return {};
        if (record.relation == Relation::Conflict)
            return enqueueConflict(stored, OperationState::Conflict);
        TRY(m_context.queue.append(m_transaction,
                                   makeOperation(stored, m_context.random, m_context.clock.now())));
        return m_context.updateSyncStatus(m_transaction, record.id, RevisionReason::Edited);
    }

    /// Queues a create. The server may have executed that of the other database.
    Result<void> add(const CarriedRecord &record)
    {
        const bool isOriginal = record.relation == Relation::Original;
        TRY(m_writer.add(m_transaction, collectionOf(record), record.id, *record.local,
                         isOriginal ? RecordOrigin::Derived : RecordOrigin::Copied));
        return record.isCreatedHere ? m_context.records.markCreatedHere(m_transaction, record.id)
                                    : Result<void>();
    }

    /// Applies \p record to an account that is in use.
    Result<void> merge(const CarriedRecord &record)
    {
        const bool isOriginal = record.relation == Relation::Original;
        const bool isLocalOnly = m_context.account.isLocalOnly();
        const bool isSynced = record.local == record.server && !isLocalOnly;
        if (isSynced && record.local && !isOriginal && m_hasSynced)
            return {}; // The change feed delivers this state or a later one.
        TRY_ASSIGN(const auto stored, m_context.records.find(record.id));
        TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(record.id));
        if (!stored && !tombstone && !m_revisedIds.contains(record.id))
            return isOriginal && record.local ? add(record) : insert(record);

        if (isSynced && record.local && stored && record.serial != CarriedRecord::assumedSerial)
            return mergeServerState(*stored, {record.version, *record.local});

        const auto current = stored && !stored->deleted ? std::optional(stored->fields) : std::nullopt;
        TRY_ASSIGN(const bool isReplaced, isEarlierState(record));
        if (isSynced || isReplaced || isOriginal || current == record.local)
            return {};
        if (!stored)
            return saveRevision(record);
        if (current && record.relation != Relation::Conflict && isAncestor(*current, record)) {
            TRY_ASSIGN(const auto pending, m_writer.pendingOperations(record.id));
            return m_writer.write(m_transaction, *stored, {record.local, *current, serverVersion(*stored)},
                                  pending);
        }
        if (isLocalOnly || stored->sync.state == SyncState::Conflict) // A conflict has only one local side.
            return saveRevision(record);
        const RevisionReason reason = record.local ? RevisionReason::Edited : RevisionReason::Deleted;
        TRY(m_context.updateLocalState(m_transaction, *stored, record.local, reason));
        return enqueueConflict({stored->collection, record.id, record.local.value_or(stored->fields),
                                !record.local, stored->server},
                               OperationState::Pending);
    }

    Result<void> mergeServerState(Record stored, const ServerState &server)
    {
        if (m_hasSynced || stored.sync.state != SyncState::Synced || serverVersion(stored) >= server.version)
            return {};
        TRY(m_context.records.updateServerState(m_transaction, stored, server));
        stored.server = server;
        return m_context.applyServerState(m_transaction, stored, RevisionReason::ChangedRemotely);
    }

    /// Deletes the records of which the other database has only revisions, unless they have changed here.
    Result<void> mergeDeletions()
    {
        QSet<RecordId> existing;
        for (const CarriedRecord &record : m_carried.records) {
            if (record.local || record.server)
                existing += record.id;
        }
        for (const auto &[collection, id, revision] : m_carried.revisions) {
            if (revision.reason != RevisionReason::Deleted || existing.contains(id))
                continue;
            TRY_ASSIGN(const auto stored, m_context.records.find(id));
            const CarriedRecord deletion{.collection = collection, .id = id, .server = revision.fields};
            if (stored && serverVersion(*stored) <= revision.version && isAncestor(stored->fields, deletion))
                TRY(merge(deletion));
        }
        return {};
    }

    /// Returns true if the account has had the local state of \p record, so that writing it would revert a
    /// change.
    Result<bool> isEarlierState(const CarriedRecord &record) const
    {
        if (!m_revisedIds.contains(record.id))
            return false;
        TRY_ASSIGN(const auto revisions,
                   m_context.revisions.revisionsOf(record.id, std::numeric_limits<int>::max()));
        return std::ranges::any_of(revisions, [&record](const Revision &revision) {
            return record.local ? revision.fields == *record.local
                                : revision.reason == RevisionReason::Deleted;
        });
    }

    /// Returns true if the local state of \p record has replaced \p fields in the other database.
    bool isAncestor(const Fields &fields, const CarriedRecord &record) const
    {
        return record.server == fields ||
               std::ranges::any_of(m_carried.revisions, [&](const CarriedRevision &carried) {
                   return carried.id == record.id && carried.revision.fields == fields;
               });
    }

    /// Queues the local state of \p record in an operation that the server rejects, and that is never merged.
    Result<void> enqueueConflict(const Record &record, OperationState state)
    {
        const Fields base = existsOnServer(record.server) ? record.server->fields : record.fields;
        Operation operation =
            makeOperation(record.collection, record.deleted ? OperationType::Delete : OperationType::Update,
                          record.id, record.fields, noVersion, base, m_context.random, m_context.clock.now());
        operation.mayExistOnServer = true;
        operation.state = state;
        if (state == OperationState::Conflict)
            operation.lastErrorCode = problemInfo(ProblemCode::VersionConflict).name;
        TRY(m_context.queue.append(m_transaction, operation));
        return m_context.updateSyncStatus(m_transaction, record.id, RevisionReason::Edited);
    }

    Result<void> saveRevision(const CarriedRecord &record)
    {
        if (!record.local)
            return {};
        return m_context.revisions.append(m_transaction, {collectionOf(record), record.id, *record.local},
                                          RevisionReason::Merged, m_context.clock.now());
    }

    StoreContext &m_context;
    Connection &m_connection;
    Transaction &m_transaction;
    const CarriedAccount &m_carried;
    MutationWriter m_writer;
    bool m_isNew = false;
    bool m_hasSynced = false;       ///< since an earlier carryAccount()
    QSet<RecordId> m_revisedIds;    ///< had revisions before this transaction
    std::optional<qint64> m_serial; ///< the last value that insertWithSerial() has stored
};

Result<void> prepareCarriedRecord(const Schema &schema, CarriedRecord &record)
{
    const bool isSynced = record.local == record.server;
    for (std::optional<Fields> *state : {&record.local, &record.server}) {
        if (isSynced && state == &record.server)
            record.server = record.local;
        else if (*state) {
            const Collection *collection = schema.find(record.collection);
            const auto prepared = collection ? prepareFields(*collection, **state)
                                             : Error{ErrorKind::InvalidArgument, u"unknown collection"_s};
            if (!prepared)
                return Error{ErrorKind::InvalidArgument, u"the record %1 is invalid: %2"_s.arg(
                                                             record.id.toString(), prepared.error().detail)};
            *state = *prepared;
        }
    }
    return {};
}

} // namespace

Result<AccountId> carryAccount(const DatabaseHandle &database, CarriedAccount carried,
                               const Progress &progress)
{
    for (CarriedRecord &record : carried.records) {
        TRY(progress.check());
        TRY(prepareCarriedRecord(database.schema, record));
    }
    TRY_ASSIGN(auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(const Account account, runInTransaction(*connection, [&](Transaction &transaction) {
                   return AccountRepository(*connection).addSignedOut(transaction, carried.account);
               }));
    TRY_ASSIGN(const auto context,
               StoreContext::open(std::move(connection), database.withAccount(account.id)));
    TRY(execute(*context->connection, u"PRAGMA cache_size = -65536"_s));
    TRY(runInTransaction(*context->connection, [&](Transaction &transaction) {
        return AccountCarrier(*context, transaction, carried).carry(progress);
    }));
    return account.id;
}

Result<void> dropCarriedRecords(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto context, StoreContext::open(database));
    return runInTransaction(*context->connection, [&](Transaction &) -> Result<void> {
        for (const CollectionTable &table : context->records.tables())
            TRY(execute(
                *context->connection,
                u"DELETE FROM %1 WHERE sync_state = ? AND account_id = (SELECT account_id FROM accounts "
                "WHERE account_id = ? AND repaired_serial = ?)"_s.arg(table.name()),
                SyncState::Synced, database.account, carriedRepairSerial));
        return {};
    });
}

} // namespace daybook
