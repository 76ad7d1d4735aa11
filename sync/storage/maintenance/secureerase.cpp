#include "sync/storage/maintenance/secureerase.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/merge.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/storecontext.h"

#include <QDeadlineTimer>
#include <QThread>

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The `meta` key that marks the WAL as containing discarded data.
constexpr QLatin1StringView postponedTruncationKey("wal_to_truncate");

/// Removes the records \p ids of \p account from the snapshot of \p connection, with their synced states.
Result<void> removeFromSnapshot(Connection &connection, const Schema &schema, const Account &account,
                                const QList<RecordId> &ids)
{
    return runInTransaction(connection, [&](Transaction &) -> Result<void> {
        // The local-only account is included, because the records may have been adopted since the snapshot.
        const QString isOwned =
            u"account_id IN (SELECT account_id FROM accounts WHERE server_account_id IN ('', ?))"_s;
        // The acknowledged operations have no index on the record, so they are scanned once for all ids.
        QJsonArray hexIds;
        for (const RecordId &id : ids)
            hexIds.append(QString::fromLatin1(id.uuid().toRfc4122().toHex().toUpper()));
        TRY(execute(connection,
                    u"DELETE FROM finished_operations WHERE "
                    "hex(local_entity_id) IN (SELECT value FROM json_each(?)) AND "_s +
                        isOwned,
                    hexIds, account.serverAccountId));
        QStringList conditions = {u"offline_operations WHERE local_entity_id = ?"_s,
                                  u"operation_attempts WHERE local_entity_id = ?"_s,
                                  u"record_history WHERE local_id = ?"_s};
        for (const Collection &collection : schema.collections)
            conditions += CollectionTable(collection).name() + u" WHERE local_id = ?"_s;
        for (const QString &condition : std::as_const(conditions)) {
            const QString sql = u"DELETE FROM %1 AND %2"_s.arg(condition, isOwned);
            for (const RecordId &id : ids)
                TRY(execute(connection, sql, id, account.serverAccountId));
        }
        // If the snapshot ever replaces the database, the synced states must be downloaded again.
        return execute(connection, u"UPDATE accounts SET change_cursor = '' WHERE "_s + isOwned,
                       account.serverAccountId);
    });
}

} // namespace

Result<void> truncateWal(Connection &connection)
{
    const QDeadlineTimer deadline(connection.busyTimeout());
    for (;;) {
        TRY_ASSIGN(const auto isBusy,
                   selectOne(connection, u"PRAGMA wal_checkpoint(TRUNCATE)"_s, readNumber));
        if (isBusy == 0)
            return {};
        if (deadline.hasExpired())
            return Error{ErrorKind::StoreBusy,
                         u"another process is using the database; close that process"_s};
        QThread::msleep(10); // The checkpoint takes the write lock, so let other connections write.
    }
}

Result<void> finishPostponedTruncation(Connection &connection)
{
    TRY_ASSIGN(const auto marker, selectFirst(connection, u"SELECT 1 FROM meta WHERE key = ?"_s, readNumber,
                                              postponedTruncationKey));
    if (!marker)
        return {};
    TRY(truncateWal(connection));
    return execute(connection, u"DELETE FROM meta WHERE key = ?"_s, postponedTruncationKey);
}

Result<std::unique_ptr<SecureErase>> SecureErase::open(const DatabaseHandle &database)
{
    TRY_ASSIGN(auto context, StoreContext::open(database));
    return std::unique_ptr<SecureErase>(new SecureErase(std::move(context)));
}

SecureErase::SecureErase(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

SecureErase::~SecureErase() = default;

Result<QList<Record>> SecureErase::unsyncedRecords(const Progress &progress) const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*m_context->connection));
    using Head = std::pair<RecordId, qint64>;
    // With min(), SQLite takes base_version from the record's first unfinished operation.
    TRY_ASSIGN(
        const auto heads,
        selectAll(
            *m_context->connection,
            QStringLiteral("SELECT local_entity_id, ifnull(base_version, 0), min(seq) AS first "
                           "FROM offline_operations WHERE account_id = ? "
                           "GROUP BY local_entity_id HAVING sum(discard_wanted = 0) ORDER BY first"),
            [](const Statement &row) -> Result<Head> { return Head(row.id<RecordId>(0), row.number(1)); },
            m_context->account.id));
    QList<Record> records;
    for (const auto &[id, baseVersion] : heads) {
        if (records.size() % recordsPerTransaction == 0)
            TRY(progress.report({records.size(), double(records.size()) / double(heads.size())}));
        TRY_ASSIGN(auto record, m_context->records.find(id));
        if (!record)
            continue;
        if (record->server)
            record->server->version = baseVersion;
        records.append(*record);
    }
    return records;
}

