#include "sync/store/secureerase.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/queue/statesql.h"
#include "sync/record/merge.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/storecontext.h"

#include <QDeadlineTimer>
#include <QThread>

#include <utility>

namespace daybook {

namespace {

/// Truncates the WAL, which still contains deleted data. Retries until the busy timeout expires while a
/// reader prevents it.
Result<void> truncateWal(Connection &connection)
{
    const QDeadlineTimer deadline(connection.busyTimeout());
    for (;;) {
        TRY_ASSIGN(const auto isBusy,
                   selectOne(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
        if (isBusy == 0 || deadline.hasExpired())
            return {};
        QThread::msleep(10); // The checkpoint takes the write lock, so let other connections write.
    }
}

} // namespace

Result<std::unique_ptr<SecureErase>> SecureErase::open(const QString &databasePath, const Schema &schema,
                                                       AccountId account, Clock &clock, Random &random)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, schema, account, clock, random));
    return std::unique_ptr<SecureErase>(new SecureErase(std::move(context)));
}

SecureErase::SecureErase(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

SecureErase::~SecureErase() = default;

Result<QList<Record>> SecureErase::unsyncedRecords() const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*m_context->connection));
    using Head = std::pair<RecordId, qint64>;
    // With min(), SQLite takes base_version from the record's first unfinished operation.
    TRY_ASSIGN(
        const auto heads,
        selectAll(
            *m_context->connection,
            QStringLiteral("SELECT local_entity_id, ifnull(base_version, 0), min(seq) AS first "
                           "FROM offline_operations WHERE account_id = ? AND state " SQL_IS_UNFINISHED
                           " GROUP BY local_entity_id HAVING sum(discard_wanted = 0) ORDER BY first"),
            [](const Statement &row) -> Result<Head> { return Head(row.id<RecordId>(0), row.number(1)); },
            m_context->account.id));
    QList<Record> records;
    for (const auto &[id, baseVersion] : heads) {
        TRY_ASSIGN(auto record, m_context->records.find(id));
        if (!record)
            continue;
        if (record->server)
            record->server->version = baseVersion;
        records.append(*record);
    }
    return records;
}

Result<qint64> SecureErase::discard(const QList<Record> &records, InFlightPolicy policy)
{
    FailedOperations failedOperations(*m_context);
    qint64 discarded = 0;
    const auto discardBatch = [&](Transaction &transaction, const QList<Record> &batch) -> Result<qint64> {
        qint64 count = 0;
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
            ++count;
        }
        return count;
    };
    TRY(inBatches(*m_context->connection, records, discardBatch,
                  [&discarded](const QList<Record> &, qint64 count) { discarded += count; }));
    TRY(truncateWal(*m_context->connection));
    return discarded;
}

QStringList SecureErase::preparedStatements() const { return m_context->connection->preparedStatements(); }

/// Deletes the discarded operations of the record and the revisions that never reached the server. These are
/// the revisions of the current server version that differ from the server state.
Result<void> SecureErase::eraseUnsentData(Transaction &, const RecordId &id)
{
    TRY_ASSIGN(const auto head, m_context->queue.head(id));
    TRY_ASSIGN(const auto record, m_context->records.find(id));
    if (head)
        return {};
    TRY(execute(*m_context->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? "
                               "AND local_entity_id = ? AND state " SQL_IS_FINISHED " AND state IN (?, ?)"),
                m_context->account.id, id, OperationState::Superseded, OperationState::Discarded));
    const std::optional<ServerState> server = record ? record->server : std::nullopt;
    using Row = std::pair<qint64, QByteArray>;
    TRY_ASSIGN(const auto revisions,
               selectAll(
                   *m_context->connection,
                   QStringLiteral("SELECT history_id, fields FROM record_history "
                                  "WHERE account_id = ? AND local_id = ? AND version IS ?"),
                   [](const Statement &row) -> Result<Row> { return Row(row.number(0), row.bytes(1)); },
                   m_context->account.id, id, server ? std::optional(server->version) : std::nullopt));
    for (const auto &[key, json] : revisions) {
        if (server) {
            const auto fields = decodeFields(record->collection, json);
            if (fields && differingFields(*fields, server->fields).isEmpty())
                continue;
        }
        TRY(execute(*m_context->connection, QStringLiteral("DELETE FROM record_history WHERE history_id = ?"),
                    key));
    }
    return {};
}

} // namespace daybook
