#include "sync/testhooks/failpoint.h"

#ifdef DAYBOOK_CRASH_POINTS
#include <atomic>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>
#endif

namespace daybook {

const char *failpointName(Failpoint point)
{
    switch (point) {
    case Failpoint::RecordInserted: return "record-inserted";
    case Failpoint::OperationInserted: return "operation-inserted";
    case Failpoint::SaveCommitted: return "save-committed";
    case Failpoint::OperationsSuperseded: return "operations-superseded";
    case Failpoint::OperationsMoved: return "operations-moved";
    case Failpoint::LeaseCommitted: return "lease-committed";
    case Failpoint::ReplyReceived: return "reply-received";
    case Failpoint::AttemptClosed: return "attempt-closed";
    case Failpoint::ReconcileHalfDone: return "reconcile-half-done";
    case Failpoint::ReconcileCommitted: return "reconcile-committed";
    case Failpoint::PullHalfDone: return "pull-half-done";
    case Failpoint::PullCommitted: return "pull-committed";
    case Failpoint::PurgeHalfDone: return "purge-half-done";
    case Failpoint::AccountCreated: return "account-created";
    case Failpoint::SessionStarted: return "session-started";
    case Failpoint::SessionStored: return "session-stored";
    case Failpoint::SignedOutLocally: return "signed-out-locally";
    case Failpoint::TokensRefreshed: return "tokens-refreshed";
    case Failpoint::TokensStored: return "tokens-stored";
    case Failpoint::ServerClaimed: return "server-claimed";
    case Failpoint::ServerRecordWritten: return "server-record-written";
    case Failpoint::ServerBeforeCommit: return "server-before-commit";
    case Failpoint::ServerCommitted: return "server-committed";
    case Failpoint::ServerHalfPurged: return "server-half-purged";
    }
    return nullptr;
}

#ifdef DAYBOOK_CRASH_POINTS
namespace {

struct FailpointTrigger
{
    std::string name;
    int hitNumber = 1;
};

FailpointTrigger failpointTriggerFromEnvironment()
{
    const char *text = std::getenv("DAYBOOK_CRASH_AT");
    if (text == nullptr)
        return {};
    const char *colon = std::strchr(text, ':');
    if (colon == nullptr)
        return {text, 1};
    return {std::string(text, colon), std::atoi(colon + 1)};
}

/// Global state is acceptable here because only test builds contain it.
std::function<void(Failpoint)> failpointHandler;

} // namespace

void setFailpointHandler(std::function<void(Failpoint)> handler) { failpointHandler = std::move(handler); }

void failpoint(Failpoint point)
{
    if (failpointHandler)
        failpointHandler(point);
    static const FailpointTrigger trigger = failpointTriggerFromEnvironment();
    static std::atomic<int> hitCount = 0;
    if (trigger.name == failpointName(point) && ++hitCount == trigger.hitNumber)
        std::_Exit(failpointExitCode);
}
#endif

} // namespace daybook
