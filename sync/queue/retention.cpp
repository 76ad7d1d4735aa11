#include "sync/queue/retention.h"

#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/testhooks/failpoint.h"

#include <QThread>

namespace daybook {

namespace {

/// Free pages that stay in the file for what is written next: 1 MiB.
constexpr qint64 pagesKeptFree = 256;

/// Moving a page costs two writes; so few that a Save in between never waits long.
const QString giveSomePagesBack = QStringLiteral("PRAGMA incremental_vacuum(32)");

Result<qint64> freePages(Connection &connection)
{
    return selectOnly(connection, QStringLiteral("PRAGMA freelist_count"), readNumber);
}

} // namespace

Result<bool> Retention::step(int rows)
{
    const auto found = candidates(rows);
    if (!found)
        return found.error();
    if (found->isEmpty()) {
        const auto purged = purgeHistory(rows);
        const auto goesOn = purged && !*purged ? giveSpaceBack() : purged;
        if (!goesOn || !*goesOn) {
            m_position = 0;
            m_historyPosition = ClientEntryId();
        }
        return goesOn;
    }
    const auto position = inTransaction(
        *m_tables.connection, [&](Transaction &transaction) { return forget(transaction, *found, rows); });
    if (!position)
        return position.error();
    m_position = *position;
    return true;
}

Result<Retention::Candidate> Retention::readCandidate(const Statement &row)
{
    return Candidate{row.number(0), row.id<ClientEntryId>(1), static_cast<int>(row.number(2))};
}

/// How many are too many is told by their order, which no clock can mix up; how old they are by the clock
/// only.
Result<QList<Retention::Candidate>> Retention::candidates(int limit) const
{
    return selectAll(
        *m_tables.connection,
        QStringLiteral("SELECT seq, local_entity_id, attempt_count "
                       "FROM offline_operations INDEXED BY operations_to_purge "
                       "WHERE account_id = @account AND state > 5 AND seq > @position "
                       "AND (completed_at <= @oldest OR seq <= "
                       "(SELECT seq FROM offline_operations INDEXED BY operations_to_purge "
                       "WHERE account_id = @account AND state > 5 ORDER BY seq DESC LIMIT 1 OFFSET @kept)) "
                       "ORDER BY seq LIMIT @limit"),
        readCandidate, m_tables.account.id, m_position, m_tables.clock.now() - operationsKeptFor,
        operationsKept, limit);
}

/// An entry is forgotten from its beginning, and only while nothing about it is unfinished: what a later
/// operation of it was superseded by, or what answered the question whether it arrived, never goes before it.
/// The latest confirmation stays, since it tells when the account was last in touch with its server.
/// If its entry is deleted, it expires with the entry's history, because it contains the entry's content.
Result<qint64> Retention::forget(Transaction &, const QList<Candidate> &candidates, int rows)
{
    const QString deletion = QStringLiteral(
        "DELETE FROM offline_operations WHERE seq = @seq AND state > 5 "
        "AND seq = (SELECT min(seq) FROM offline_operations "
        "WHERE account_id = @account AND local_entity_id = @entry AND state > 5) "
        "AND NOT EXISTS (SELECT 1 FROM offline_operations "
        "WHERE account_id = @account AND local_entity_id = @entry AND state <= 5) "
        "AND (seq IS NOT (SELECT seq FROM offline_operations WHERE account_id = @account AND state = 6 "
        "AND completed_at IS NOT NULL ORDER BY completed_at DESC LIMIT 1) "
        "OR (completed_at <= @expiry "
        "AND NOT EXISTS (SELECT 1 FROM entries WHERE account_id = @account AND local_id = @entry)))");
    qint64 position = m_position;
    for (const Candidate &candidate : candidates) {
        if (rows <= 0)
            break;
        const auto gone = change(*m_tables.connection, deletion, candidate.sequence, m_tables.account.id,
                                 candidate.entryId, m_tables.clock.now() - deletedEntriesKeptFor);
        if (!gone)
            return gone.error();
        crashPoint(CrashPoint::HalfForgotten);
        rows -= 1 + candidate.attempts;
        position = candidate.sequence;
    }
    return position;
}

/// Purges about \p rows expired revisions, always whole entries. Returns false if none were left.
Result<bool> Retention::purgeHistory(int rows)
{
    if (!m_historyPosition)
        return false;
    const Instant expiry = m_tables.clock.now() - deletedEntriesKeptFor;
    const auto ids = m_tables.history.expired(expiry, *m_historyPosition, rows);
    if (!ids)
        return ids.error();
    if (ids->isEmpty()) {
        m_historyPosition.reset();
        return false;
    }
    return inTransaction(*m_tables.connection, [&](Transaction &transaction) -> Result<bool> {
        for (const ClientEntryId &id : *ids) {
            const auto purged = m_tables.history.purgeIfExpired(transaction, id, expiry);
            if (!purged)
                return purged.error();
            m_historyPosition = id;
            rows -= *purged;
            if (rows <= 0)
                break;
        }
        return true;
    });
}

/// A file made by a version 2 program keeps its free pages; they are used again.
Result<bool> Retention::giveSpaceBack()
{
    const auto before = freePages(*m_tables.connection);
    if (!before || *before <= pagesKeptFree)
        return before ? Result<bool>(false) : Result<bool>(before.error());
    // Each page that is given back is a row of the answer.
    if (const auto given = selectAll(*m_tables.connection, giveSomePagesBack, readNumber); !given)
        return given.error();
    const auto after = freePages(*m_tables.connection);
    return after ? Result<bool>(*after < *before) : Result<bool>(after.error());
}

Result<void> purgeExpiredData(const QString &databasePath, const std::function<bool()> &shouldContinue)
{
    constexpr int rowsPerTransaction = 200;
    constexpr unsigned long pauseMilliseconds = 5;
    const auto connection = Connection::open(databasePath);
    if (!connection)
        return connection.error();
    const auto accounts =
        selectAll(**connection, QStringLiteral("SELECT account_id FROM accounts"), readNumber);
    if (!accounts)
        return accounts.error();
    SystemClock clock;
    SystemRandom random;
    for (const qint64 account : *accounts) {
        const auto tables = AccountTables::open(databasePath, AccountId(account), clock, random);
        if (!tables)
            return tables.error();
        Retention retention(**tables);
        while (shouldContinue()) {
            const auto hasMore = retention.step(rowsPerTransaction);
            if (!hasMore)
                return hasMore.error();
            if (!*hasMore)
                break;
            QThread::msleep(pauseMilliseconds);
        }
    }
    return {};
}

} // namespace daybook
