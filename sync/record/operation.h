#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Ids>
#include <DaybookSync/Record>

#include <QByteArray>
#include <QMap>
#include <QString>

#include <array>
#include <optional>

/// \file
/// The value types of the queue; see queue.md.

namespace daybook {

/// The event that started an attempt. The values are stored in the database and must not change.
enum class AttemptTrigger {
    NewOperation = 0,
    Scheduled = 1, ///< a backoff expired
    Manual = 2,    ///< the user chose Sync Now or Retry
    SignIn = 3,
    Reconnected = 4,    ///< the network came back or the system resumed from sleep
    LeaseRecovered = 5, ///< the lease of an earlier attempt expired
    Start = 6,          ///< the application started
    ExternalChange = 7, ///< another process queued an operation
};

/// The result of an attempt. The values are stored in the database and must not change.
enum class AttemptResult {
    Acknowledged = 0,         ///< the server applied the operation
    NotReachable = 1,         ///< nothing was sent because of a connection, DNS, TLS or proxy error
    Unknown = 2,              ///< the request may have been sent, but no response arrived
    Unexpected = 3,           ///< the response was truncated or came from a proxy; the outcome is unknown
    Deferred = 4,             ///< retry later: 408, 424, 425, 429, 502, 503, 504 or Retry-After
    ServerError = 5,          ///< any other 5xx status
    AuthenticationFailed = 6, ///< 401
    Rejected = 7,             ///< rejected permanently
    Conflict = 8,             ///< 409 CLIENT_ENTRY_ID_TAKEN, 412, or a record that is gone (404, 410)
    Aborted = 9,       ///< aborted by quitting, switching accounts or going offline; the outcome is unknown
    LeaseExpired = 10, ///< closed by the worker that reclaimed the lease
    NotExecuted = 11,  ///< the receipt shows that the server never applied the operation
};

/// Error codes that the client generates. They are stored in the same columns as protocol error codes.
namespace clientcode {
inline constexpr QLatin1StringView noReply{"NO_REPLY"};                 ///< no response before the timeout
inline constexpr QLatin1StringView unexpectedReply{"UNEXPECTED_REPLY"}; ///< not a valid Daybook response
inline constexpr QLatin1StringView notReachable{"NOT_REACHABLE"};       ///< nothing was sent
inline constexpr QLatin1StringView proxyFailed{"PROXY_FAILED"};         ///< like notReachable, with a proxy
inline constexpr QLatin1StringView certificateUntrusted{"CERTIFICATE_UNTRUSTED"}; ///< nothing was sent
inline constexpr QLatin1StringView certificateChanged{"CERTIFICATE_CHANGED"};     ///< differs from the pin
inline constexpr QLatin1StringView aborted{"ABORTED"}; ///< the client aborted the request
inline constexpr QLatin1StringView cancelRequested{
    "GIVEN_UP"}; ///< canceled by the user; the server has not confirmed that yet
inline constexpr QLatin1StringView lostByServer{
    "LOST_BY_SERVER"}; ///< a deletion that a server rollback has undone, or a conflict that it has caused
inline constexpr QLatin1StringView outdated{
    "OUTDATED"}; ///< the newer server state is invalid, so it can be neither applied nor merged
inline constexpr QLatin1StringView incompatibleServer{
    "INCOMPATIBLE_SERVER"}; ///< the server has another major version
} // namespace clientcode

/// One attempt to send an operation.
struct Attempt
{
    OperationId operationId;
    int number = 0; ///< starts at 1
    AttemptTrigger trigger = AttemptTrigger::NewOperation;
    Instant startedAt;
    std::optional<Instant> finishedAt; ///< empty while the request is in flight
    std::optional<AttemptResult> result;
    int httpStatus = 0;               ///< 0 if no status line was received
    QString errorCode;                ///< a protocol error code or a clientcode constant
    bool replayed = false;            ///< the server returned a stored response
    bool countsTowardBackoff = false; ///< the attempt lengthens the operation's next backoff

