#include "sync/record/syncstate.h"

#include "sync/record/operation.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

SyncState syncStateFor(const Operation &operation)
{
    switch (operation.state) {
    case OperationState::Pending:
        return isAwaitingResponse(operation) ? SyncState::AwaitingReply : SyncState::Pending;
    case OperationState::Sending: return SyncState::Sending;
    case OperationState::RetryWaiting:
        return isAwaitingResponse(operation) ? SyncState::AwaitingReply : SyncState::RetryWaiting;
    case OperationState::PermanentFailed:
    case OperationState::Quarantined: return SyncState::NeedsAttention;
    case OperationState::Conflict: return SyncState::Conflict;
    case OperationState::Done:
    case OperationState::Superseded:
    case OperationState::Discarded: break;
    }
    return SyncState::Synced;
}

} // namespace

bool isAwaitingResponse(const Operation &operation)
{
    return operation.cancelRequested || operation.lastErrorCode == clientcode::noReply ||
           operation.lastErrorCode == clientcode::unexpectedReply ||
           operation.lastErrorCode == clientcode::aborted;
}

SyncStatus deriveSyncStatus(std::span<const Operation> unfinished, bool localOnly)
{
    if (unfinished.empty())
        return {localOnly ? SyncState::LocalOnly : SyncState::Synced, {}, {}};
    const Operation &head = unfinished.front();
    const QString code = head.cancelRequested ? QString(clientcode::cancelRequested) : head.lastErrorCode;
    SyncStatus status{localOnly ? SyncState::LocalOnly : syncStateFor(head), code, {}};
    if (head.state == OperationState::RetryWaiting && head.backoffStartedAt)
        status.nextAttemptAt = *head.backoffStartedAt + head.backoffDuration;
    return status;
}

QLatin1StringView name(SyncState state)
{
    switch (state) {
    case SyncState::Synced: return "synced"_L1;
    case SyncState::Pending: return "waiting"_L1;
    case SyncState::Sending: return "sending"_L1;
    case SyncState::AwaitingReply: return "awaiting_confirmation"_L1;
    case SyncState::RetryWaiting: return "retry_waiting"_L1;
    case SyncState::NeedsAttention: return "needs_attention"_L1;
    case SyncState::Conflict: return "conflict"_L1;
    case SyncState::LocalOnly: return "local_only"_L1;
    }
    return {};
}

} // namespace daybook
