#include "sync/record/attempt.h"

namespace daybook {

using namespace Qt::StringLiterals;

QLatin1StringView name(AttemptTrigger trigger)
{
    switch (trigger) {
    case AttemptTrigger::NewOperation: return "new_operation"_L1;
    case AttemptTrigger::Scheduled: return "scheduled"_L1;
    case AttemptTrigger::Manual: return "manual"_L1;
    case AttemptTrigger::SignIn: return "sign_in"_L1;
    case AttemptTrigger::Reconnected: return "reconnected"_L1;
    case AttemptTrigger::LeaseRecovered: return "lease_recovered"_L1;
    case AttemptTrigger::Start: return "start"_L1;
    case AttemptTrigger::ExternalChange: return "nudge"_L1;
    }
    return {};
}

QLatin1StringView name(AttemptResult result)
{
    switch (result) {
    case AttemptResult::Acknowledged: return "confirmed"_L1;
    case AttemptResult::NotReachable: return "not_reachable"_L1;
    case AttemptResult::Unknown: return "unknown"_L1;
    case AttemptResult::Unexpected: return "unexpected"_L1;
    case AttemptResult::Deferred: return "not_now"_L1;
    case AttemptResult::ServerError: return "server_error"_L1;
    case AttemptResult::AuthenticationFailed: return "session_refused"_L1;
    case AttemptResult::Rejected: return "refused"_L1;
    case AttemptResult::Conflict: return "conflict"_L1;
    case AttemptResult::Aborted: return "aborted"_L1;
    case AttemptResult::LeaseExpired: return "lease_expired"_L1;
    case AttemptResult::NotExecuted: return "absent"_L1;
    }
    return {};
}

} // namespace daybook
