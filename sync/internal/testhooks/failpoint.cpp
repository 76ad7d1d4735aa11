#include "sync/internal/testhooks/failpoint.h"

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

} // namespace daybook
