#include "sync/record/operation.h"

namespace daybook {

using namespace Qt::StringLiterals;

bool canTransition(OperationState from, OperationState to)
{
    using enum OperationState;
    switch (from) {
    case Pending:
        return to == Sending || to == Superseded || to == Discarded || to == Quarantined || to == Done;
    case Sending:
        return to == Sending || to == Done || to == RetryWaiting || to == Pending || to == PermanentFailed ||
               to == Conflict;
    case RetryWaiting:
        return to == Sending || to == Pending || to == Superseded || to == Discarded || to == Quarantined ||
               to == Done;
    case PermanentFailed: return to == Pending || to == Superseded || to == Discarded || to == Done;
    case Conflict: return to == Superseded || to == Discarded || to == Done;
    case Superseded:
    case Discarded: return to == Done;
    case Quarantined: return to == Pending || to == Discarded;
    case Done: return false;
    }
    return false;
}

QLatin1StringView name(OperationState state)
{
    using enum OperationState;
    switch (state) {
    case Pending: return "pending"_L1;
    case Sending: return "sending"_L1;
    case RetryWaiting: return "retry_waiting"_L1;
    case PermanentFailed: return "permanent_failed"_L1;
    case Conflict: return "conflict"_L1;
    case Quarantined: return "quarantined"_L1;
    case Done: return "done"_L1;
    case Superseded: return "superseded"_L1;
    case Discarded: return "discarded"_L1;
    }
    return {};
}

QLatin1StringView name(OperationType type)
{
    switch (type) {
    case OperationType::Create: return "CREATE_ENTRY"_L1;
    case OperationType::Update: return "UPDATE_ENTRY"_L1;
    case OperationType::Delete: return "DELETE_ENTRY"_L1;
    }
    return {};
}

} // namespace daybook