    bool operator==(const Attempt &) const = default;
};

/// Returns the identifier of \p trigger for machine-readable output, such as `new_operation`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(AttemptTrigger trigger);
/// Returns the identifier of \p result for machine-readable output, such as `not_reachable`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(AttemptResult result);

/// The kind of change that an operation makes. The values are stored and hashed into fingerprints, and must
/// not change.
enum class OperationType { Create = 1, Update = 2, Delete = 3 };

/// The state of an operation in the queue. The values are stored in the database and must not change.
enum class OperationState {
    Pending = 0,         ///< ready to be sent after the record's earlier operations
    Sending = 1,         ///< leased by a sync worker
    RetryWaiting = 2,    ///< backing off after a temporary failure or an unknown outcome
    PermanentFailed = 3, ///< rejected by the server
    Conflict = 4,        ///< the server state differs from the merge base
    Quarantined = 5,     ///< the payload cannot be read, for example because its version is unknown
    Done = 6,            ///< acknowledged by the server
    Superseded = 7,      ///< replaced by a newer operation
    Discarded = 8,       ///< discarded by the user
};

inline constexpr std::array allOperationStates = {
    OperationState::Pending,      OperationState::Sending,
    OperationState::RetryWaiting, OperationState::PermanentFailed,
    OperationState::Conflict,     OperationState::Quarantined,
    OperationState::Done,         OperationState::Superseded,
    OperationState::Discarded,
};

constexpr bool isUnfinished(OperationState state) { return state <= OperationState::Quarantined; }

/// Returns true if an operation may change from state \p from to state \p to.
///
/// Sending to Sending reclaims an expired lease. RetryWaiting, Superseded and Discarded change to Done if a
/// late response proves that the server applied the operation. See resources/docs/queue.md for the cause of
/// each transition.
DAYBOOKSYNC_EXPORT bool canTransition(OperationState from, OperationState to);

/// Returns the identifier of \p state for machine-readable output, such as `retry_waiting`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(OperationState state);
/// Returns the wire name of \p type, such as `CREATE_ENTRY`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(OperationType type);

/// A queued mutation of one record.
struct Operation
{
    OperationId id;
    qint64 sequence = 0; ///< orders the operations independently of the clock
    OperationType type = OperationType::Create;
    Collection collection;
    RecordId recordId;
    int payloadVersion = 0;
    QByteArray payload;           ///< the request body, identical on every attempt; empty for a deletion
    std::optional<Fields> fields; ///< the decoded payload; empty for a deletion or an unreadable payload
    QByteArray fingerprint;       ///< 32 bytes, SHA-256
    /// The If-Match version. Empty for a create, or until the response to an earlier operation provides it.
    std::optional<qint64> baseVersion;
    std::optional<Fields> base; ///< the merge base; empty for a create
    OperationState state = OperationState::Pending;
    int attemptCount = 0;
    std::optional<Instant> firstAttemptAt;
    std::optional<Instant> backoffStartedAt;
    Milliseconds backoffDuration{};
    QString leaseOwner; ///< empty unless the state is Sending
    std::optional<Instant> leaseExpiresAt;
    QString lastErrorCode;
    QString lastErrorDetail;
    std::optional<OperationId> supersededBy;
    /// True if the user discarded the operation when the server may already have applied it. The worker then
    /// sends a cancellation request instead of the operation.
    bool cancelRequested = false;
    Instant createdAt;
    std::optional<Instant> completedAt;
    /// True if another device may have sent a state of the record that has no common merge base with this
    /// operation, so that any difference is a conflict. This applies to an import, a transfer, an upload
    /// after a server rollback, and the resolution of a conflict with a deletion.
    bool mayExistOnServer = false;
    /// True for the create of a record with a derived id, which also sets `mayExistOnServer`. If the create
    /// conflicts and the user has not changed the record, the record adopts the server state. If the
    /// collection has Collection::implicitState, both sides are merged instead.
    bool yieldsToServer = false;

    bool operator==(const Operation &) const = default;
};

/// Returns true if \p operation is a deletion that is not finished, canceled or quarantined.
inline bool isPendingDeletion(const Operation &operation)
{
    return operation.type == OperationType::Delete && isUnfinished(operation.state) &&
           !operation.cancelRequested && operation.state != OperationState::Quarantined;
}

/// Diagnostic counters for the queue of one account. Purged operations are not included.
struct QueueMetrics
{
    QMap<OperationState, qint64> operations; ///< only states that occur
    QMap<AttemptResult, qint64> attempts;    ///< finished attempts by result
    QMap<QString, qint64> permanentFailures; ///< rejected operations by error code
    qint64 replays = 0;                      ///< attempts that received a stored response
    qint64 leaseRecoveries = 0;              ///< attempts whose lease expired
    qint64 databaseBytes = 0;                ///< size of the database and its WAL, for all accounts
    std::optional<Instant> oldestQueuedAt;
};

/// A new or changed operation; see RecordStore::pollQueue().
struct OperationChange
{
    Operation operation;
    std::optional<OperationState> previousState; ///< empty if the operation has not been reported before
    /// The attempts that have finished since the previous poll, oldest first. They reveal the states that the
    /// operation has passed through in the meantime.
    QList<Attempt> attempts;
};

} // namespace daybook
