#include "sync/testhooks/failpoint.h"

#ifdef DAYBOOK_CRASH_POINTS
#include <atomic>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>
#endif

namespace daybook {

const char *crashPointName(CrashPoint point)
{
    switch (point) {
    case CrashPoint::EntryInserted: return "entry-inserted";
    case CrashPoint::OperationInserted: return "operation-inserted";
    case CrashPoint::SaveCommitted: return "save-committed";
    case CrashPoint::OperationsReplaced: return "operations-replaced";
    case CrashPoint::OperationsMoved: return "operations-moved";
    case CrashPoint::LeaseCommitted: return "lease-committed";
    case CrashPoint::ReplyReceived: return "reply-received";
    case CrashPoint::AttemptClosed: return "attempt-closed";
    case CrashPoint::ReconcileHalfDone: return "reconcile-half-done";
    case CrashPoint::ReconcileCommitted: return "reconcile-committed";
    case CrashPoint::PullHalfDone: return "pull-half-done";
    case CrashPoint::PullCommitted: return "pull-committed";
    case CrashPoint::HalfForgotten: return "half-forgotten";
    case CrashPoint::AccountMade: return "account-made";
    case CrashPoint::SessionStarted: return "session-started";
    case CrashPoint::SessionKept: return "session-kept";
    case CrashPoint::AccountLeft: return "account-left";
    case CrashPoint::TokensRenewed: return "tokens-renewed";
    case CrashPoint::TokensStored: return "tokens-stored";
    case CrashPoint::ServerClaimed: return "server-claimed";
    case CrashPoint::ServerEntryWritten: return "server-entry-written";
    case CrashPoint::ServerBeforeCommit: return "server-before-commit";
    case CrashPoint::ServerCommitted: return "server-committed";
    case CrashPoint::ServerHalfPurged: return "server-half-purged";
    }
    return nullptr;
}

#ifdef DAYBOOK_CRASH_POINTS
namespace {

struct Target
{
    std::string name;
    int passage = 1;
};

Target readTarget()
{
    const char *text = std::getenv("DAYBOOK_CRASH_AT");
    if (text == nullptr)
        return {};
    const char *colon = std::strchr(text, ':');
    if (colon == nullptr)
        return {text, 1};
    return {std::string(text, colon), std::atoi(colon + 1)};
}

/// Only in builds that exist to be killed.
std::function<void(CrashPoint)> crashHandler;

} // namespace

void setCrashHandler(std::function<void(CrashPoint)> handler) { crashHandler = std::move(handler); }

void crashPoint(CrashPoint point)
{
    if (crashHandler)
        crashHandler(point);
    static const Target target = readTarget();
    static std::atomic<int> passages = 0;
    if (target.name == crashPointName(point) && ++passages == target.passage)
        std::_Exit(crashPointExitCode);
}
#endif

} // namespace daybook
