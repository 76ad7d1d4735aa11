#pragma once

namespace daybook {

/// A named point between two side effects at which a test can simulate a crash.
///
/// Set `DAYBOOK_CRASH_AT=NAME`, or `NAME:N` for the Nth hit, to make the process exit there without flushing
/// or unwinding. This works only in the programs that link tests/support/testhooks.cpp.
enum class Failpoint {
    RecordInserted,       ///< save: the record is written, but its operation is not
    OperationInserted,    ///< save: the record and its operation are written, but not committed
    SaveCommitted,        ///< save: committed, but no signal is emitted yet
    OperationsSuperseded, ///< operations are superseded, but their replacement is not queued
    OperationsMoved,      ///< operation states are updated, but the record's sync status is not
    LeaseCommitted,       ///< push: the lease is committed, but the request is not sent
    ReplyReceived,        ///< push: the response arrived, but is not recorded
    AttemptClosed,        ///< push: the attempt result is written, but the operation state is not
    ReconcileHalfDone,    ///< push: only one of operation state and server state is written
    ReconcileCommitted,   ///< push: the result is committed, but no signal is emitted yet
    PullHalfDone,         ///< pull: part of a page is written, but not committed
    PullCommitted,        ///< pull: a page is committed, but no signal is emitted yet
    PurgeHalfDone,        ///< purge: some expired rows are deleted, but not committed
    AccountCreated,       ///< sign-up: the server created the account, but no session exists
    SessionStarted,       ///< sign-in: the server created a session, but its tokens are not stored
    SessionStored,        ///< sign-in: the tokens are stored, but the account is not current yet
    SignedOutLocally,     ///< sign-out: signed out locally, but the session is not revoked
    TokensRefreshed,      ///< refresh: the server issued new tokens, but they are not stored
    TokensStored,         ///< refresh: the new tokens are stored, but not used yet
    ServerClaimed,        ///< server: the idempotency key is claimed, but the record is not written
    ServerRecordWritten,  ///< server: the record is written, but the response is not stored
    ServerBeforeCommit,   ///< server: everything is written, but not committed
    ServerCommitted,      ///< server: committed, but the response is not sent
    ServerHalfPurged,     ///< server: old operations are purged, but the purge horizon is not written
};

/// The exit code of a process that a failpoint terminates.
constexpr int failpointExitCode = 42;

/// Does nothing in the product. In a test program, terminates the process if DAYBOOK_CRASH_AT selects \p
/// point.
void failpoint(Failpoint point);

/// Returns the name of \p point in DAYBOOK_CRASH_AT, such as `record-inserted`, or null if \p point is out of
/// range.
const char *failpointName(Failpoint point);

} // namespace daybook
