#include "sync/storage/retention.h"

#include "sync/internal/testhooks/failpoint.h"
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
    for (const OperationState state : finishedOperationStates) {
        TRY_ASSIGN(const auto batch, candidates(state, rows));
        if (batch.isEmpty())
            continue;
        TRY_ASSIGN(m_position[state], runInTransaction(*m_context.connection, [&](Transaction &transaction) {
                       return purgeOperations(transaction, state, batch, rows);
                   }));
        return true;
    }
    auto hasMore = purgeHistory(rows);
    if (hasMore && !*hasMore)
        hasMore = reclaimSpace();
    if (!hasMore || !*hasMore) {
        m_position.clear();
        m_historyPosition = RecordId();
    }
    return hasMore;
}

Result<Retention::Candidate> Retention::readCandidate(const Statement &row)
{
    return Candidate{row.number(0), row.id<OperationId>(1), row.id<RecordId>(2),
                     static_cast<int>(row.number(3)), row.flag(4)};
}

/// Returns the next operations in \p state that exceed the age limit or the count limit. Only the age limit
/// depends on the clock.
Result<QList<Retention::Candidate>> Retention::candidates(OperationState state, int limit) const
{
    return selectAll(*m_context.connection,
                     u"SELECT number, operation_id, local_entity_id, attempt_count, "
                     "attempt_count > (attempt_status NOTNULL) FROM finished_operations "
                     "WHERE account_id = @account AND state = @state AND number > @position "
                     "AND (completed_at <= @oldest OR number + @kept <= (SELECT max(number) "
                     "FROM finished_operations WHERE account_id = @account AND state = @state)) "
                     "ORDER BY number LIMIT @limit"_s,
                     readCandidate, m_context.account.id, state, m_position.value(state),
                     m_context.clock.now() - operationRetention, maxAbandonedOperations, limit);
}

/// Purges the \p candidates whose record has no unfinished operation. Returns the last number visited.
Result<qint64> Retention::purgeOperations(Transaction &, OperationState state,
                                          const QList<Candidate> &candidates, int rows)
{
    Connection &connection = *m_context.connection;
    const AccountId account = m_context.account.id;
    qint64 position = 0;
    for (const Candidate &candidate : candidates) {
        TRY_ASSIGN(
            const bool isPurged,
            updateOne(connection,
                      u"DELETE FROM finished_operations AS finished WHERE account_id = ? AND state = ? "
                      "AND number = ? AND operation_id = ? AND NOT EXISTS (SELECT 1 "
                      "FROM offline_operations WHERE account_id = finished.account_id "
                      "AND local_entity_id = finished.local_entity_id)"_s,
                      account, state, candidate.number, candidate.id));
        failpoint(Failpoint::PurgeHalfDone);
        if (isPurged && candidate.hasAttemptRows)
            TRY(execute(connection,
                        u"DELETE FROM operation_attempts "
                        "WHERE account_id = ? AND local_entity_id = ? AND operation_id = ?"_s,
                        account, candidate.recordId, candidate.id));
        position = candidate.number;
        rows -= 1 + candidate.attempts;
        if (rows <= 0)
            break;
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
            TRY_ASSIGN(const RecordId alias, unusedAliasOf(id));
            TRY_ASSIGN(const auto purged, m_context.revisions.purgeIfExpired(transaction, id, *expiry));
            if (purged > 0 && !alias.isNull())
                TRY(m_context.records.updateTombstone(transaction, alias, 0));
            m_historyPosition = id;
            rows -= purged;
            if (rows <= 0)
                break;
        }
        return true;
    });
}

/// Returns the Collection::aliasId of the deleted record \p id. Returns a null id if the record has no alias,
/// if the alias has a record or a tombstone, or if the deletion has undone a bulk insertion.
Result<RecordId> Retention::unusedAliasOf(const RecordId &id) const
{
    const auto found = m_context.revisions.deletionOf(id);
    // A damaged revision must not stop the purge.
    if (!found && found.error().kind == ErrorKind::StoreCorrupt)
        return RecordId();
    TRY_ASSIGN(const auto deletion, found);
    const Collection *collection = deletion ? m_context.schema.find(deletion->collection) : nullptr;
    if (!collection || !collection->aliasId)
        return RecordId();
    const RecordId alias = collection->aliasId(*deletion->before);
    if (alias.isNull())
        return alias;
    TRY_ASSIGN(const auto revisions, m_context.revisions.revisionsOf(id, 1));
    TRY_ASSIGN(const auto used, m_context.records.usedIds({alias}));
    const bool isUndone = revisions.first().reason == RevisionReason::BulkInsertUndone;
    return isUndone || !used.isEmpty() ? RecordId() : alias;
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
