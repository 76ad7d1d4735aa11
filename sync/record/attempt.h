#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Ids>

#include <QString>

#include <optional>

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
inline constexpr QLatin1StringView exceedsServerLimit{
    "EXCEEDS_SERVER_LIMIT"}; ///< rejected for its size; sent again after the server announces a higher limit
inline constexpr QLatin1StringView brokenReference{
    "BROKEN_REFERENCE"}; ///< a referenced record is missing or has failed; derived on reading, never stored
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

} // namespace daybook
