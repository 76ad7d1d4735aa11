#include "ui/details/availableactions.h"

#include <algorithm>

namespace daybook {

EntryChoices choicesFor(const EntryDetails &details, const SendingHold &hold)
{
    const auto head =
        std::find_if(details.operations.begin(), details.operations.end(),
                     [](const OperationDetails &each) { return isUnfinished(each.operation.state); });
    if (head == details.operations.end())
        return {};
    const OperationState state = head->operation.state;
    const bool isRefused = state == OperationState::PermanentFailed;
    const bool isContested = state == OperationState::Conflict;
    const bool isQuarantined = state == OperationState::Quarantined;
    const bool isParked = isContested || isQuarantined;
    const bool isDiscarded = head->operation.discardWanted && std::next(head) == details.operations.end();
    const auto last =
        std::find_if(details.operations.rbegin(), details.operations.rend(),
                     [](const OperationDetails &each) { return isUnfinished(each.operation.state); });
    return {isRefused || (!isParked && !hold.lasts),
            isRefused,
            isContested,
            isQuarantined || (!isContested && !isDiscarded),
            isContested || !details.entry.deleted,
            !isContested && isPendingDeletion(last->operation)};
}

} // namespace daybook
