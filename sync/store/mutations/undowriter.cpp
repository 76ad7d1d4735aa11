#include "sync/store/mutations/undowriter.h"

#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"

#include <algorithm>

namespace daybook {

namespace {

/// A deletion that the server may have by now.
bool isOnItsWay(const Intent &intent, const Unfinished &unfinished)
{
    const Operation &last = unfinished.operations.last();
    return last.state != OperationState::Quarantined && !neverLeft(last) && !isDecidable(intent, unfinished);
}

Intent backTo(const std::optional<EntryFields> &fields, const Entry &shown)
{
    return {fields, shown.fields, serverVersion(shown), true};
}

/// Where others changed the same since, it starts from before that, and no version fits: the server's refusal
/// leads to a conflict.
Intent contestedBackTo(const std::optional<EntryFields> &fields, const EntryChange &change,
                       const Entry &shown)
{
    const EntryFields base =
        fields ? mergeFields(*change.before, *change.after, shown.fields).fields : *change.after;
    return {fields, base, std::nullopt, true};
}

} // namespace

void TakenBack::operator+=(const TakenBack &other)
{
    made += other.made;
    renamed += other.renamed;
    isInConflict = isInConflict || other.isInConflict;
}

Result<void> TakenBack::outcome(qsizetype wanted) const
{
    if (made.isEmpty() && isInConflict)
        return Error{ErrorKind::Stale, QStringLiteral("the entry is in conflict; decide about that first"),
                     QStringLiteral("IN_CONFLICT")};
    if (made.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("the entry has changed since"),
                     QStringLiteral("CHANGED_SINCE")};
    if (made.size() < wanted)
        return Error{ErrorKind::Stale, QStringLiteral("some of the entries have changed since"),
                     QStringLiteral("SOME_CHANGED_SINCE")};
    return {};
}

Result<TakenBack> UndoWriter::takeBack(Transaction &transaction, const QList<EntryChange> &changes)
{
    TakenBack taken;
    for (const EntryChange &change : changes)
        if (const auto done = takeBack(transaction, change, taken); !done)
            return done.error();
    return taken;
}

Result<TakenBack> UndoWriter::undoDeletion(Transaction &transaction, const ClientEntryId &id)
{
    const auto entry = m_tables.entries.find(id);
    if (!entry)
        return entry.error();
    const auto operations = m_tables.queue.unfinished(id);
    if (!operations)
        return operations.error();
    if (!*entry || operations->isEmpty() || !isPendingDeletion(operations->last()))
        return stale(QStringLiteral("the entry has no pending deletion"));
    return takeBack(transaction, {EntryChange{id, (*entry)->fields, std::nullopt}});
}

Result<void> UndoWriter::takeBack(Transaction &transaction, const EntryChange &change, TakenBack &taken)
{
    const auto found = m_tables.entries.find(change.id);
    if (!found)
        return found.error();
    if (!change.after)
        return *found ? bringBack(transaction, change, **found, taken)
                      : makeAgain(transaction, change, taken);
    if (!*found || (*found)->deleted)
        return {};
    const Entry &shown = **found;
    // What others made of other fields since stays; what they made of the same ones is in conflict with it.
    const MergeOutcome rest = mergeFields(*change.after, change.before.value_or(*change.after), shown.fields);
    const std::optional<EntryFields> back = change.before ? std::optional(rest.fields) : std::nullopt;
    const bool isChangedSince = !rest.isClean() || (!back && shown.fields != change.after);
    const auto unfinished = m_writer.unfinished(change.id);
    if (!unfinished)
        return unfinished.error();
    const bool isOfServer = shown.server && unfinished->operations.isEmpty();
    if (back == shown.fields || (isChangedSince && !isOfServer))
        return {};
    const Intent intent = isChangedSince ? contestedBackTo(back, change, shown) : backTo(back, shown);
    if (unfinished->isContested() && !withdrawsLast(intent, shown.server, *unfinished))
        return yield(transaction, change, shown, *unfinished, taken);
    if (const auto written = m_writer.write(transaction, shown, intent, *unfinished); !written)
        return written;
    taken.made.append({change.id, shown.fields, back});
    return {};
}

/// Without a change that is in conflict the other side stays. Where more stands here than that change, or
/// nothing there, the person decides.
Result<void> UndoWriter::yield(Transaction &transaction, const EntryChange &change, const Entry &shown,
                               const Unfinished &unfinished, TakenBack &taken)
{
    taken.isInConflict = !isThere(shown.server) || unfinished.operations.size() > 1 ||
                         change.before != unfinished.head()->base;
    if (taken.isInConflict)
        return {};
    if (const auto replaced = m_tables.replaceOperations(transaction, change.id, nullptr); !replaced)
        return replaced;
    taken.made.append({change.id, change.after, change.before});
    return m_tables.settle(transaction, change.id, HistoryReason::Edited);
}

/// What is shown as deleted, since the server has not said yet that it is.
Result<void> UndoWriter::bringBack(Transaction &transaction, const EntryChange &deletion, const Entry &known,
                                   TakenBack &taken)
{
    const auto unfinished = m_writer.unfinished(deletion.id);
    if (!unfinished)
        return unfinished.error();
    if (!known.deleted || known.fields != *deletion.before || unfinished->operations.isEmpty())
        return {};
    const Intent intent = backTo(deletion.before, known);
    if (!withdrawsLast(intent, known.server, *unfinished)) {
        if (unfinished->isContested())
            return yield(transaction, deletion, known, *unfinished, taken);
        if (isOnItsWay(intent, *unfinished) && !unfinished->isRefused()) // which any change gives up
            if (const auto givenUp = m_writer.giveUp(transaction, unfinished->operations.last()); !givenUp)
                return givenUp;
    }
    if (const auto written = m_writer.write(transaction, known, intent, *unfinished); !written)
        return written;
    taken.made.append({deletion.id, std::nullopt, deletion.before});
    return {};
}

/// What is gone. Where the server had it, that keeps a tombstone: only who knows its version may bring the
/// entry back, else the id is spent.
Result<void> UndoWriter::makeAgain(Transaction &transaction, const EntryChange &deletion, TakenBack &taken)
{
    const auto operations = m_tables.queue.ofEntry(deletion.id);
    if (!operations)
        return operations.error();
    if (const auto tombstone = tombstoneOf(*operations)) {
        const Entry gone{deletion.id, *deletion.before, true, tombstone, {}};
        if (const auto inserted = m_tables.entries.insert(transaction, gone); !inserted)
            return inserted;
        taken.made.append({deletion.id, std::nullopt, deletion.before});
        return m_writer.write(transaction, gone, backTo(deletion.before, gone), {});
    }
    const auto isSpent = mayBeKnownThere(deletion.id);
    if (!isSpent)
        return isSpent.error();
    const ClientEntryId id = *isSpent ? ClientEntryId::random(m_tables.random) : deletion.id;
    if (const auto added = m_writer.add(transaction, id, *deletion.before); !added)
        return added;
    taken.made.append({id, std::nullopt, deletion.before});
    if (id != deletion.id)
        taken.renamed.append({deletion.id, id});
    return {};
}

Result<bool> UndoWriter::mayBeKnownThere(const ClientEntryId &id) const
{
    if (m_tables.account.isLocalOnly())
        return false;
    const auto operations = m_tables.queue.ofEntry(id);
    if (!operations)
        return operations.error();
    for (const Operation &operation : *operations) {
        const auto traces = m_tables.attempts.traces(operation.id);
        if (!traces)
            return traces.error();
        if (traces->answered || traces->mayHaveArrived)
            return true;
    }
    // Otherwise what the entry began with is forgotten by now.
    return operations->isEmpty() || operations->first().type != OperationType::CreateEntry;
}

} // namespace daybook
