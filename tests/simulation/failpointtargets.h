#pragma once

#include "sync/testhooks/failpoint.h"

#include <vector>

namespace daybook {

/// Who can end at a crash point of the simulation. Signing in is the app's, and the server purges in a thread
/// of its own: tst_crashrecovery looks after those.
enum class Crashing { Program, Server, Nobody };

constexpr Crashing crashingAt(CrashPoint point)
{
    switch (point) {
    case CrashPoint::EntryInserted:
    case CrashPoint::OperationInserted:
    case CrashPoint::SaveCommitted:
    case CrashPoint::OperationsReplaced:
    case CrashPoint::OperationsMoved:
    case CrashPoint::LeaseCommitted:
    case CrashPoint::ReplyReceived:
    case CrashPoint::AttemptClosed:
    case CrashPoint::ReconcileHalfDone:
    case CrashPoint::ReconcileCommitted:
    case CrashPoint::PullHalfDone:
    case CrashPoint::PullCommitted:
    case CrashPoint::HalfForgotten:
    case CrashPoint::TokensRenewed:
    case CrashPoint::TokensStored: return Crashing::Program;
    case CrashPoint::ServerClaimed:
    case CrashPoint::ServerEntryWritten:
    case CrashPoint::ServerBeforeCommit:
    case CrashPoint::ServerCommitted: return Crashing::Server;
    case CrashPoint::AccountMade:
    case CrashPoint::SessionStarted:
    case CrashPoint::SessionKept:
    case CrashPoint::AccountLeft:
    case CrashPoint::ServerHalfPurged: break;
    }
    return Crashing::Nobody;
}

inline std::vector<CrashPoint> crashPointsOf(Crashing who)
{
    std::vector<CrashPoint> points;
    for (int i = 0; crashPointName(static_cast<CrashPoint>(i)) != nullptr; ++i) {
        if (const auto point = static_cast<CrashPoint>(i); crashingAt(point) == who)
            points.push_back(point);
    }
    return points;
}

} // namespace daybook
