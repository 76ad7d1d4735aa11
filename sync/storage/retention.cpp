#include "sync/storage/retention.h"

#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/daysofuse.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Free pages that stay in the file for future writes: 1 MiB.
constexpr qint64 reservedFreePages = 256;

/// Moving a page costs two writes, so a step is kept small enough not to delay a save.
constexpr qint64 releasedPagesPerStep = 128;
/// Examining this many revisions takes a few milliseconds.
constexpr int examinedRevisionsPerStep = 2000;

Result<qint64> freePages(Connection &connection)
{
    return selectOne(connection, u"PRAGMA freelist_count"_s, readNumber);
}

} // namespace

Result<bool> Retention::step(int rows)
{
    TRY_ASSIGN(const auto batch, candidates(rows));
    if (batch.isEmpty()) {
        const auto purged = purgeHistory(rows);
        const auto hasMore = purged && !*purged ? reclaimSpace() : purged;
        if (!hasMore || !*hasMore) {
            m_position = 0;
            m_historyPosition = RecordId();
        }
        return hasMore;
    }
    TRY_ASSIGN(const auto position, runInTransaction(*m_context.connection, [&](Transaction &transaction) {
                   return purgeOperations(transaction, batch, rows);
               }));
    m_position = position;
    return true;
}

Result<Retention::Candidate> Retention::readCandidate(const Statement &row)
{
    return Candidate{row.number(0), row.id<RecordId>(1), static_cast<int>(row.number(2))};
}

/// Returns the next finished operations that exceed the age limit or the count limit. The count limit uses
/// sequence numbers, so that only the age limit depends on the clock.
Result<QList<Retention::Candidate>> Retention::candidates(int limit) const
{
    return selectAll(*m_context.connection,
                     QStringLiteral("SELECT seq, local_entity_id, attempt_count "
                                    "FROM offline_operations INDEXED BY operations_to_purge "
                                    "WHERE account_id = @account AND state " SQL_IS_FINISHED
                                    " AND seq > @position "
                                    "AND (completed_at <= @oldest OR seq <= "
                                    "(SELECT seq FROM offline_operations INDEXED BY operations_to_purge "
                                    "WHERE account_id = @account AND state " SQL_IS_FINISHED
                                    " ORDER BY seq DESC LIMIT 1 OFFSET @kept)) "
                                    "ORDER BY seq LIMIT @limit"),
                     readCandidate, m_context.account.id, m_position,
                     m_context.clock.now() - operationRetention, maxFinishedOperations, limit);
}

/// Purges the operations of a record oldest first, and only if none of them is unfinished. A successor is
/// therefore never purged before its predecessor.
///
/// The latest acknowledged operation is kept, because it records the time of the last sync. If its record is
/// deleted, it expires after deletedRecordRetention, because it contains the record's content.
Result<qint64> Retention::purgeOperations(Transaction &, const QList<Candidate> &candidates, int rows)
{
    const QString deletion =
        QStringLiteral(
            "DELETE FROM offline_operations WHERE seq = @seq AND state " SQL_IS_FINISHED
            " AND seq = (SELECT min(seq) FROM offline_operations "
            "WHERE account_id = @account AND local_entity_id = @record AND state " SQL_IS_FINISHED
            ") AND NOT EXISTS (SELECT 1 FROM offline_operations "
            "WHERE account_id = @account AND local_entity_id = @record AND state " SQL_IS_UNFINISHED
            ") AND (seq IS NOT (SELECT seq FROM offline_operations WHERE account_id = @account AND "
            "state " SQL_IS_DONE " AND completed_at IS NOT NULL ORDER BY completed_at DESC LIMIT 1) "
            "OR (completed_at <= @expiry "
            "AND NOT EXISTS (SELECT 1 FROM %1 WHERE account_id = @account AND local_id = @record)))")
            .arg(allRecordsSql(m_context.schema, u"account_id, local_id"_s));
    qint64 position = m_position;
    for (const Candidate &candidate : candidates) {
        if (rows <= 0)
            break;
        TRY(executeUpdate(*m_context.connection, deletion, candidate.sequence, m_context.account.id,
                          candidate.recordId, m_context.clock.now() - deletedRecordRetention));
        failpoint(Failpoint::PurgeHalfDone);
        rows -= 1 + candidate.attempts;
        position = candidate.sequence;
    }
    return position;
}

/// Purges about \p rows expired revisions, always whole records. Returns false if none were left.
Result<bool> Retention::purgeHistory(int rows)
{
    if (!m_historyPosition)
        return false;
    TRY_ASSIGN(const auto expiry, advanceRevisionExpiry(*m_context.connection, m_context.clock.now()));
    if (!expiry)
        return false;
    TRY_ASSIGN(const auto last,
               m_context.revisions.lastRecordOfRange(*m_historyPosition, examinedRevisionsPerStep));
    TRY_ASSIGN(const auto ids,
               last ? m_context.revisions.expiredRecords(*expiry, *m_historyPosition, *last, rows)
                    : QList<RecordId>());
    if (ids.isEmpty()) {
        m_historyPosition = last;
        return last.has_value();
    }
    return runInTransaction(*m_context.connection, [&](Transaction &transaction) -> Result<bool> {
        for (const RecordId &id : ids) {
            TRY_ASSIGN(const auto purged, m_context.revisions.purgeIfExpired(transaction, id, *expiry));
            m_historyPosition = id;
            rows -= purged;
            if (rows <= 0)
                break;
        }
        return true;
    });
}

/// Releases some free pages and returns true if the file has shrunk.
Result<bool> Retention::reclaimSpace()
{
    TRY_ASSIGN(const auto before, freePages(*m_context.connection));
    if (before <= reservedFreePages)
        return false;
    TRY(runInTransaction(*m_context.connection, [&](Transaction &) -> Result<void> {
        // The pragma returns an empty row after each page, and Qt does not step past a row without columns.
        for (qint64 i = 0; i < std::min(releasedPagesPerStep, before - reservedFreePages); ++i)
            TRY(execute(*m_context.connection, u"PRAGMA incremental_vacuum(1)"_s));
        return {};
    }));
    TRY_ASSIGN(const auto after, freePages(*m_context.connection));
    return after < before;
}

} // namespace daybook
