#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"

#include <QString>

#include <optional>

namespace daybook {

/// A network fault that FaultInjector simulates.
struct Fault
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
    };

    Kind kind = Kind::LoseRequest;
    Milliseconds latency{};
    int status = 0;
    std::optional<std::chrono::seconds> retryAfter{};
    int remainingHits = -1; ///< -1 for unlimited
    int percent = 100;      ///< the probability of affecting a request, 1 to 100
    quint64 seed = 1;       ///< makes `percent` and `mix` reproducible

    /// Parses the argument of `--fault`: a kind, optionally followed by `,times=N`, `,percent=P` and
    /// `,seed=N` in any order.
    static Result<Fault> fromText(const QString &text);
    /// Returns the text form that fromText() accepts.
    QString toText() const;

    /// Returns true for `status=412`.
    ///
    /// A 412 response contains the current server state, so it cannot be simulated. Instead, the request is
    /// sent with an invalid If-Match version and the server rejects it. Requests without If-Match are
    /// unaffected.
    bool corruptsIfMatch() const { return kind == Kind::Status && status == 412; }

    bool operator==(const Fault &) const = default;
};

} // namespace daybook
