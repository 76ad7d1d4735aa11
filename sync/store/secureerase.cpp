#include "sync/store/secureerase.h"

#include "sync/queue/statesql.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/mutant.h"

#include <QHash>

#include <utility>

namespace daybook {

namespace {

/// This `meta` key exists while the search index may contain discarded words.
constexpr QLatin1StringView searchPurgeKey("words_to_forget");
/// Small enough that a merge step does not delay a save.
constexpr int pagesPerMerge = 16;

/// Truncates the WAL, which still contains deleted data. Returns false if a reader prevents it.
Result<bool> truncateWal(Connection &connection)
{
    TRY_ASSIGN(const auto busy,
               selectOne(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
    return busy == 0;
}

/// Merges about \p pages pages of FTS5 segments. Returns false if there was nothing to merge.
Result<bool> mergeSearchIndex(Connection &connection, int pages)
{
    const QString changes = QStringLiteral("SELECT total_changes()");
    TRY_ASSIGN(const auto before, selectOne(connection, changes, readNumber));
    const QString merge =
        QStringLiteral("INSERT INTO entries_search (entries_search, rank) VALUES ('merge', ?)");
    TRY(execute(connection, merge, pages));
    TRY_ASSIGN(const auto after, selectOne(connection, changes, readNumber));
    return after - before > 1; // The merge command itself counts as one change.
}

} // namespace

Result<std::unique_ptr<SecureErase>> SecureErase::open(const QString &databasePath, AccountId account,
                                                       Clock &clock, Random &random)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, account, clock, random));
    return std::unique_ptr<SecureErase>(new SecureErase(std::move(context)));
}

SecureErase::SecureErase(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

SecureErase::~SecureErase() = default;

Result<QList<Entry>> SecureErase::unsyncedEntries() const
{
    TRY_ASSIGN(auto entries,
               selectAll(*m_context->connection,
                         QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND local_id IN "
                                        "(SELECT local_entity_id FROM offline_operations "
                                        "WHERE account_id = ? AND state " SQL_IS_UNFINISHED
                                        " AND discard_wanted = 0) "
                                        "ORDER BY position")
                             .arg(entryColumns()),
                         readEntry, m_context->account.id, m_context->account.id));
    using Head = std::pair<ClientEntryId, qint64>;
    TRY_ASSIGN(const auto heads,
               selectAll(
                   *m_context->connection,
                   QStringLiteral("SELECT local_entity_id, ifnull(base_version, 0) FROM offline_operations "
                                  "WHERE account_id = ? AND state " SQL_IS_UNFINISHED " AND is_head = 1"),
                   [](const Statement &row) -> Result<Head> {
                       return Head(row.id<ClientEntryId>(0), row.number(1));
                   },
                   m_context->account.id));
    const QHash<ClientEntryId, qint64> versions(heads.begin(), heads.end());
    for (Entry &entry : entries)
        if (entry.server)
            entry.server->version = versions.value(entry.id);
    return entries;
}

Result<qint64> SecureErase::discard(const QList<Entry> &entries, InFlightPolicy policy)
{
    FailedOperations failedOperations(*m_context);
    qint64 discarded = 0;
    const auto discardBatch = [&](Transaction &transaction, const QList<Entry> &batch) -> Result<qint64> {
        qint64 count = 0;
        for (const Entry &listed : batch) {
            TRY_ASSIGN(const auto entry, m_context->entries.find(listed.id));
            const bool isUnchanged =
                entry && entry->fields == listed.fields && entry->deleted == listed.deleted;
            if (!isUnchanged && !isMutant(Mutant::UnexportedChangesDiscarded))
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
        if (count == 0)
            return 0;
        TRY(execute(*m_context->connection,
                    QStringLiteral("INSERT OR REPLACE INTO meta VALUES (?, hex(randomblob(8)))"),
                    searchPurgeKey));
        return count;
    };
    TRY(inBatches(*m_context->connection, entries, discardBatch,
                  [&discarded](const QList<Entry> &, qint64 count) { discarded += count; }));
    TRY(truncateWal(*m_context->connection));
    return discarded;
}

/// FTS5 only marks words as deleted. They are removed when all segments are merged into one.
Result<bool> SecureErase::purgeSearchIndex()
{
    Connection &connection = *m_context->connection;
    TRY_ASSIGN(const auto requestId,
               selectFirst(connection, QStringLiteral("SELECT value FROM meta WHERE key = ?"), readText,
                           searchPurgeKey));
    if (!requestId)
        return false;
    // A negative page count starts a merge of all segments, and a positive count continues it.
    const bool isFirstStep = std::exchange(m_purgeRequestId, *requestId) != *requestId;
    TRY_ASSIGN(const auto merged, runInTransaction(connection, [&](Transaction &) {
                   return mergeSearchIndex(connection, isFirstStep ? -pagesPerMerge : pagesPerMerge);
               }));
    if (merged)
        return true;
    // Delete the request last, so that an interrupted purge is resumed. The id comparison keeps a newer
    // request.
    TRY_ASSIGN(const auto truncated, truncateWal(connection));
    if (!truncated)
        return true;
    TRY(execute(connection, QStringLiteral("DELETE FROM meta WHERE key = ? AND value = ?"), searchPurgeKey,
                *requestId));
    return false;
}

QStringList SecureErase::preparedStatements() const { return m_context->connection->preparedStatements(); }

/// Deletes the discarded operations of the entry and the revisions that never reached the server. These are
/// the revisions of the current server version that differ from the server state.
Result<void> SecureErase::eraseUnsentData(Transaction &, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto head, m_context->queue.head(id));
    TRY_ASSIGN(const auto entry, m_context->entries.find(id));
    if (head)
        return {};
    TRY(execute(*m_context->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? "
                               "AND local_entity_id = ? AND state " SQL_IS_FINISHED " AND state IN (?, ?)"),
                m_context->account.id, id, OperationState::Superseded, OperationState::Discarded));
    const std::optional<ServerState> server = entry ? entry->server : std::nullopt;
    const EntryFields synced = server ? server->fields : EntryFields();
    return execute(
        *m_context->connection,
        QStringLiteral("DELETE FROM entry_history WHERE account_id = ? AND local_id = ? "
                       "AND version IS ? AND (value, recorded_at, category, note) <> (?, ?, ?, ?)"),
        m_context->account.id, id, server ? std::optional(server->version) : std::nullopt, synced.value,
        synced.recordedAt.instant, synced.category, synced.note);
}

} // namespace daybook
