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

/// Stands in `meta` until the search index has forgotten what was discarded.
constexpr QLatin1StringView wordsToForget("words_to_forget");
/// So few that a Save in between never waits long.
constexpr int pagesPerMerge = 16;

/// Until then what was deleted stands in the journal, too. False while somebody reads: that has to wait.
Result<bool> emptyJournal(Connection &connection)
{
    const auto busy = selectOnly(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber);
    return busy ? Result<bool>(*busy == 0) : Result<bool>(busy.error());
}

/// Makes fewer parts of the search index, of about so many pages; whether there was anything to do.
Result<bool> mergeSearch(Connection &connection, int pages)
{
    const QString changes = QStringLiteral("SELECT total_changes()");
    const auto before = selectOnly(connection, changes, readNumber);
    if (!before)
        return before.error();
    const QString merge =
        QStringLiteral("INSERT INTO entries_search (entries_search, rank) VALUES ('merge', ?)");
    if (const auto merged = execute(connection, merge, pages); !merged)
        return merged.error();
    const auto after = selectOnly(connection, changes, readNumber);
    if (!after)
        return after.error();
    return *after - *before > 1; // the command itself is one
}

} // namespace

Result<std::unique_ptr<Handover>> Handover::open(const QString &databasePath, AccountId account, Clock &clock,
                                                 Random &random)
{
    auto tables = AccountTables::open(databasePath, account, clock, random);
    if (!tables)
        return tables.error();
    return std::unique_ptr<Handover>(new Handover(*std::move(tables)));
}

Handover::Handover(std::unique_ptr<AccountTables> opened) : m_tables(std::move(opened)) {}

Handover::~Handover() = default;

Result<qint64> Handover::adoptSome()
{
    if (m_tables->account.isLocalOnly())
        return Error{ErrorKind::Credentials, QStringLiteral("nobody is signed in who could take them")};
    Connection &connection = *m_tables->connection;
    return inTransaction(connection, [&](Transaction &transaction) -> Result<qint64> {
        const AccountRepository repository(connection);
        const auto into = repository.byId(m_tables->account.id);
        if (!into || !into->signedIn) // they may have left meanwhile, and somebody else be recording
            return into ? Result<qint64>(0) : into.error();
        const auto accounts = repository.adoptable(into->id);
        if (!accounts)
            return accounts.error();
        for (const AccountId from : *accounts)
            if (const auto adopted = adoptSome(transaction, from); !adopted || *adopted > 0)
                return adopted;
        return 0;
    });
}

Result<qint64> Handover::adoptSome(Transaction &transaction, AccountId from)
{
    const auto some = selectAll(*m_tables->connection,
                                QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? "
                                               "AND deleted = 0 ORDER BY position LIMIT ?")
                                    .arg(entryColumns()),
                                readEntry, from, qint64(entriesPerTransaction));
    if (!some)
        return some.error();
    for (const Entry &entry : *some)
        if (const auto adopted = adopt(transaction, from, entry); !adopted)
            return adopted.error();
    return some->size();
}

Result<void> Handover::adopt(Transaction &transaction, AccountId from, const Entry &entry)
{
    const auto taken = m_tables->entries.find(entry.id);
    if (!taken)
        return taken.error();
    // What it went through in an account that is no more: nobody answers for that.
    const auto forgotten =
        execute(*m_tables->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? AND local_entity_id = ? "
                               "AND (state <= 5 OR state > 5)"), // each has its index
                from, entry.id);
    if (!forgotten)
        return forgotten;
    if (const auto unknown =
            EntryRepository(*m_tables->connection, from).forgetServerState(transaction, entry.id);
        !unknown)
        return unknown;
    // An import or a restored data folder can put the same entry in both accounts. If the account's copy is
    // being deleted, different content needs a new id to survive the deletion.
    const bool isSameEntry =
        *taken && (!(*taken)->deleted || (*taken)->fields == entry.fields) && !isMutant(Mutant::MovedInTwice);
    if (isSameEntry)
        if (const auto gone = EntryRepository(*m_tables->connection, from).remove(transaction, entry.id);
            !gone)
            return gone;
    const ClientEntryId id = *taken && !isSameEntry ? ClientEntryId::random(m_tables->random) : entry.id;
    for (const char *table : {"entries", "entry_history"}) {
        const auto moved = execute(*m_tables->connection,
                                   QStringLiteral("UPDATE %1 SET account_id = ?, local_id = ? "
                                                  "WHERE account_id = ? AND local_id = ?")
                                       .arg(QLatin1StringView(table)),
                                   m_tables->account.id, id, from, entry.id);
        if (!moved)
            return moved;
    }
    if (isSameEntry) {
        const Entry &existing = **taken;
        if (existing.fields == entry.fields)
            return {};
        // A conflict has only one local side, and the account's pending change takes precedence.
        if (existing.sync.state != SyncState::Synced)
            return m_tables->history.keep(transaction, {id, entry.fields, false, {}, {}},
                                          HistoryReason::Merged, m_tables->clock.now());
        // The server responds to the create below with a conflict.
        if (const auto shown = m_tables->show(transaction, existing, entry.fields, HistoryReason::Edited);
            !shown)
            return shown;
    }
    if (isMutant(Mutant::AdoptedStaysBehind))
        if (const auto copied = EntryRepository(*m_tables->connection, from).insert(transaction, entry);
            !copied)
            return copied;
    crashPoint(CrashPoint::EntryInserted);
    Operation operation = makeOperation(OperationType::CreateEntry, id, &entry.fields, std::nullopt,
                                        std::nullopt, m_tables->random, m_tables->clock.now());
    operation.mayExistOnServer = id == entry.id;
    if (const auto queued = m_tables->queue.append(transaction, operation); !queued)
        return queued;
    return m_tables->entries.setStatus(transaction, id, deriveSyncStatus(std::span(&operation, 1), false));
}