Result<qint64> SecureErase::discard(const QList<Record> &records, InFlightPolicy policy,
                                    const Progress &progress)
{
    FailedOperations failedOperations(*m_context);
    QList<RecordId> discarded;
    const auto discardBatch = [&](Transaction &transaction,
                                  const QList<Record> &batch) -> Result<QList<RecordId>> {
        TRY(progress.report({discarded.size(), double(discarded.size()) / double(records.size())}));
        TRY(execute(*m_context->connection, u"INSERT OR IGNORE INTO meta VALUES (?, '')"_s,
                    postponedTruncationKey));
        QList<RecordId> ids;
        for (const Record &listed : batch) {
            TRY_ASSIGN(const auto record, m_context->records.find(listed.id));
            const bool isUnchanged =
                record && record->fields == listed.fields && record->deleted == listed.deleted;
            if (!isUnchanged)
                continue; // The user has not seen the newer change.
            TRY_ASSIGN(const auto shouldKeep, policy == InFlightPolicy::Keep
                                                  ? failedOperations.mayHaveArrived(listed.id)
                                                  : Result<bool>(false));
            if (shouldKeep)
                continue;
            const auto done = failedOperations.discard(transaction, listed.id);
            if (!done && done.error().kind == ErrorKind::Stale)
                continue;
            TRY(done);
            TRY(eraseUnsentData(transaction, listed.id));
            ids.append(listed.id);
        }
        return ids;
    };
    // The committed batches must leave the snapshots and the WAL even if a later batch is canceled.
    const auto finished =
        inBatches(*m_context->connection, records, discardBatch,
                  [&discarded](const QList<Record> &, const QList<RecordId> &ids) { discarded += ids; });
    if (!finished && finished.error().kind != ErrorKind::Canceled)
        return finished.error();
    if (!discarded.isEmpty()) {
        TRY(eraseFromSnapshots(m_context->handle(), [&](Connection &snapshot) {
            return removeFromSnapshot(snapshot, m_context->schema, m_context->account, discarded);
        }));
    }
    const auto truncated = finishPostponedTruncation(*m_context->connection);
    if (!truncated && truncated.error().kind != ErrorKind::StoreBusy)
        return truncated.error();
    TRY(finished);
    return discarded.size();
}

QStringList SecureErase::preparedStatements() const { return m_context->connection->preparedStatements(); }

/// Deletes the discarded operations of the record and the revisions that never reached the server. These are
/// the revisions of the current server version that differ from the server state.
Result<void> SecureErase::eraseUnsentData(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto head, m_context->queue.head(id));
    TRY_ASSIGN(const auto record, m_context->records.find(id));
    if (head)
        return {};
    TRY(m_context->finished.removeAbandoned(transaction, id));
    const std::optional<ServerState> server = record ? record->server : std::nullopt;
    using Row = std::pair<qint64, QByteArray>;
    TRY_ASSIGN(const auto revisions,
               selectAll(
                   *m_context->connection,
                   u"SELECT history_id, fields FROM record_history "
                   "WHERE account_id = ? AND local_id = ? AND version IS ?"_s,
                   [](const Statement &row) -> Result<Row> { return Row(row.number(0), row.bytes(1)); },
                   m_context->account.id, id, server ? std::optional(server->version) : std::nullopt));
    for (const auto &[key, json] : revisions) {
        if (server) {
            const auto fields = decodeFields(record->collection, json);
            if (fields && differingFields(*fields, server->fields).isEmpty())
                continue;
        }
        TRY(execute(*m_context->connection, u"DELETE FROM record_history WHERE history_id = ?"_s, key));
    }
    return {};
}

} // namespace daybook
