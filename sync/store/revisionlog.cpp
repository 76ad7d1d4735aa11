#include "sync/store/revisionlog.h"

#include "sync/sql/statement.h"
#include "sync/store/recordtable.h"

namespace daybook {

Result<void> RevisionLog::append(Transaction &, const Entry &entry, RevisionReason reason, Instant now)
{
    const std::optional<qint64> version = entry.server ? std::optional(entry.server->version) : std::nullopt;
    return execute(
        m_connection,
        QStringLiteral("INSERT INTO entry_history (account_id, local_id, reason, replaced_at, version, "
                       "value, recorded_at, recorded_offset, category, note) "
                       "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"),
        m_account, entry.id, reason, now, version, entry.fields.value, entry.fields.recordedAt.instant,
        entry.fields.recordedAt.utcOffset, entry.fields.category, entry.fields.note);
}

Result<QList<Revision>> RevisionLog::revisionsOf(const ClientEntryId &id, int limit) const
{
    const auto read = [](const Statement &row) -> Result<Revision> {
        TRY_ASSIGN(const auto fields, readFields(row, 3));
        return Revision{static_cast<RevisionReason>(row.number(0)), row.instant(1), row.optionalNumber(2),
                        fields};
    };
    return selectAll(m_connection,
                     QStringLiteral("SELECT reason, replaced_at, version, value, recorded_at, "
                                    "recorded_offset, category, note FROM entry_history "
                                    "WHERE account_id = ? AND local_id = ? "
                                    "ORDER BY history_id DESC LIMIT ?"),
                     read, m_account, id, limit);
}

Result<QList<ClientEntryId>> RevisionLog::expiredEntries(Instant expiry, const ClientEntryId &after,
                                                         int limit) const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT local_id FROM entry_history h WHERE account_id = ? AND local_id > ? "
                       "AND NOT EXISTS (SELECT 1 FROM entries e "
                       "WHERE e.account_id = h.account_id AND e.local_id = h.local_id) "
                       "GROUP BY local_id HAVING max(replaced_at) <= ? ORDER BY local_id LIMIT ?"),
        [](const Statement &row) -> Result<ClientEntryId> { return row.id<ClientEntryId>(0); }, m_account,
        after, expiry, limit);
}

Result<int> RevisionLog::purgeIfExpired(Transaction &, const ClientEntryId &id, Instant expiry)
{
    return executeUpdate(
        m_connection,
        QStringLiteral("DELETE FROM entry_history WHERE account_id = @account AND local_id = @entry "
                       "AND NOT EXISTS (SELECT 1 FROM entries "
                       "WHERE account_id = @account AND local_id = @entry) "
                       "AND (SELECT max(replaced_at) FROM entry_history "
                       "WHERE account_id = @account AND local_id = @entry) <= @expiry"),
        m_account, id, expiry);
}

} // namespace daybook
