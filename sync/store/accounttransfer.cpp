#include "sync/store/accounttransfer.h"

#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/failpoint.h"
#include "sync/testhooks/mutant.h"

#include <QHash>

#include <span>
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
    const auto busy = selectOne(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber);
    return busy ? Result<bool>(*busy == 0) : Result<bool>(busy.error());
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

Result<std::unique_ptr<AccountTransfer>> AccountTransfer::open(const QString &databasePath, AccountId account,
                                                               Clock &clock, Random &random)
{
    auto context = StoreContext::open(databasePath, account, clock, random);
    if (!context)
        return context.error();
    return std::unique_ptr<AccountTransfer>(new AccountTransfer(*std::move(context)));
}

AccountTransfer::AccountTransfer(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

AccountTransfer::~AccountTransfer() = default;

Result<qint64> AccountTransfer::transferBatch()
{
    if (m_context->account.isLocalOnly())
        return Error{ErrorKind::Credentials,
                     QStringLiteral("entries can only be transferred to a signed-in account")};
    Connection &connection = *m_context->connection;
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<qint64> {
        const AccountRepository repository(connection);
        const auto target = repository.byId(m_context->account.id);
        if (!target || !target->signedIn) // After a sign-out, new local entries may belong to another user.
            return target ? Result<qint64>(0) : target.error();
        TRY_ASSIGN(const auto accounts, repository.transferSources(target->id));
        for (const AccountId source : accounts)
            if (const auto transferred = transferBatch(transaction, source); !transferred || *transferred > 0)
                return transferred;
        return 0;
    });
}

Result<qint64> AccountTransfer::transferBatch(Transaction &transaction, AccountId source)
{
    TRY_ASSIGN(const auto batch, selectAll(*m_context->connection,
                                           QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? "
                                                          "AND deleted = 0 ORDER BY position LIMIT ?")
                                               .arg(entryColumns()),
                                           readEntry, source, qint64(entriesPerTransaction)));
    for (const Entry &entry : batch)
        TRY(transferEntry(transaction, source, entry));
    return batch.size();
}

Result<void> AccountTransfer::transferEntry(Transaction &transaction, AccountId source, const Entry &entry)
{
    TRY_ASSIGN(const auto duplicate, m_context->entries.find(entry.id));
    // Operations of a replaced account can never be sent.
    const auto deleted =
        execute(*m_context->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? AND local_entity_id = ? "
                               "AND (state <= 5 OR state > 5)"), // Lets SQLite use both partial indexes.
                source, entry.id);
    if (!deleted)
        return deleted;
    TRY(RecordTable(*m_context->connection, source).clearServerState(transaction, entry.id));
    // An import or a restored data folder can put the same entry in both accounts. If the account's copy is
    // being deleted, different content needs a new id to survive the deletion.
    const bool isSameEntry = duplicate && (!duplicate->deleted || duplicate->fields == entry.fields) &&
                             !isMutant(Mutant::TransferredTwice);
    if (isSameEntry)
        TRY(RecordTable(*m_context->connection, source).remove(transaction, entry.id));
    const ClientEntryId id = duplicate && !isSameEntry ? ClientEntryId::random(m_context->random) : entry.id;
    for (const char *table : {"entries", "entry_history"}) {
        const auto moved = execute(*m_context->connection,
                                   QStringLiteral("UPDATE %1 SET account_id = ?, local_id = ? "
                                                  "WHERE account_id = ? AND local_id = ?")
                                       .arg(QLatin1StringView(table)),
                                   m_context->account.id, id, source, entry.id);
        if (!moved)
            return moved;
    }
    if (isSameEntry) {
        const Entry &existing = *duplicate;
        if (existing.fields == entry.fields)
            return {};
        // A conflict has only one local side, and the account's pending change takes precedence.
        if (existing.sync.state != SyncState::Synced)
            return m_context->history.append(transaction, {id, entry.fields, false, {}, {}},
                                             RevisionReason::Merged, m_context->clock.now());
        // The server responds to the create below with a conflict.
        TRY(m_context->updateLocalState(transaction, existing, entry.fields, RevisionReason::Edited));
    }
    if (isMutant(Mutant::TransferKeepsSource))
        TRY(RecordTable(*m_context->connection, source).insert(transaction, entry));
    failpoint(Failpoint::EntryInserted);
    Operation operation = makeOperation(OperationType::CreateEntry, id, &entry.fields, std::nullopt,
                                        std::nullopt, m_context->random, m_context->clock.now());
    operation.mayExistOnServer = id == entry.id;
    TRY(m_context->queue.append(transaction, operation));
    return m_context->entries.setStatus(transaction, id, deriveSyncStatus(std::span(&operation, 1), false));
}

