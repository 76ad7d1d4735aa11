#pragma once

#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/problem.h"
#include "sync/network/transport.h"
#include "sync/storage/queue/lease.h"

#include <optional>

namespace daybook {

/// The meaning of a response for the operation and for the account.
struct ClassifiedResponse
{
    enum class Kind {
        Acknowledged,     ///< the server applied the operation
        AlreadyDeleted,   ///< a deletion found the record already deleted; serverState is the tombstone
        ReceiptRequired,  ///< executed earlier, but the stored response has expired
        Conflict,         ///< the server state differs; serverState is empty if the record is missing
        Rejected,         ///< rejected permanently; the user must act
        DependencyFailed, ///< not executed because an earlier operation failed; retry without backoff
        HistoryDiverged,  ///< not executed because the server was rolled back; retry after the repair
        BatchRejected,    ///< the response applies to the whole batch; retry in a smaller batch or singly
        InProgress,       ///< an earlier attempt is still running; retry after retryAfter
        Throttled,        ///< pause the account for retryAfter or the probe backoff
        ServerError,      ///< retry after the operation's backoff
        OverQuota,        ///< not executed, because the account's storage is full; hold the operation
        SessionExpired,   ///< refresh the access token and retry
        AccountMismatch,  ///< the token belongs to another account; pause syncing
        NotReachable,     ///< nothing was sent; back off and then probe the server
        Unknown,          ///< no response; retry after the operation's backoff
        Unexpected,       ///< not a valid Daybook response; like Unknown, but the account also backs off
        Aborted,          ///< aborted by the client; retry without backoff
    };

    Kind kind = Kind::Unknown;
    AttemptOutcome outcome;                 ///< recorded in the attempt log
    std::optional<ServerState> serverState; ///< for Acknowledged, AlreadyDeleted and Conflict
    std::optional<Milliseconds> retryAfter; ///< positive, at most 24 hours, without jitter
    qint64 changeNumber = 0;                ///< the position of serverState in the change feed; 0 if unknown
    // The following members are set when the response is committed.
    RecordId recordId;      ///< null for a pull
    Milliseconds backoff{}; ///< for Throttled: how long the account pauses
};

/// Classifies the \p reply to operationRequest().
///
/// A success or rejection counts only if it is a complete response from a Daybook server that matches
/// \p operation. The fields in a success may differ from the sent fields if the descriptor accepts them. If
/// the operation was canceled, the reply is classified as a receipt.
ClassifiedResponse classifyResponse(const Operation &operation, const TransportReply &reply, Instant now);

/// Classifies the \p reply to batchRequest() and returns one result per lease.
///
/// Each result is classified like the response to a single request. A missing result is Unknown. If the
/// server rejects the batch as a whole or lacks the route, every result is BatchRejected.
QList<ClassifiedResponse> classifyBatch(const QList<Lease> &leases, const TransportReply &reply, Instant now);

/// Returns true if the \p reply to batchRequest() suggests that the server does not support batches.
bool isBatchRouteMissing(const TransportReply &reply);

/// Classifies the \p reply to receiptRequest().
/// \returns Acknowledged with the state that \p operation produced, regardless of later changes; Rejected if
/// the server never applied it; or another kind if the outcome is still unknown.
ClassifiedResponse classifyReceipt(const Operation &operation, const TransportReply &reply, Instant now);

/// Classifies a \p reply to any request after the caller has ruled out success. A 2xx status is Unexpected.
ClassifiedResponse classifyFailure(const TransportReply &reply, Instant now);

/// Returns the checkpoint of \p reply, or a null checkpoint if the server keeps no history.
Checkpoint responseCheckpoint(const TransportReply &reply);
/// Returns the checkpoints of \p sent that a HistoryDiverged \p reply reports as lost. Returns all of them if
/// it names none.
QList<Checkpoint> lostCheckpoints(const HistoryPosition &sent, const TransportReply &reply);

/// Returns the page in the \p reply to changesRequest() with \p cursor, or no value if the request failed or
/// the page does not advance the cursor.
std::optional<ChangePage> parseChangePage(const Schema &schema, const TransportReply &reply,
                                          const QString &cursor = {});
/// Classifies a \p reply for which parseChangePage() has returned no value.
ClassifiedResponse classifyFeedFailure(const Schema &schema, const TransportReply &reply,
                                       const QString &cursor, Instant now);

/// Returns true if \p reply has the Daybook-Protocol header of this major version. The header distinguishes
/// it from a proxy's response.
DAYBOOKSYNC_EXPORT bool hasProtocolHeader(const TransportReply &reply);
/// Returns true if \p reply is a complete 2xx response from a Daybook server.
DAYBOOKSYNC_EXPORT bool isServerSuccess(const TransportReply &reply);
/// Like isServerSuccess(), but accepts only the status 200.
bool isServerOk(const TransportReply &reply);
/// Returns the problem in \p reply if it is a complete response from a Daybook server. See decodeProblem().
std::optional<Problem> decodeServerProblem(const TransportReply &reply, const Collection &collection = {});

} // namespace daybook
