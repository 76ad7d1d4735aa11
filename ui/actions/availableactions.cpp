#include "ui/actions/availableactions.h"

#include <DaybookSync/SyncBadge>

#include <algorithm>

namespace daybook {

AvailableActions availableActionsFor(const RecordDetails &details, const SyncBlocker &blocker)
{
    const auto head = std::find_if(
        details.operations.begin(), details.operations.end(),
        [](const OperationDetails &candidate) { return isUnfinished(candidate.operation.state); });
    if (head == details.operations.end())
        return {};
    const OperationState state = head->operation.state;
    const bool isRejected = state == OperationState::PermanentFailed;
    const bool hasConflict = state == OperationState::Conflict;
    const bool isQuarantined = state == OperationState::Quarantined;
    const bool isBlocked = hasConflict || isQuarantined;
    const bool isCancelRequested =
        head->operation.cancelRequested && std::next(head) == details.operations.end();
    const auto last = std::find_if(
        details.operations.rbegin(), details.operations.rend(),
        [](const OperationDetails &candidate) { return isUnfinished(candidate.operation.state); });
    const bool isLostDeletion = isRejected && head->operation.lastErrorCode == clientcode::lostByServer;
    return {isRejected || (!isBlocked && !blocker.needsUserAction),
            isRejected && !isLostDeletion,
            hasConflict,
            isQuarantined || (!hasConflict && !isCancelRequested),
            hasConflict || !details.record.deleted,
            !hasConflict && !isLostDeletion && isPendingDeletion(last->operation),
            isLostDeletion};
}

} // namespace daybook
