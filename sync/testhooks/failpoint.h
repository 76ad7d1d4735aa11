#pragma once

#include <functional>

namespace daybook {

/// The named places between two effects at which a test can end the process (`_exit`, nothing is flushed or
/// undone): `DAYBOOK_CRASH_AT=NAME` or `NAME:N` for the N-th passage. Built in only with the CMake option
/// DAYBOOK_CRASH_POINTS; otherwise a call is nothing.
enum class Failpoint {
    EntryInserted,        ///< client, Save: the entry is written, its operation is not
    OperationInserted,    ///< client, Save: both are written, not committed
    SaveCommitted,        ///< client, Save: committed, nobody told
    OperationsSuperseded, ///< client: operations are superseded, what takes over from them is not queued
    OperationsMoved,      ///< client: operations are where they belong, what is shown does not follow yet
    LeaseCommitted,       ///< client: leased, nothing sent
    ReplyReceived,        ///< client: the reply is here, nothing of it is written
    AttemptClosed,        ///< client: the attempt has its end, its operation has not moved
    ReconcileHalfDone,    ///< client: either the operation or the server state written, not committed
    ReconcileCommitted,   ///< client: what came of the attempt is committed, nobody told
    PullHalfDone,         ///< client: some of a page of changes is written, not committed
    PullCommitted,        ///< client: a page of changes is committed, nobody told
    PurgeHalfDone,        ///< client: something of what is over and old is gone, not committed
    AccountCreated,       ///< client, sign-up: the server has the account, there is no session
    SessionStarted,       ///< client, sign-in: the server has a session, nobody keeps it
    SessionStored,        ///< client, sign-in: its tokens are kept, its account is not the current one
    SignedOutLocally,     ///< client, sign-out: nobody is signed in, the session lives
    TokensRefreshed,      ///< client: the server has given other tokens, the former ones are kept
    TokensStored,         ///< client: the new tokens are kept, not used
    ServerClaimed,        ///< server: idempotency record claimed, entry not written
    ServerEntryWritten,   ///< server: entry written, response not stored
    ServerBeforeCommit,   ///< server: all written, not committed
    ServerCommitted,      ///< server: committed, reply not sent
    ServerHalfPurged,     ///< server: old operations are gone, up to when they may be missing is not written
};

constexpr int failpointExitCode = 42;

#ifdef DAYBOOK_CRASH_POINTS
void failpoint(Failpoint point);
/// For whole systems in one process: \p handler is called at each point (in the thread that passes it) and
/// may throw what ends the simulated program. Set before any thread is started.
void setFailpointHandler(std::function<void(Failpoint)> handler);
#else
inline void failpoint(Failpoint) {}
#endif

/// The point's name as DAYBOOK_CRASH_AT takes it, such as `entry-inserted`; null behind the last one.
const char *failpointName(Failpoint point);

} // namespace daybook
