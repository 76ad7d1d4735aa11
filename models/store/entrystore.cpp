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

/// Runs \p work and emits undoStateChanged() if it changed the undo state.
template<typename Work>
void modifyUndoHistory(EntryStore &store, const Work &work)
{
    const UndoState before = store.undoState();
    work();
    if (store.undoState() != before)
        Q_EMIT store.undoStateChanged();
}

} // namespace

struct EntryStore::Private
{
    explicit Private(std::unique_ptr<StoreContext> storeContext)
        : context(std::move(storeContext)),
          query(*context->connection, context->account.id),
          writer(*context),
          failedOperations(*context),
          undoWriter(*context, writer)
    {
    }

    std::unique_ptr<StoreContext> context;
    EntryQuery query;
    MutationWriter writer;
    FailedOperations failedOperations;
    UndoWriter undoWriter;
    UndoHistory history;
    std::function<bool()> shouldContinue;
    QString lastUsedCategory; ///< the category of the entry that was added last, whatever its timestamp
};

Result<std::unique_ptr<EntryStore>> EntryStore::open(const QString &databasePath, AccountId account,
                                                     Clock &clock, Random &random)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, account, clock, random));
    // A full disk or a busy database must not prevent reading. The next start checks again.
    if (const auto rechecked = FailedOperations(*context).recheckBlocked(); !rechecked)
        qCWarning(lcStore) << "cannot recheck blocked operations:" << rechecked.error().detail;
    return std::unique_ptr<EntryStore>(new EntryStore(std::make_unique<Private>(std::move(context))));
}

EntryStore::EntryStore(std::unique_ptr<Private> data) : d(std::move(data)) {}

EntryStore::~EntryStore() = default;

const Account &EntryStore::account() const { return d->context->account; }

// --- Mutations -------------------------------------------------------------------------------------------

Result<ClientEntryId> EntryStore::addEntry(const EntryFields &fields)
{
    TRY(checkFields(fields));
    const auto id = ClientEntryId::random(d->context->random);
    TRY(runInTransaction(*d->context->connection,
                         [&](Transaction &transaction) { return d->writer.add(transaction, id, fields); }));
    d->lastUsedCategory = fields.category;
    recordUndo(MutationKind::Add, {{id, std::nullopt, fields}});
    notifyChanged({id});
    return id;
}

Result<void> EntryStore::editEntry(const EntryEdit &edit)
{
    TRY(checkFields(edit.fields));
    TRY_ASSIGN(const auto saved, runInTransaction(*d->context->connection, [&](Transaction &transaction) {
                   return d->writer.edit(transaction, edit);
               }));
    if (saved)
        recordUndo(MutationKind::Edit, {*saved});
    notifyChanged({edit.id});
    return {};
}

Result<void> EntryStore::deleteEntries(const QList<ClientEntryId> &ids)
{
    using Changes = QList<EntryChange>;
    const auto removeBatch = [&](Transaction &transaction,
                                 const QList<ClientEntryId> &batch) -> Result<Changes> {
        Changes changes;
        for (const ClientEntryId &id : batch) {
            const auto removed = d->writer.remove(transaction, id);
            const bool isMissing = !removed && removed.error().kind == ErrorKind::NotFound;
            if (!removed && !(isMissing && ids.size() > 1))
                return removed.error();
            if (removed && *removed)
                changes.append(**removed);
        }
        return changes;
    };
    QList<ClientEntryId> deleted;
    Changes undoable;
    const auto result = inBatches(
        *d->context->connection, ids, removeBatch,
        [&](const QList<ClientEntryId> &batch, const Changes &changes) {
            deleted += batch;
            undoable += changes;
        },
        d->shouldContinue);
    if (!undoable.isEmpty())
        recordUndo(MutationKind::Delete, undoable);
    if (!deleted.isEmpty())
        notifyChanged(deleted);
    return result;
}

