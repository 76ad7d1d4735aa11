#pragma once

#include "sync/client/network/transport.h"
#include "sync/protocol/problem.h"
#include "sync/record/operation.h"
#include "sync/store/syncstore.h"

#include <optional>

namespace daybook {

/// What the end of an exchange means for the operation, the account and the pass.
struct ClassifiedResponse
{
    enum class Kind {
        Acknowledged,     ///< the server has it; `server` is what it has
        AlreadyDeleted,   ///< a delete of what is gone already; `server` is the tombstone
        ReceiptRequired,  ///< executed long ago, the answer is gone: the receipt tells what it was
        Conflict,         ///< the server's state is another; `server` is empty where it has no such entry
        Rejected,         ///< for good: the person must change something
        DependencyFailed, ///< an operation before it failed: again when its turn comes
        BatchRejected,    ///< what was said is about the batch it came in: again, in a smaller one
        InProgress,       ///< the first copy still runs: this operation waits for `retryAfter`
        Throttled,        ///< the whole account waits for `retryAfter`, else for its backoff
        ServerError,      ///< this operation waits for its backoff
        SessionExpired,   ///< refresh the session, then again
        AccountMismatch,  ///< the session is another account's: the account pauses
        NotReachable,     ///< nothing was sent: the pass ends, a probe follows
        Unknown,          ///< sent, no complete answer: this operation waits for its backoff
        Unexpected,       ///< not an answer of this server: as Unknown, and the pass ends
        Aborted,          ///< ended by this program: unknown, nobody's fault
    };

    Kind kind = Kind::Unknown;
    AttemptOutcome outcome;                 ///< for the attempt's row
    std::optional<ServerState> serverState; ///< Confirmed, AlreadyDeleted, Conflict
    std::optional<Milliseconds> retryAfter; ///< more than zero, at most 24 h; no jitter in it yet
};

/// The table "What a result means" for the reply to an operation on an entry. Only an answer of this server
/// is believed, success or refusal. Of an operation that was given up the reply is its receipt.
ClassifiedResponse classifyResponse(const Operation &operation, const TransportReply &reply, Instant now);

/// The same for the reply to receiptRequest(): Confirmed with what the operation made of its entry, whatever
/// others made of it since; Refused where the server never did it; or the reason why that is not known yet.
ClassifiedResponse classifyReceipt(const Operation &operation, const TransportReply &reply, Instant now);

/// What a reply that is not the expected success means for any request. A 2xx is Unexpected here.
ClassifiedResponse classifyFailure(const TransportReply &reply, Instant now);

/// The reply bears the Daybook-Protocol header, so its body is worth reading.
bool hasProtocolHeader(const TransportReply &reply);

} // namespace daybook
