#include "sync/store/recordtable.h"

#include "sync/queue/lease.h"
#include "sync/queue/operationqueue.h"
#include "sync/queue/statesql.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/testhooks/mutant.h"

#include <limits>
#include <utility>

namespace daybook {

namespace {

/// Returns SQL for the highest position in use in the millisecond \p at.
QString highestPositionSql(const QString &at)
{
    return QStringLiteral("(SELECT max(position) FROM entries "
                          "WHERE position BETWEEN (%1) * 32768 AND (%1) * 32768 + 32767)")
        .arg(at);
}

/// Returns SQL for the next free position in the millisecond `@at`.
///
/// A millisecond has 32768 positions; further entries overflow into the following milliseconds. The CASE
/// skips the recursion in the common case, because SQLite allocates a temporary table for it.
QString freePositionSql()
{
    return QStringLiteral("(SELECT CASE highest WHEN @at * 32768 + 32767 THEN "
                          "(WITH RECURSIVE later (at, highest) AS (SELECT @at + 1, %2 UNION ALL "
                          "SELECT at + 1, %3 FROM later WHERE highest = at * 32768 + 32767) "
                          "SELECT ifnull(highest + 1, at * 32768) FROM later ORDER BY at DESC LIMIT 1) "
                          "ELSE ifnull(highest + 1, @at * 32768) END FROM (SELECT %1 AS highest))")
        .arg(highestPositionSql(QStringLiteral("@at")), highestPositionSql(QStringLiteral("@at + 1")),
             highestPositionSql(QStringLiteral("at + 1")));
}

/// Selects the server epoch of the entry's account. The epoch increases when the server's database is
/// restored. Versions from different epochs are not comparable.
constexpr QLatin1StringView
    currentEpochSql("(SELECT a.server_epoch FROM accounts a WHERE a.account_id = entries.account_id)");

/// Returns the assignments that preserve the server state while the local state changes. To save space, a
/// server_* column is NULL if it equals the local value.
QString preserveServerStateSql()
{
    constexpr std::pair<const char *, const char *> localColumns[] = {
        {"value", "@value"},       {"recorded_at", "@at"}, {"recorded_offset", "@offset"},
        {"category", "@category"}, {"note", "@note"},      {"deleted", "@deleted"}};
    QStringList assignments;
    for (const auto &[column, parameter] : localColumns)
        assignments.append(
            QStringLiteral("server_%1 = iif(version IS NULL, NULL, nullif(ifnull(server_%1, %1), %2))")
                .arg(QLatin1String(column), QLatin1String(parameter)));
    return assignments.join(QLatin1String(", "));
}

Result<ClientEntryId> readId(const Statement &row) { return row.id<ClientEntryId>(0); }

} // namespace

QString entryColumns()
{
    return QStringLiteral(
        "local_id, value, recorded_at, recorded_offset, category, note, deleted, sync_state, sync_error, "
        "next_attempt_at, server_id, version, ifnull(server_value, value), "
        "ifnull(server_recorded_at, recorded_at), ifnull(server_recorded_offset, recorded_offset), "
        "ifnull(server_category, category), ifnull(server_note, note), ifnull(server_deleted, deleted), "
        "position");
}

Result<EntryFields> readFields(const Statement &row, int column)
{
    const auto value = Decimal::fromThousandths(row.number(column));
    if (!value)
        return corruptRowError(value.error().detail);
    return EntryFields{*value,
                       {row.instant(column + 1), std::chrono::minutes(row.number(column + 2))},
                       row.text(column + 3),
                       row.text(column + 4)};
}

Result<Entry> readEntry(const Statement &row)
{
    TRY_ASSIGN(const auto fields, readFields(row, 1));
    Entry entry{row.id<ClientEntryId>(0), fields, row.flag(6), {}, {}, row.number(18)};
    entry.sync = {static_cast<SyncState>(row.number(7)), row.text(8), row.optionalInstant(9)};
    if (row.isNull(11))
        return entry;
    TRY_ASSIGN(const auto server, readFields(row, 12));
    entry.server = ServerState{row.text(10), row.number(11), server, row.flag(17)};
    return entry;
}

Result<std::optional<Entry>> RecordTable::find(const ClientEntryId &id) const
{
    return selectFirst(
        m_connection,
        QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND local_id = ?").arg(entryColumns()),
        readEntry, m_account, id);
}

Result<QList<ClientEntryId>> RecordTable::needingAttentionFor(const QString &errorCode) const
{
    return selectAll(m_connection,
                     QStringLiteral("SELECT local_id FROM entries WHERE account_id = ? AND sync_error = ? "
                                    "AND sync_state = 5"),
                     readId, m_account, errorCode);
}

Result<void> RecordTable::insert(Transaction &transaction, const Entry &entry)
{
    TRY(execute(
        m_connection,
        QStringLiteral("INSERT INTO entries (position, recorded_at, account_id, local_id, value, "
                       "recorded_offset, category, note, deleted, sync_state, sync_error, next_attempt_at) "
                       "VALUES (%1, @at, @account, @id, @value, @offset, @category, @note, @deleted, @state, "
                       "@error, @next)")
            .arg(freePositionSql()),
        entry.fields.recordedAt.instant, m_account, entry.id, entry.fields.value,
        entry.fields.recordedAt.utcOffset, entry.fields.category, entry.fields.note, entry.deleted,
        entry.sync.state, entry.sync.errorCode, entry.sync.nextAttemptAt));
    if (!entry.server)
        return {};
    TRY(updateServerState(transaction, entry.id, *entry.server));
    return {};
}

Result<bool> RecordTable::insertSynced(Transaction &, const ClientEntryId &id, const ServerState &server)
{
    const EntryFields &fields = server.fields;
    return updateOne(
        m_connection,
        QStringLiteral("INSERT INTO entries (position, recorded_at, account_id, local_id, value, "
                       "recorded_offset, category, note, deleted, server_id, version, sync_state, "
                       "sync_error, server_epoch) "
                       "VALUES (%1, @at, @account, @id, @value, @offset, @category, @note, 0, @server, "
                       "@version, 0, '', (SELECT server_epoch FROM accounts WHERE account_id = @account)) "
                       "ON CONFLICT (account_id, local_id) DO NOTHING")
            .arg(freePositionSql()),
        fields.recordedAt.instant, m_account, id, fields.value, fields.recordedAt.utcOffset, fields.category,
        fields.note, server.entryId, server.version);
}

Result<void> RecordTable::remove(Transaction &, const ClientEntryId &id)
{
    return execute(m_connection, QStringLiteral("DELETE FROM entries WHERE account_id = ? AND local_id = ?"),
                   m_account, id);
}

Result<void> RecordTable::updateLocalState(Transaction &, const ClientEntryId &id, const EntryFields &fields,
                                           bool deleted)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE entries SET position = CASE recorded_at WHEN @at THEN position "
                                  "ELSE %1 END, recorded_at = @at, value = @value, "
                                  "recorded_offset = @offset, category = @category, note = @note, "
                                  "deleted = @deleted, %2 WHERE account_id = @account AND local_id = @id")
                       .arg(freePositionSql(), preserveServerStateSql()),
                   fields.recordedAt.instant, fields.value, fields.recordedAt.utcOffset, fields.category,
                   fields.note, deleted, m_account, id);
}