Result<QList<Entry>> Handover::unsynced() const
{
    auto entries = selectAll(*m_tables->connection,
                             QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND local_id IN "
                                            "(SELECT local_entity_id FROM offline_operations "
                                            "WHERE account_id = ? AND state <= 5 AND discard_wanted = 0) "
                                            "ORDER BY position")
                                 .arg(entryColumns()),
                             readEntry, m_tables->account.id, m_tables->account.id);
    if (!entries)
        return entries;
    using Head = std::pair<ClientEntryId, qint64>;
    const auto heads = selectAll(
        *m_tables->connection,
        QStringLiteral("SELECT local_entity_id, ifnull(base_version, 0) FROM offline_operations "
                       "WHERE account_id = ? AND state <= 5 AND is_head = 1"),
        [](const Statement &row) -> Result<Head> { return Head(row.id<ClientEntryId>(0), row.number(1)); },
        m_tables->account.id);
    if (!heads)
        return heads.error();
    const QHash<ClientEntryId, qint64> versions(heads->begin(), heads->end());
    for (Entry &entry : *entries)
        if (entry.server)
            entry.server->version = versions.value(entry.id);
    return entries;
}

Result<qint64> Handover::discard(const QList<Entry> &entries, Unanswered unanswered)
{
    HeldChanges held(*m_tables);
    qint64 discarded = 0;
    const auto discardAll = [&](Transaction &transaction, const QList<Entry> &some) -> Result<qint64> {
        qint64 count = 0;
        for (const Entry &known : some) {
            const auto entry = m_tables->entries.find(known.id);
            if (!entry)
                return entry.error();
            const bool isAsKnown =
                *entry && (*entry)->fields == known.fields && (*entry)->deleted == known.deleted;
            if (!isAsKnown && !isMutant(Mutant::UnseenGivenUp))
                continue; // nobody has seen what it is now
            const auto isKept =
                unanswered == Unanswered::Kept ? held.mayHaveArrived(known.id) : Result<bool>(false);
            if (!isKept)
                return isKept.error();
            if (*isKept)
                continue;
            const auto done = held.discard(transaction, known.id);
            if (!done && done.error().kind == ErrorKind::Stale)
                continue;
            if (const auto forgotten = done ? forgetUnsent(transaction, known.id) : done; !forgotten)
                return forgotten.error();
            ++count;
        }
        if (count == 0)
            return 0;
        const auto marked = execute(
            *m_tables->connection,
            QStringLiteral("INSERT OR REPLACE INTO meta VALUES (?, hex(randomblob(8)))"), wordsToForget);
        return marked ? Result<qint64>(count) : Result<qint64>(marked.error());
    };
    const auto done = inPieces(*m_tables->connection, entries, discardAll,
                               [&discarded](const QList<Entry> &, qint64 count) { discarded += count; });
    if (!done)
        return done.error();
    const auto emptied = emptyJournal(*m_tables->connection);
    return emptied ? Result<qint64>(discarded) : Result<qint64>(emptied.error());
}

/// The index only notes that a word is gone, and forgets it when all its parts become one.
Result<bool> Handover::forgetWords()
{
    Connection &connection = *m_tables->connection;
    const auto wish = selectFirst(connection, QStringLiteral("SELECT value FROM meta WHERE key = ?"),
                                  readText, wordsToForget);
    if (!wish || !*wish)
        return wish ? Result<bool>(false) : Result<bool>(wish.error());
    // A negative number begins with all parts, whatever their size; the others go on with these.
    const bool begins = std::exchange(m_forgetting, **wish) != **wish;
    const auto merged = inTransaction(connection, [&](Transaction &) {
        return mergeSearch(connection, begins ? -pagesPerMerge : pagesPerMerge);
    });
    if (!merged || *merged)
        return merged;
    // Only now: whoever ends before finds the wish again, and so does who gave up something else meanwhile.
    const auto emptied = emptyJournal(connection);
    if (!emptied || !*emptied)
        return emptied ? Result<bool>(true) : emptied;
    const auto done = execute(connection, QStringLiteral("DELETE FROM meta WHERE key = ? AND value = ?"),
                              wordsToForget, **wish);
    return done ? Result<bool>(false) : Result<bool>(done.error());
}

QStringList Handover::statements() const { return m_tables->connection->statements(); }

/// While the server had the version it has, all but its own values were only here.
Result<void> Handover::forgetUnsent(Transaction &, const ClientEntryId &id)
{
    const auto head = m_tables->queue.head(id);
    const auto entry = m_tables->entries.find(id);
    if (!head || !entry)
        return head ? entry.error() : head.error();
    if (*head)
        return {};
    if (const auto gone =
            execute(*m_tables->connection,
                    QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? "
                                   "AND local_entity_id = ? AND state > 5 AND state IN (?, ?)"),
                    m_tables->account.id, id, OperationState::Superseded, OperationState::Discarded);
        !gone)
        return gone;
    const std::optional<ServerState> server = *entry ? (*entry)->server : std::nullopt;
    const EntryFields synced = server ? server->fields : EntryFields();
    return execute(
        *m_tables->connection,
        QStringLiteral("DELETE FROM entry_history WHERE account_id = ? AND local_id = ? "
                       "AND version IS ? AND (value, recorded_at, category, note) <> (?, ?, ?, ?)"),
        m_tables->account.id, id, server ? std::optional(server->version) : std::nullopt, synced.value,
        synced.recordedAt.instant, synced.category, synced.note);
}

} // namespace daybook