Result<void> EntryStore::resolveConflict(const ConflictResolution &resolution)
{
    for (const auto &fields : {resolution.fields, resolution.duplicate})
        TRY(fields ? checkFields(*fields) : Result<void>());
    const auto copyId = ClientEntryId::random(d->context->random);
    TRY(runInTransaction(*d->context->connection, [&](Transaction &transaction) {
        return d->writer.resolveConflict(transaction, resolution, copyId);
    }));
    takeUndoHistory(); // A resolution cannot be undone, and Undo must not skip to an earlier mutation.
    notifyChanged(resolution.duplicate ? QList{resolution.id, copyId} : QList{resolution.id});
    return {};
}

Result<void> EntryStore::retryChange(const ClientEntryId &id)
{
    return save(id, [&](Transaction &transaction) { return d->failedOperations.retry(transaction, id); });
}

Result<void> EntryStore::discardChange(const ClientEntryId &id)
{
    const auto discarded =
        save(id, [&](Transaction &transaction) { return d->failedOperations.discard(transaction, id); });
    if (discarded)
        takeUndoHistory(); // See resolveConflict().
    return discarded;
}

Result<void> EntryStore::sendAsNew(const ClientEntryId &id)
{
    return save(id, [&](Transaction &transaction) { return d->failedOperations.sendAsNew(transaction, id); });
}

Result<qint64> EntryStore::retryRejectedChanges(const QString &errorCode)
{
    using Ids = QList<ClientEntryId>;
    TRY_ASSIGN(const auto rejected, d->context->entries.needingAttentionFor(errorCode));
    const auto retryBatch = [&](Transaction &transaction, const Ids &batch) -> Result<Ids> {
        Ids retried;
        for (const ClientEntryId &id : batch) {
            TRY_ASSIGN(const auto wasRetried, d->failedOperations.retryIfErrorIs(transaction, id, errorCode));
            if (wasRetried)
                retried.append(id);
        }
        return retried;
    };
    Ids retried;
    const auto result = inBatches(
        *d->context->connection, rejected, retryBatch,
        [&retried](const Ids &, const Ids &batch) { retried += batch; }, d->shouldContinue);
    if (!retried.isEmpty())
        notifyChanged(retried);
    TRY(result);
    return retried.size();
}

template<typename Work>
Result<void> EntryStore::save(const ClientEntryId &id, const Work &work)
{
    const Result<void> saved = runInTransaction(*d->context->connection, work);
    if (saved)
        notifyChanged({id});
    return saved;
}

void EntryStore::notifyChanged(const QList<ClientEntryId> &ids)
{
    failpoint(Failpoint::SaveCommitted);
    Q_EMIT entriesChanged(ids);
    if (!account().isLocalOnly())
        Q_EMIT operationQueued();
}

// --- Undo ------------------------------------------------------------------------------------------------

Result<void> EntryStore::undo() { return revert(UndoHistory::Direction::Undo); }

Result<void> EntryStore::redo() { return revert(UndoHistory::Direction::Redo); }

const UndoState &EntryStore::undoState() const { return d->history.state(); }

Result<void> EntryStore::undoDeletion(const ClientEntryId &id)
{
    TRY_ASSIGN(const auto undone, runInTransaction(*d->context->connection, [&](Transaction &transaction) {
                   return d->undoWriter.undoDeletion(transaction, id);
               }));
    TRY(undone.toResult(1));
    recordUndo(MutationKind::Add, undone.changes);
    notifyChanged({id});
    return {};
}

Result<void> EntryStore::revert(UndoHistory::Direction direction)
{
    const QList<EntryChange> changes = d->history.next(direction);
    if (changes.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("there is nothing to undo or redo")};
    UndoResult total;
    qsizetype processed = 0;
    const auto result = inBatches(
        *d->context->connection, changes,
        [this](Transaction &transaction, const QList<EntryChange> &batch) {
            return d->undoWriter.revert(transaction, batch);
        },
        [&](const QList<EntryChange> &batch, const UndoResult &batchResult) {
            total += batchResult;
            processed += batch.size();
        },
        d->shouldContinue);

    QList<ClientEntryId> changed;
    for (const EntryChange &change : std::as_const(total.changes))
        changed.append(change.id);
    modifyUndoHistory(*this, [&] {
        for (const auto &[from, to] : std::as_const(total.renamed))
            d->history.rename(from, to);
        d->history.markReverted(direction, total.changes, changes.mid(processed));
    });
    if (!changed.isEmpty())
        notifyChanged(changed);
    return result ? total.toResult(changes.size()) : result;
}

