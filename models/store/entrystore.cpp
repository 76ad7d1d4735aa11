#include "models/store/entrystore.h"

#include "models/store/entryquery.h"
#include "sync/core/logging.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/mutations/undowriter.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/failpoint.h"

#include <utility>

namespace daybook {

namespace {

/// Tells the listeners where that changes what can be taken back.
template<typename Work>
void changeHistory(AccountStore &store, const Work &work)
{
    const UndoState before = store.undoState();
    work();
    if (store.undoState() != before)
        Q_EMIT store.undoStateChanged();
}

} // namespace

struct AccountStore::Private
{
    explicit Private(std::unique_ptr<AccountTables> opened)
        : tables(std::move(opened)),
          list(*tables->connection, tables->account.id),
          writer(*tables),
          held(*tables),
          undoWriter(*tables, writer)
    {
    }

    std::unique_ptr<AccountTables> tables;
    EntryList list;
    IntentWriter writer;
    HeldChanges held;
    UndoWriter undoWriter;
    UndoHistory history;
    std::function<bool()> goesOn;
    QString latestCategory; ///< of the entry made last, whatever its date
};

Result<std::unique_ptr<AccountStore>> AccountStore::open(const QString &databasePath, AccountId account,
                                                         Clock &clock, Random &random)
{
    auto tables = AccountTables::open(databasePath, account, clock, random);
    if (!tables)
        return tables.error();
    // A full disk or a busy database must not prevent reading. The next start checks again.
    if (const auto rechecked = HeldChanges(**tables).recheckBlocked(); !rechecked)
        qCWarning(lcStore) << "cannot recheck blocked operations:" << rechecked.error().detail;
    return std::unique_ptr<AccountStore>(new AccountStore(std::make_unique<Private>(*std::move(tables))));
}

AccountStore::AccountStore(std::unique_ptr<Private> opened) : d(std::move(opened)) {}

AccountStore::~AccountStore() = default;

const Account &AccountStore::account() const { return d->tables->account; }

// --- Intents ---------------------------------------------------------------------------------------------

Result<ClientEntryId> AccountStore::addEntry(const EntryFields &fields)
{
    if (const auto checked = checkFields(fields); !checked)
        return checked.error();
    const auto id = ClientEntryId::random(d->tables->random);
    const auto saved = inTransaction(*d->tables->connection, [&](Transaction &transaction) {
        return d->writer.add(transaction, id, fields);
    });
    if (!saved)
        return saved.error();
    d->latestCategory = fields.category;
    record(IntentKind::Add, {{id, std::nullopt, fields}});
    announce({id});
    return id;
}

Result<void> AccountStore::editEntry(const EntryEdit &edit)
{
    if (const auto checked = checkFields(edit.fields); !checked)
        return checked;
    const auto saved = inTransaction(
        *d->tables->connection, [&](Transaction &transaction) { return d->writer.edit(transaction, edit); });
    if (!saved)
        return saved.error();
    if (*saved)
        record(IntentKind::Edit, {**saved});
    announce({edit.id});
    return {};
}

Result<void> AccountStore::deleteEntries(const QList<ClientEntryId> &ids)
{
    using Changes = QList<EntryChange>;
    const auto removeAll = [&](Transaction &transaction,
                               const QList<ClientEntryId> &some) -> Result<Changes> {
        Changes changes;
        for (const ClientEntryId &id : some) {
            const auto removed = d->writer.remove(transaction, id);
            const bool isGone = !removed && removed.error().kind == ErrorKind::NotFound;
            if (!removed && !(isGone && ids.size() > 1))
                return removed.error();
            if (removed && *removed)
                changes.append(**removed);
        }
        return changes;
    };
    QList<ClientEntryId> deleted;
    Changes undoable;
    const auto done = inPieces(
        *d->tables->connection, ids, removeAll,
        [&](const QList<ClientEntryId> &some, const Changes &changes) {
            deleted += some;
            undoable += changes;
        },
        d->goesOn);
    if (!undoable.isEmpty())
        record(IntentKind::Delete, undoable);
    if (!deleted.isEmpty())
        announce(deleted);
    return done;
}

Result<void> AccountStore::decideConflict(const ConflictDecision &decision)
{
    for (const auto &fields : {decision.fields, decision.apart})
        if (const auto checked = fields ? checkFields(*fields) : Result<void>(); !checked)
            return checked;
    const auto apart = ClientEntryId::random(d->tables->random);
    const auto decided = inTransaction(*d->tables->connection, [&](Transaction &transaction) {
        return d->writer.decide(transaction, decision, apart);
    });
    if (!decided)
        return decided;
    takeHistory(); // it cannot be taken back, and nobody means what was done before it
    announce(decision.apart ? QList{decision.id, apart} : QList{decision.id});
    return {};
}

Result<void> AccountStore::retryChange(const ClientEntryId &id)
{
    return save(id, [&](Transaction &transaction) { return d->held.retry(transaction, id); });
}

Result<void> AccountStore::discardChange(const ClientEntryId &id)
{
    const auto discarded =
        save(id, [&](Transaction &transaction) { return d->held.discard(transaction, id); });
    if (discarded)
        takeHistory(); // as after a decision
    return discarded;
}

Result<void> AccountStore::sendAsNew(const ClientEntryId &id)
{
    return save(id, [&](Transaction &transaction) { return d->held.sendAsNew(transaction, id); });
}

Result<qint64> AccountStore::retryRefused(const QString &errorCode)
{
    using Ids = QList<ClientEntryId>;
    const auto refused = d->tables->entries.refusedWith(errorCode);
    if (!refused)
        return refused.error();
    const auto retryAll = [&](Transaction &transaction, const Ids &some) -> Result<Ids> {
        Ids retried;
        for (const ClientEntryId &id : some) {
            const auto again = d->held.retryRefused(transaction, id, errorCode);
            if (!again)
                return again.error();
            if (*again)
                retried.append(id);
        }
        return retried;
    };
    Ids retried;
    const auto done = inPieces(
        *d->tables->connection, *refused, retryAll,
        [&retried](const Ids &, const Ids &some) { retried += some; }, d->goesOn);
    if (!retried.isEmpty())
        announce(retried);
    return done ? Result<qint64>(retried.size()) : Result<qint64>(done.error());
}

template<typename Work>
Result<void> AccountStore::save(const ClientEntryId &id, const Work &work)
{
    const Result<void> saved = inTransaction(*d->tables->connection, work);
    if (saved)
        announce({id});
    return saved;
}

void AccountStore::announce(const QList<ClientEntryId> &ids)
{
    crashPoint(CrashPoint::SaveCommitted);
    Q_EMIT entriesChanged(ids);
    if (!account().isLocalOnly())
        Q_EMIT operationQueued();
}

// --- Undo ------------------------------------------------------------------------------------------------

Result<void> AccountStore::undo() { return takeBack(UndoHistory::Way::Undo); }

Result<void> AccountStore::redo() { return takeBack(UndoHistory::Way::Redo); }

const UndoState &AccountStore::undoState() const { return d->history.state(); }

Result<void> AccountStore::undoDeletion(const ClientEntryId &id)
{
    const auto undone = inTransaction(*d->tables->connection, [&](Transaction &transaction) {
        return d->undoWriter.undoDeletion(transaction, id);
    });
    if (!undone)
        return undone.error();
    if (const auto outcome = undone->outcome(1); !outcome)
        return outcome;
    record(IntentKind::Add, undone->made);
    announce({id});
    return {};
}

Result<void> AccountStore::takeBack(UndoHistory::Way way)
{
    const QList<EntryChange> wanted = d->history.next(way);
    if (wanted.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("there is nothing to take back")};
    TakenBack all;
    qsizetype seen = 0;
    const auto done = inPieces(
        *d->tables->connection, wanted,
        [this](Transaction &transaction, const QList<EntryChange> &some) {
            return d->undoWriter.takeBack(transaction, some);
        },
        [&](const QList<EntryChange> &some, const TakenBack &taken) {
            all += taken;
            seen += some.size();
        },
        d->goesOn);

    QList<ClientEntryId> changed;
    for (const EntryChange &made : std::as_const(all.made))
        changed.append(made.id);
    changeHistory(*this, [&] {
        for (const auto &[from, to] : std::as_const(all.renamed))
            d->history.rename(from, to);
        d->history.tookBack(way, all.made, wanted.mid(seen));
    });
    if (!changed.isEmpty())
        announce(changed);
    return done ? all.outcome(wanted.size()) : done;
}

void AccountStore::record(IntentKind kind, const QList<EntryChange> &changes)
{
    changeHistory(*this, [&] { d->history.record(kind, changes); });
}

UndoHistory AccountStore::takeHistory()
{
    UndoHistory taken;
    changeHistory(*this, [&] { taken = std::exchange(d->history, {}); });
    return taken;
}

void AccountStore::giveHistory(UndoHistory history)
{
    history.append(d->history);
    changeHistory(*this, [&] { d->history = std::move(history); });
}

void AccountStore::setPace(std::function<bool()> goesOn) { d->goesOn = std::move(goesOn); }

// --- Reading ---------------------------------------------------------------------------------------------

Result<Entry> AccountStore::entry(const ClientEntryId &id) const
{
    const auto found = d->tables->entries.find(id);
    if (!found)
        return found.error();
    if (!*found)
        return Error{ErrorKind::NotFound, QStringLiteral("there is no such entry any more")};
    return **found;
}

Result<QList<Entry>> AccountStore::entriesAfter(const EntryFilter &filter,
                                                const std::optional<EntryKey> &after, int limit,
                                                qint64 skip) const
{
    return d->list.entriesAfter(filter, after, limit, skip);
}

Result<EntryStretch> AccountStore::measure(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                           qint64 limit, const std::optional<EntryKey> &until) const
{
    return d->list.measure(filter, after, limit, until);
}

Result<QList<Entry>> AccountStore::entriesById(const EntryFilter &filter,
                                               const QList<ClientEntryId> &ids) const
{
    return d->list.entriesById(filter, ids);
}

Result<QStringList> AccountStore::categories(int limit) const
{
    auto categories = d->list.categories(limit, d->tables->clock.now());
    if (const auto place = categories ? categories->indexOf(d->latestCategory) : -1; place > 0)
        categories->move(place, 0);
    return categories;
}

Result<QList<Operation>> AccountStore::operations(const ClientEntryId &id) const
{
    return d->tables->queue.ofEntry(id);
}

Result<QList<Attempt>> AccountStore::attempts(const OperationId &id) const
{
    return d->tables->attempts.of(id);
}

Result<EntryDetails> AccountStore::details(const ClientEntryId &id) const { return d->tables->details(id); }

Result<EntryCounts> AccountStore::entryCounts() const { return d->list.counts(); }

Result<bool> AccountStore::hasReadServer() const
{
    return selectOnly(
        *d->tables->connection,
        QStringLiteral("SELECT change_cursor <> '' FROM accounts WHERE account_id = ?"),
        [](const Statement &row) -> Result<bool> { return row.flag(0); }, account().id);
}

Result<QList<AttentionCause>> AccountStore::attentionCauses() const { return d->list.attentionCauses(); }

Result<QueueSummary> AccountStore::queueSummary() const
{
    return daybook::queueSummary(*d->tables->connection, account().id, d->tables->clock.now());
}

Result<qint64> AccountStore::unansweredCount() const
{
    return daybook::unansweredCount(*d->tables->connection, account().id);
}

Result<QueueMetrics> AccountStore::metrics() const
{
    return queueMetrics(*d->tables->connection, account().id, d->tables->clock.now());
}

} // namespace daybook
