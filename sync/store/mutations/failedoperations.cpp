#include "sync/store/mutations/failedoperations.h"

#include "sync/queue/payload.h"
#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/changeapplier.h"
#include "sync/testhooks/mutant.h"

namespace daybook {

namespace {

/// Whether all that is left is the question what became of a change that was given up.
bool isAskedFor(const Unfinished &unfinished)
{
    return unfinished.operations.size() == 1 && unfinished.head()->discardWanted;
}

/// What is shown, with what only others changed where it is in conflict. What a restored server has is older
/// than what the conflict started from, and no change.
EntryFields sentAsNew(const Entry &shown, const Unfinished &unfinished)
{
    const Operation &head = *unfinished.head();
    const bool isNews = isThere(shown.server) && shown.server->version > head.baseVersion;
    if (!isNews || !unfinished.isContested() || !head.base)
        return shown.fields;
    return mergeFields(*head.base, shown.fields, shown.server->fields).fields;
}

bool isRefusedOrWaits(const Operation &head)
{
    return head.state == OperationState::PermanentFailed || head.state == OperationState::RetryWaiting;
}

/// What a change started from, where a restored server does not have that any more: without the change only
/// this computer has it. Empty otherwise, and where the server's side is there to be taken.
std::optional<Entry> lostBeneath(const Operation &head, const Entry &entry)
{
    const bool isLost = !entry.server || entry.server->version < head.baseVersion;
    const bool isThereAgain = isThere(entry.server) && entry.server->fields == head.base;
    if (!isLost || isThereAgain || !head.base || head.state == OperationState::Conflict)
        return {};
    return Entry{entry.id, *head.base, false, entry.server, {}};
}

Result<void> checkDiscardable(const Unfinished &unfinished)
{
    if (unfinished.head() == nullptr || (isAskedFor(unfinished) && !unfinished.isQuarantined()))
        return stale(QStringLiteral("the entry has no change that could be discarded any more"));
    return {};
}

} // namespace

Result<void> HeldChanges::retry(Transaction &transaction, const ClientEntryId &id)
{
    const auto head = m_tables.queue.head(id);
    if (!head)
        return head.error();
    if (!*head || !isRefusedOrWaits(**head))
        return stale(QStringLiteral("nothing about the entry is refused or waits any more"));
    if (const auto sent = m_writer.sendAgain(transaction, **head); !sent)
        return sent;
    return m_tables.settle(transaction, id, HistoryReason::Edited);
}

Result<bool> HeldChanges::retryRefused(Transaction &transaction, const ClientEntryId &id,
                                       const QString &errorCode)
{
    const auto head = m_tables.queue.head(id);
    if (!head)
        return head.error();
    if (!*head || !isRefusedOrWaits(**head) || (*head)->lastErrorCode != errorCode)
        return false;
    const auto again = retry(transaction, id);
    return again ? Result<bool>(true) : Result<bool>(again.error());
}

Result<void> HeldChanges::discard(Transaction &transaction, const ClientEntryId &id)
{
    const auto queued = m_writer.unfinished(id);
    if (!queued)
        return queued.error();
    if (const auto checked = checkDiscardable(*queued); !checked)
        return checked;
    const auto entry = m_tables.entries.find(id);
    if (!entry)
        return entry.error();
    if (!*entry)
        return damagedRow(QStringLiteral("an operation without its entry"));
    const Operation &head = *queued->head();
    // A quarantined operation cannot be leased for withdrawal. If the server executed it, the pull shows
    // that.
    if (queued->mayHaveArrived && !queued->isQuarantined() && !isMutant(Mutant::DiscardWithoutReceipt))
        return discardUnproved(transaction, head, **entry);
    if (const auto discarded =
            m_tables.queue.closeAll(transaction, id, OperationState::Discarded, {}, m_tables.clock.now());
        !discarded)
        return discarded;
    const auto lost = lostBeneath(head, **entry);
    if (!lost)
        return m_tables.settle(transaction, id, HistoryReason::Discarded);
    const auto shown = m_tables.show(transaction, **entry, lost->fields, HistoryReason::Discarded);
    return shown ? PullWriter(m_tables).offerAgain(transaction, *lost) : shown;
}

Result<bool> HeldChanges::mayHaveArrived(const ClientEntryId &id) const
{
    const auto queued = m_writer.unfinished(id);
    return queued ? Result<bool>(queued->mayHaveArrived) : Result<bool>(queued.error());
}

/// What is known of the server is shown at once. If it turns out to have the operation, that is taken back.
Result<void> HeldChanges::discardUnproved(Transaction &transaction, const Operation &head, const Entry &entry)
{
    const auto lost = lostBeneath(head, entry);
    const auto shown = lost ? m_tables.show(transaction, entry, lost->fields, HistoryReason::Discarded)
                            : m_tables.showWithout(transaction, head, entry, HistoryReason::Discarded);
    if (!shown)
        return shown;
    if (const auto discarded = m_tables.queue.discardUnsent(transaction, head.entryId, m_tables.clock.now());
        !discarded)
        return discarded;
    if (const auto givenUp = m_writer.giveUp(transaction, head); !givenUp)
        return givenUp;
    if (lost) // it goes out again behind what was given up
        if (const auto queued = m_tables.queue.append(
                transaction, makeOperation(*lost, m_tables.random, m_tables.clock.now()));
            !queued)
            return queued;
    return m_tables.settle(transaction, head.entryId, HistoryReason::Discarded);
}

Result<void> HeldChanges::sendAsNew(Transaction &transaction, const ClientEntryId &id)
{
    const auto queued = m_writer.unfinished(id);
    if (!queued)
        return queued.error();
    if (!queued->isRefused() && !queued->isContested())
        return stale(QStringLiteral("nothing about the entry is refused or in conflict any more"));
    const auto found = m_tables.entries.find(id);
    if (!found)
        return found.error();
    if (!*found)
        return damagedRow(QStringLiteral("an operation without its entry"));
    const Entry &shown = **found;
    Intent intent{shown.deleted ? std::nullopt : std::optional(sentAsNew(shown, *queued)), shown.fields,
                  serverVersion(shown), false, queued->isContested()};
    // If the server already has an imported entry, edits queued behind its create need a merge base.
    if (!shown.deleted && queued->head()->type == OperationType::CreateEntry)
        if (const auto created = payloadFields(*queued->head()))
            intent.base = *created;
    return m_writer.write(transaction, shown, intent, *queued);
}

Result<void> HeldChanges::replaceGivenUp(Transaction &transaction, const ClientEntryId &id)
{
    const auto queued = m_writer.unfinished(id);
    if (!queued)
        return queued.error();
    return queued->operations.size() > 1 ? sendAsNew(transaction, id) : discard(transaction, id);
}

Result<void> HeldChanges::withdrawOutdated(Transaction &transaction, const ClientEntryId &id)
{
    const auto queued = m_tables.queue.unfinished(id);
    if (!queued)
        return queued.error();
    if (queued->size() < 2 || queued->first().discardWanted)
        return {};
    const auto marked = m_writer.giveUp(transaction, queued->first());
    return marked ? m_tables.settle(transaction, id, HistoryReason::Edited) : marked;
}

Result<void> HeldChanges::unblockDeletion(Transaction &transaction, const ClientEntryId &id)
{
    const auto queued = m_writer.unfinished(id);
    if (!queued)
        return queued.error();
    if (queued->operations.size() < 2 || queued->operations.last().type != OperationType::DeleteEntry)
        return {};
    if (queued->isRefused())
        return sendAsNew(transaction, id);
    // The deletion targets the server's entry, so only the user may discard it.
    if (queued->head()->mayExistOnServer)
        return {};
    const bool isFailedCreate = queued->head()->type == OperationType::CreateEntry &&
                                (queued->isContested() || queued->isQuarantined());
    // If the create may have been executed, discarding the deletion would bring the entry back.
    return isFailedCreate && !queued->mayHaveArrived ? discard(transaction, id) : Result<void>();
}

Result<void> HeldChanges::recheckBlocked()
{
    const auto quarantined = m_tables.queue.quarantined();
    if (!quarantined)
        return quarantined.error();
    const auto blockers = m_tables.queue.deletionBlockers();
    if (!blockers)
        return blockers.error();
    QList<ClientEntryId> ids;
    for (const Operation &operation : *blockers)
        ids.append(operation.entryId);
    for (const Operation &operation : *quarantined)
        if (isReadable(operation))
            ids.append(operation.entryId);
    const auto recheckBatch = [this](Transaction &transaction,
                                     const QList<ClientEntryId> &batch) -> Result<bool> {
        for (const ClientEntryId &id : batch)
            if (const auto done = recheck(transaction, id); !done)
                return done.error();
        return true;
    };
    return inPieces(*m_tables.connection, ids, recheckBatch, [](const QList<ClientEntryId> &, bool) {});
}

Result<void> HeldChanges::recheck(Transaction &transaction, const ClientEntryId &id)
{
    // Read again under the write lock, because another process may be starting at the same time.
    const auto head = m_tables.queue.head(id);
    if (!head)
        return head.error();
    if (!*head || (*head)->state != OperationState::Quarantined || !isReadable(**head))
        return unblockDeletion(transaction, id);
    const auto requeued = m_writer.sendAgain(transaction, **head);
    return requeued ? m_tables.settle(transaction, id, HistoryReason::Edited) : requeued;
}

} // namespace daybook