void EntryStore::recordUndo(MutationKind kind, const QList<EntryChange> &changes)
{
    modifyUndoHistory(*this, [&] { d->history.record(kind, changes); });
}

UndoHistory EntryStore::takeUndoHistory()
{
    UndoHistory history;
    modifyUndoHistory(*this, [&] { history = std::exchange(d->history, {}); });
    return history;
}

void EntryStore::restoreUndoHistory(UndoHistory history)
{
    history.append(d->history);
    modifyUndoHistory(*this, [&] { d->history = std::move(history); });
}

void EntryStore::setBatchCallback(std::function<bool()> shouldContinue)
{
    d->shouldContinue = std::move(shouldContinue);
}

// --- Reading ---------------------------------------------------------------------------------------------

Result<Entry> EntryStore::entry(const ClientEntryId &id) const
{
    TRY_ASSIGN(const auto stored, d->context->entries.find(id));
    if (!stored)
        return Error{ErrorKind::NotFound, QStringLiteral("the entry no longer exists")};
    return *stored;
}

Result<QList<Entry>> EntryStore::entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                              int limit, qint64 skip) const
{
    return d->query.entriesAfter(filter, after, limit, skip);
}

Result<EntryRange> EntryStore::countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                          qint64 limit, const std::optional<EntryKey> &until) const
{
    return d->query.countRange(filter, after, limit, until);
}

Result<QList<Entry>> EntryStore::entriesById(const EntryFilter &filter, const QList<ClientEntryId> &ids) const
{
    return d->query.entriesById(filter, ids);
}

Result<QStringList> EntryStore::categories(int limit) const
{
    auto categories = d->query.categories(limit, d->context->clock.now());
    if (const auto index = categories ? categories->indexOf(d->lastUsedCategory) : -1; index > 0)
        categories->move(index, 0);
    return categories;
}

Result<QList<Operation>> EntryStore::operations(const ClientEntryId &id) const
{
    return d->context->queue.operationsOf(id);
}

Result<QList<Attempt>> EntryStore::attempts(const OperationId &id) const
{
    return d->context->attempts.attemptsOf(id);
}

Result<EntryDetails> EntryStore::details(const ClientEntryId &id) const { return d->context->details(id); }

Result<QList<Revision>> EntryStore::revisions(const ClientEntryId &id) const
{
    return d->context->revisions.revisionsOf(id, std::numeric_limits<int>::max());
}

Result<QList<ClientEntryId>> EntryStore::idsInRange(const ClientEntryId &first, const ClientEntryId &last,
                                                    int limit) const
{
    return selectAll(
        *d->context->connection,
        QStringLiteral("SELECT local_id FROM entries WHERE account_id = ? AND local_id BETWEEN ? AND ? UNION "
                       "SELECT local_id FROM entry_history WHERE account_id = ? AND local_id BETWEEN ? AND ? "
                       "ORDER BY local_id LIMIT ?"),
        [](const Statement &row) -> Result<ClientEntryId> { return row.id<ClientEntryId>(0); }, account().id,
        first, last, account().id, first, last, limit);
}

Result<EntryCounts> EntryStore::entryCounts() const { return d->query.counts(); }

Result<bool> EntryStore::hasPulled() const
{
    return selectOne(
        *d->context->connection,
        QStringLiteral("SELECT change_cursor <> '' FROM accounts WHERE account_id = ?"),
        [](const Statement &row) -> Result<bool> { return row.flag(0); }, account().id);
}

Result<QList<FailureGroup>> EntryStore::failureGroups() const { return d->query.failureGroups(); }

Result<QueueSummary> EntryStore::queueSummary() const
{
    return daybook::queueSummary(*d->context->connection, account().id, d->context->clock.now());
}

Result<qint64> EntryStore::awaitingResponseCount() const
{
    return daybook::awaitingResponseCount(*d->context->connection, account().id);
}

Result<QueueMetrics> EntryStore::metrics() const
{
    return queueMetrics(*d->context->connection, account().id, d->context->clock.now());
}

} // namespace daybook
