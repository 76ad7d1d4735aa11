#include "sync/store/mutations/mutationwriter.h"

#include "sync/queue/payload.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"
#include "sync/testhooks/failpoint.h"

#include <algorithm>
#include <iterator>
#include <span>

namespace daybook {

std::optional<qint64> serverVersion(const Entry &entry)
{
    return entry.server ? std::optional(entry.server->version) : std::nullopt;
}

namespace {

/// Of the \p fields, those that are shown as the server has them, so that it was not a waiting change from
/// here that wrote them.
QList<EntryField> othersAmong(const QList<EntryField> &fields, const Entry &shown)
{
    if (!isThere(shown.server))
        return {};
    const QList<EntryField> ours = differences(shown.fields, shown.server->fields);
    QList<EntryField> others;
    std::copy_if(fields.begin(), fields.end(), std::back_inserter(others),
                 [&](EntryField field) { return !ours.contains(field); });
    return others;
}

} // namespace

// --- Intents ---------------------------------------------------------------------------------------------

Result<void> IntentWriter::add(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields,
                               bool mayExistOnServer)
{
    const bool localOnly = m_tables.account.isLocalOnly();
    Operation operation = makeOperation(OperationType::CreateEntry, id, &fields, std::nullopt, std::nullopt,
                                        m_tables.random, m_tables.clock.now());
    operation.mayExistOnServer = mayExistOnServer;
    const auto unfinished = localOnly ? std::span<const Operation>() : std::span(&operation, 1);
    const Entry entry{id, fields, false, {}, deriveSyncStatus(unfinished, localOnly)};
    if (const auto inserted = m_tables.entries.insert(transaction, entry); !inserted || localOnly)
        return inserted;
    crashPoint(CrashPoint::EntryInserted);
    const auto appended = m_tables.queue.append(transaction, operation);
    crashPoint(CrashPoint::OperationInserted);
    return appended;
}

Result<IntentWriter::Undoable> IntentWriter::edit(Transaction &transaction, const EntryEdit &edit)
{
    const auto before = shownEntry(edit.id);
    if (!before)
        return before.error();
    const auto queued = unfinished(edit.id);
    if (!queued)
        return queued.error();
    // What the editor showed may have changed since: what was not touched in it stays as it is by now.
    const MergeOutcome merged = mergeFields(edit.base, edit.fields, before->fields);
    // Saving what is shown anyway says something only where that was refused: it is sent again. It decides no
    // conflict, since an editor does not show the server's side.
    const bool isShown = merged.fields == before->fields;
    const bool sendsAgain = isShown && queued->isRefused() && edit.baseVersion == serverVersion(*before);
    if ((isShown || edit.fields == edit.base) && !sendsAgain)
        return Undoable();
    // Where both changed a field, it starts from what the editor showed, all else from what is there.
    const EntryFields base =
        merged.isClean() ? before->fields : mergeFields(edit.fields, edit.base, before->fields).fields;
    Intent intent{merged.fields, base, edit.baseVersion};
    intent.unseen = othersAmong(merged.conflicts, *before);
    if (const auto written = write(transaction, *before, intent, *queued); !written)
        return written.error();
    return isShown || queued->isContested() ? Undoable()
                                            : EntryChange{edit.id, before->fields, merged.fields};
}

Result<IntentWriter::Undoable> IntentWriter::remove(Transaction &transaction, const ClientEntryId &id)
{
    const auto before = shownEntry(id);
    if (!before)
        return before.error();
    const auto queued = unfinished(id);
    if (!queued)
        return queued.error();
    const Intent intent{std::nullopt, before->fields, serverVersion(*before)};
    if (const auto written = write(transaction, *before, intent, *queued); !written)
        return written.error();
    return queued->isContested() ? Undoable() : EntryChange{id, before->fields, std::nullopt};
}

Result<void> IntentWriter::decide(Transaction &transaction, const ConflictDecision &decision,
                                  const ClientEntryId &apart)
{
    const auto found = m_tables.entries.find(decision.id);
    if (!found)
        return found.error();
    const auto queued = unfinished(decision.id);
    if (!queued)
        return queued.error();
    if (!*found || !queued->isContested())
        return stale(QStringLiteral("the entry is not in conflict any more"));
    const Entry &before = **found;
    if (serverVersion(before) != decision.version)
        return stale(QStringLiteral("the entry has changed on the server since it was shown"));
    const EntryFields seen = isThere(before.server) ? before.server->fields : before.fields;
    if (decision.apart)
        if (const auto added = add(transaction, apart, *decision.apart); !added)
            return added;
    return write(transaction, before, {decision.fields, seen, decision.version, false, true}, *queued);
}

// --- Writing ---------------------------------------------------------------------------------------------

Result<Entry> IntentWriter::shownEntry(const ClientEntryId &id) const
{
    const auto found = m_tables.entries.find(id);
    if (!found)
        return found.error();
    if (!*found || (*found)->deleted)
        return Error{ErrorKind::NotFound, QStringLiteral("there is no such entry any more")};
    return **found;
}

Result<void> IntentWriter::write(Transaction &transaction, const Entry &before, const Intent &intent,
                                 const Unfinished &unfinished)
{
    if (const auto kept = keepPast(transaction, before, intent, unfinished); !kept)
        return kept;
    const bool localOnly = m_tables.account.isLocalOnly();
    if (localOnly && intent.deletes())
        return m_tables.entries.remove(transaction, before.id);
    const EntryFields &shown = intent.fields ? *intent.fields : before.fields;
    if (const auto done = m_tables.entries.show(transaction, before.id, shown, intent.deletes());
        !done || localOnly)
        return done;
    crashPoint(CrashPoint::EntryInserted);
    if (const auto queued = queue(transaction, before, intent, unfinished); !queued)
        return queued;
    crashPoint(CrashPoint::OperationInserted);
    return m_tables.settle(transaction, before.id, HistoryReason::Edited);
}

/// What goes out of sight, and the other side of a conflict that is decided, so that a hasty decision loses
/// nothing.
Result<void> IntentWriter::keepPast(Transaction &transaction, const Entry &before, const Intent &intent,
                                    const Unfinished &unfinished)
{
    const Instant now = m_tables.clock.now();
    const bool decides = decidesConflict(intent, unfinished);
    if (decides && isThere(before.server) && before.server->fields != intent.fields) {
        const Entry theirs{before.id, before.server->fields, false, before.server, {}};
        if (const auto kept = m_tables.history.keep(transaction, theirs, HistoryReason::Decided, now); !kept)
            return kept;
    }
    if (before.deleted || intent.fields == before.fields)
        return {};
    const HistoryReason reason = intent.deletes() ? HistoryReason::Deleted
                                 : decides        ? HistoryReason::Decided
                                                  : HistoryReason::Edited;
    return m_tables.history.keep(transaction, before, reason, now);
}

Result<void> IntentWriter::queue(Transaction &transaction, const Entry &before, const Intent &intent,
                                 const Unfinished &unfinished)
{
    const IntentPlan plan = planIntent(intent, before.server, unfinished);
    const Instant now = m_tables.clock.now();
    std::optional<Operation> operation;
    if (plan.sends)
        operation = makeOperation(*plan.sends, before.id, intent.fields ? &*intent.fields : nullptr,
                                  plan.baseVersion, plan.base, m_tables.random, now);
    if (operation && operation->type == OperationType::CreateEntry && unfinished.head() != nullptr)
        operation->mayExistOnServer = unfinished.head()->mayExistOnServer;
    if (plan.replaces == IntentPlan::Replaces::AllOperations)
        return m_tables.replaceOperations(transaction, before.id, operation ? &*operation : nullptr);
    if (operation && unfinished.isRefused())
        if (const auto givenUp = giveUp(transaction, *unfinished.head()); !givenUp)
            return givenUp;
    if (plan.replaces == IntentPlan::Replaces::LastOperation) {
        const OperationId heir = operation ? operation->id : OperationId();
        const auto superseded =
            m_tables.queue.supersedeUnsent(transaction, unfinished.operations.last().id, heir, now);
        if (!superseded)
            return superseded.error();
        if (!*superseded)
            return stale(QStringLiteral("the operation has left meanwhile"));
        crashPoint(CrashPoint::OperationsReplaced);
    }
    return operation ? m_tables.queue.append(transaction, *operation) : Result<void>();
}

Result<void> IntentWriter::sendAgain(Transaction &transaction, const Operation &held)
{
    Operation again = ended(held, OperationState::Pending);
    if (held.state == OperationState::PermanentFailed) { // what a wait left open still is
        again.lastErrorCode.clear();
        again.lastErrorDetail.clear();
    }
    const auto moved = m_tables.queue.transition(transaction, held, again);
    if (!moved)
        return moved.error();
    return *moved ? Result<void>()
                  : stale(QStringLiteral("nothing about the entry is refused or waits any more"));
}

Result<void> IntentWriter::giveUp(Transaction &transaction, const Operation &head)
{
    if (const auto wished = m_tables.queue.wantDiscard(transaction, head.id); !wished)
        return wished;
    if (head.state != OperationState::PermanentFailed && head.state != OperationState::RetryWaiting)
        return {};
    Operation asked = head;
    asked.discardWanted = true;
    return sendAgain(transaction, asked);
}

/// Those behind the first one wait for it, so that no other can have left.
Result<Unfinished> IntentWriter::unfinished(const ClientEntryId &id) const
{
    auto operations = m_tables.queue.unfinished(id);
    if (!operations)
        return operations.error();
    Unfinished found{*std::move(operations), false};
    if (found.head() == nullptr || found.head()->attemptCount == 0 || found.isContested())
        return found;
    const auto traces = m_tables.attempts.traces(found.head()->id);
    if (!traces)
        return traces.error();
    found.mayHaveArrived = traces->mayHaveArrived;
    return found;
}

} // namespace daybook
