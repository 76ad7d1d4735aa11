#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"

#include <QString>

#include <optional>

namespace daybook {

/// One fault of the network laboratory.
struct Fault
{
    enum class Kind {
        LoseRequest,  ///< `lose-request`: it never reaches the server; the client sees no reply
        LoseReply,    ///< `lose-reply`: the server acts, its answer is lost
        CutReply,     ///< `cut-reply`: the server acts, the connection breaks in the middle of its answer
        EndlessReply, ///< `endless-reply`: the server acts, its answer never ends before the deadline
        Latency,      ///< `latency=MS`: the reply comes that much later
        Status,       ///< `status=CODE[,retry-after=S]`: this server's refusal instead of sending; but see
                      ///< corruptsIfMatch()
        Html,         ///< `html`: a sign-in page with 200 instead of sending
        Mix,          ///< `mix`: each time another one of these, chosen by the seed
    };

    Kind kind = Kind::LoseRequest;
    Milliseconds latency{};
    int status = 0;
    std::optional<std::chrono::seconds> retryAfter{};
    int remainingHits = -1; ///< how many requests it still hits; -1 for all
    int percent = 100;      ///< how likely it hits a request, 1 to 100
    quint64 seed = 1;       ///< of the dice for `percent` and `mix`: the same seed hits the same requests

    /// Reads the text after `--fault`, which the network lab speaks too: a kind, then `,times=N` (hits at
    /// most N requests), `,percent=P` and `,seed=N` in any order.
    static Result<Fault> fromText(const QString &text);
    /// What fromText() reads as this.
    QString toText() const;

    /// `status=412`: nobody but the server knows the version that a refusal would have to name. So a request
    /// with If-Match goes out with one that no entry ever has, and the server refuses with its true state.
    /// Others are not hit.
    bool corruptsIfMatch() const { return kind == Kind::Status && status == 412; }

    bool operator==(const Fault &) const = default;
};

} // namespace daybook
