#pragma once

#include "sync/internal/testhooks/failpoint.h"

#include <vector>

namespace daybook {

/// The process that the simulation crashes at a failpoint.
///
/// The simulation does not reach the failpoints for signing in and out or for the server's retention job. The
/// crash tests cover them.
enum class FailpointTarget { Client, Server, None };

constexpr FailpointTarget failpointTarget(Failpoint point)
{
    switch (point) {
    case Failpoint::RecordInserted:
    case Failpoint::OperationInserted:
    case Failpoint::SaveCommitted:
    case Failpoint::OperationsSuperseded:
    case Failpoint::OperationsMoved:
    case Failpoint::LeaseCommitted:
    case Failpoint::ReplyReceived:
    case Failpoint::AttemptClosed:
    case Failpoint::ReconcileHalfDone:
    case Failpoint::ReconcileCommitted:
    case Failpoint::PullHalfDone:
    case Failpoint::PullCommitted:
    case Failpoint::PurgeHalfDone:
    case Failpoint::TokensRefreshed:
    case Failpoint::TokensStored: return FailpointTarget::Client;
    case Failpoint::ServerClaimed:
    case Failpoint::ServerRecordWritten:
    case Failpoint::ServerBeforeCommit:
    case Failpoint::ServerCommitted: return FailpointTarget::Server;
    case Failpoint::AccountCreated:
    case Failpoint::SessionStarted:
    case Failpoint::SessionStored:
    case Failpoint::SignedOutLocally:
    case Failpoint::ServerHalfPurged: break;
    }
    return FailpointTarget::None;
}

inline std::vector<Failpoint> failpointsFor(FailpointTarget target)
{
    std::vector<Failpoint> points;
    for (int i = 0; failpointName(static_cast<Failpoint>(i)) != nullptr; ++i) {
        if (const auto point = static_cast<Failpoint>(i); failpointTarget(point) == target)
            points.push_back(point);
    }
    return points;
}

} // namespace daybook