Result<bool> RecordTable::updateServerState(Transaction &, const ClientEntryId &id, const ServerState &server)
{
    const EntryFields &fields = server.fields;
    const qint64 versionLimit =
        isMutant(Mutant::OlderReplyOverwrites) ? std::numeric_limits<qint64>::max() : server.version;
    return updateOne(m_connection,
                     QStringLiteral("UPDATE entries SET server_id = ifnull(nullif(?, ''), server_id), "
                                    "version = ?, server_value = nullif(?, value), "
                                    "server_recorded_at = nullif(?, recorded_at), "
                                    "server_recorded_offset = nullif(?, recorded_offset), "
                                    "server_category = nullif(?, category), server_note = nullif(?, note), "
                                    "server_deleted = nullif(?, deleted), server_epoch = %1 "
                                    "WHERE account_id = ? AND local_id = ? "
                                    "AND (ifnull(version, -1) < ? OR server_epoch < %1)")
                         .arg(currentEpochSql),
                     server.entryId, server.version, fields.value, fields.recordedAt.instant,
                     fields.recordedAt.utcOffset, fields.category, fields.note, server.deleted, m_account, id,
                     versionLimit);
}

Result<QSet<ClientEntryId>> RecordTable::markSynced(Transaction &,
                                                    const QList<Acknowledgment> &acknowledgments)
{
    QJsonArray rows;
    for (const auto &[lease, outcome, server] : acknowledgments)
        rows.append(
            QJsonArray{lease.operation.sequence, lease.attemptNumber, server.version, server.entryId});
    TRY_ASSIGN(const auto ids,
               selectAll(m_connection,
                         QStringLiteral(
                             "UPDATE entries SET server_id = ifnull(nullif(known_id, ''), server_id), "
                             "version = known_version, server_value = NULL, server_recorded_at = NULL, "
                             "server_recorded_offset = NULL, server_category = NULL, server_note = NULL, "
                             "server_deleted = NULL, server_epoch = %1, sync_state = 0, sync_error = '', "
                             "next_attempt_at = NULL "
                             "FROM (SELECT local_entity_id, item.value ->> 2 AS known_version, "
                             "item.value ->> 3 AS known_id FROM json_each(?) AS item JOIN offline_operations "
                             "ON seq = item.value ->> 0 AND attempt_count = item.value ->> 1 "
                             "WHERE state " SQL_IS_SENDING " AND discard_wanted = 0) "
                             "WHERE account_id = ? AND local_id = local_entity_id AND deleted = 0 "
                             "AND (ifnull(version, -1) < known_version OR server_epoch < %1) AND NOT EXISTS "
                             "(SELECT 1 FROM offline_operations AS other WHERE other.account_id = ? "
                             "AND other.local_entity_id = local_id AND other.state " SQL_IS_UNFINISHED
                             " AND other.state " SQL_IS_NOT_SENDING ") "
                             "RETURNING local_id")
                             .arg(currentEpochSql),
                         readId, rows, m_account, m_account));
    return QSet(ids.begin(), ids.end());
}

Result<void> RecordTable::clearServerState(Transaction &, const ClientEntryId &id)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE entries SET server_id = NULL, version = NULL, server_value = NULL, "
                                  "server_recorded_at = NULL, server_recorded_offset = NULL, "
                                  "server_category = NULL, server_note = NULL, server_deleted = NULL "
                                  "WHERE account_id = ? AND local_id = ?"),
                   m_account, id);
}

Result<void> RecordTable::setStatus(Transaction &, const ClientEntryId &id, const SyncStatus &status)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE entries SET sync_state = ?, sync_error = ?, "
                                  "next_attempt_at = ? WHERE account_id = ? AND local_id = ?"),
                   status.state, status.errorCode, status.nextAttemptAt, m_account, id);
}

Result<void> RecordTable::setSending(Transaction &, const QList<Operation> &operations)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE entries SET sync_state = ?, next_attempt_at = NULL "
                                  "WHERE account_id = ? AND local_id IN "
                                  "(SELECT local_entity_id FROM offline_operations "
                                  "WHERE seq IN (SELECT value FROM json_each(?)))"),
                   SyncState::Sending, m_account, sequenceNumbers(operations));
}

} // namespace daybook
