#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/RequestPurpose>
#include <DaybookSync/Result>

#include <QString>

#include <array>
#include <optional>

namespace daybook {

/// A network fault that FaultInjector simulates. A fault affects a whole request, even if it is a batch.
struct DAYBOOKSYNC_EXPORT Fault
{
    enum class Kind {
        LoseRequest,  ///< `lose-request`: the request never reaches the server
        LoseReply,    ///< `lose-reply`: the server handles the request, but the response is lost
        CutReply,     ///< `cut-reply`: the connection closes in the middle of the response
        EndlessReply, ///< `endless-reply`: the response does not finish before the timeout
        Latency,      ///< `latency=MS`: the response is delayed
        Status,       ///< `status=CODE[,retry-after=S]`: a simulated error; see corruptsIfMatch()
        Html,         ///< `html`: a captive portal responds with 200
        Mix,          ///< `mix`: a random fault for each request
        Duplicate,    ///< `duplicate`: the server receives the request twice at once
        Late,         ///< `late`: the request seems lost, and reaches the server after its retry
        Offline,      ///< `offline`: no connection can be established
    };

    /// The requests that a fault affects.
    enum class Target {
        Push,     ///< `on=push`: single operations and batches
        Batch,    ///< `on=batch`
        Pull,     ///< `on=pull`
        Receipts, ///< `on=receipts`
        Refresh,  ///< `on=refresh`
        All,      ///< `on=all`: includes signing in
    };

    /// The HTTP statuses that Kind::Status can simulate.
    static constexpr std::array statuses = {400, 401, 403, 404, 408, 409, 410, 412, 413,
                                            415, 422, 425, 428, 429, 500, 502, 503, 504};

    Kind kind = Kind::LoseRequest;
    Milliseconds latency{};
    int status = 0;
    std::optional<std::chrono::seconds> retryAfter{};
    int remainingHits = -1;         ///< -1 for unlimited
    int percent = 100;              ///< the probability of affecting a request, 1 to 100
    quint64 seed = 1;               ///< makes `percent` and `mix` reproducible
    std::optional<Target> target{}; ///< see effectiveTarget()
    QString record{};               ///< a record id, or its start or end, in lowercase; empty for all records

    /// Parses the argument of `--fault`: a kind, optionally followed by `,on=TARGET`, `,record=ID`,
    /// `,times=N`, `,percent=P` and `,seed=N` in any order.
    ///
    /// Fails with InvalidArgument and a message that names the valid choices.
    static Result<Fault> fromText(const QString &text);
    /// Returns the text form that fromText() accepts.
    QString toText() const;
    /// Returns the kind and its parameters, without the members that select the affected requests.
    Fault effect() const { return {kind, latency, status, retryAfter}; }

    /// Returns `target` if it is set. The default is All for Kind::Offline, and Push for the other kinds.
    Target effectiveTarget() const;
    /// Returns true if the fault can affect a request with \p purpose.
    bool appliesTo(const RequestPurpose &purpose) const;
    bool appliesTo(const RecordId &id) const;

    /// Returns true for `status=412`.
    ///
    /// A 412 response contains the current server state, so it cannot be simulated. Instead, the request is
    /// sent with an invalid If-Match version and the server rejects it. Operations without If-Match are
    /// unaffected.
    bool corruptsIfMatch() const { return kind == Kind::Status && status == 412; }

    bool operator==(const Fault &) const = default;
};

/// Records that a fault was applied to a request.
struct FaultHit
{
    Instant at;
    QString fault;       ///< the text of Fault::effect()
    QString request;     ///< method and path
    QString operationId; ///< the Idempotency-Key; empty if the request has none

    bool operator==(const FaultHit &) const = default;
};

} // namespace daybook