Result<QList<Entry>> AccountTransfer::unsyncedEntries() const
{
    auto entries = selectAll(*m_context->connection,
                             QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND local_id IN "
                                            "(SELECT local_entity_id FROM offline_operations "
                                            "WHERE account_id = ? AND state <= 5 AND discard_wanted = 0) "
                                            "ORDER BY position")
                                 .arg(entryColumns()),
                             readEntry, m_context->account.id, m_context->account.id);
    if (!entries)
        return entries;
    using Head = std::pair<ClientEntryId, qint64>;
    TRY_ASSIGN(const auto heads,
               selectAll(
                   *m_context->connection,
                   QStringLiteral("SELECT local_entity_id, ifnull(base_version, 0) FROM offline_operations "
                                  "WHERE account_id = ? AND state <= 5 AND is_head = 1"),
                   [](const Statement &row) -> Result<Head> {
                       return Head(row.id<ClientEntryId>(0), row.number(1));
                   },
                   m_context->account.id));
    const QHash<ClientEntryId, qint64> versions(heads.begin(), heads.end());
    for (Entry &entry : *entries)
        if (entry.server)
            entry.server->version = versions.value(entry.id);
    return entries;
}

Result<qint64> AccountTransfer::discard(const QList<Entry> &entries, InFlightPolicy policy)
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
            TRY(done ? eraseUnsentData(transaction, listed.id) : done);
            ++count;
        }
        if (count == 0)
            return 0;
        const auto marked = execute(
            *m_context->connection,
            QStringLiteral("INSERT OR REPLACE INTO meta VALUES (?, hex(randomblob(8)))"), searchPurgeKey);
        return marked ? Result<qint64>(count) : Result<qint64>(marked.error());
    };
    TRY(inBatches(*m_context->connection, entries, discardBatch,
                  [&discarded](const QList<Entry> &, qint64 count) { discarded += count; }));
    const auto truncated = truncateWal(*m_context->connection);
    return truncated ? Result<qint64>(discarded) : Result<qint64>(truncated.error());
}

/// FTS5 only marks words as deleted. They are removed when all segments are merged into one.
Result<bool> AccountTransfer::purgeSearchIndex()
{
    Connection &connection = *m_context->connection;
    const auto requestId = selectFirst(connection, QStringLiteral("SELECT value FROM meta WHERE key = ?"),
                                       readText, searchPurgeKey);
    if (!requestId || !*requestId)
        return requestId ? Result<bool>(false) : Result<bool>(requestId.error());
    // A negative page count starts a merge of all segments, and a positive count continues it.
    const bool isFirstStep = std::exchange(m_purgeRequestId, **requestId) != **requestId;
    const auto merged = runInTransaction(connection, [&](Transaction &) {
        return mergeSearchIndex(connection, isFirstStep ? -pagesPerMerge : pagesPerMerge);
    });
    if (!merged || *merged)
        return merged;
    // Delete the request last, so that an interrupted purge is resumed. The id comparison keeps a newer
    // request.
    const auto truncated = truncateWal(connection);
    if (!truncated || !*truncated)
        return truncated ? Result<bool>(true) : truncated;
    const auto done = execute(connection, QStringLiteral("DELETE FROM meta WHERE key = ? AND value = ?"),
                              searchPurgeKey, **requestId);
    return done ? Result<bool>(false) : Result<bool>(done.error());
}

QStringList AccountTransfer::preparedStatements() const
{
    return m_context->connection->preparedStatements();
}

/// Deletes the discarded operations of the entry and the revisions that never reached the server. These are
/// the revisions of the current server version that differ from the server state.
Result<void> AccountTransfer::eraseUnsentData(Transaction &, const ClientEntryId &id)
{
    const auto head = m_context->queue.head(id);
    const auto entry = m_context->entries.find(id);
    if (!head || !entry)
        return head ? entry.error() : head.error();
    if (*head)
        return {};
    TRY(execute(*m_context->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? "
                               "AND local_entity_id = ? AND state > 5 AND state IN (?, ?)"),
                m_context->account.id, id, OperationState::Superseded, OperationState::Discarded));
    const std::optional<ServerState> server = *entry ? (*entry)->server : std::nullopt;
    const EntryFields synced = server ? server->fields : EntryFields();
    return execute(
        *m_context->connection,
        QStringLiteral("DELETE FROM entry_history WHERE account_id = ? AND local_id = ? "
                       "AND version IS ? AND (value, recorded_at, category, note) <> (?, ?, ?, ?)"),
        m_context->account.id, id, server ? std::optional(server->version) : std::nullopt, synced.value,
        synced.recordedAt.instant, synced.category, synced.note);
}

} // namespace daybook
