#include "sync/client/network/faultinjection.h"

#include "sync/client/network/faultreply.h"
#include "sync/client/network/requestbuilder.h"
#include "sync/protocol/endpoints.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <algorithm>
#include <array>

namespace daybook {

using namespace std::chrono_literals;

namespace {

constexpr const char *ifMatchHeader = "If-Match";
/// Entry versions start at 1.
constexpr qint64 nonexistentVersion = 0;

bool isEntryUrl(const QUrl &url)
{
    const QString entries = QLatin1StringView(path::entries);
    return url.path() == entries || url.path().startsWith(entries + QLatin1Char('/'));
}

/// Returns \p request with an If-Match version that makes the server respond with 412 and its current state.
TransportRequest withStaleIfMatch(TransportRequest request)
{
    for (auto &[name, value] : request.headers) {
        if (name.compare(ifMatchHeader, Qt::CaseInsensitive) == 0)
            value = versionTag(nonexistentVersion);
    }
    return request;
}

/// Picks a fault for Kind::Mix. Avoids the standard distributions, whose results differ between libraries.
Fault randomFault(std::mt19937_64 &generator)
{
    using Kind = Fault::Kind;
    static constexpr std::array mix = {
        Fault{Kind::LoseRequest},
        Fault{Kind::LoseReply},
        Fault{Kind::CutReply},
        Fault{Kind::Html},
        Fault{Kind::Latency, 300ms},
        Fault{Kind::Status, {}, 500},
        Fault{Kind::Status, {}, 503, 1s},
        Fault{Kind::Status, {}, 429, 1s},
    };
    return mix.at(generator() % mix.size());
}

/// A request with injected faults. It still honors the request's timeout.
class FaultInjectingCall final : public TransportCall
{
public:
    FaultInjectingCall(Milliseconds latency, Milliseconds deadline, Transport::Handler handler)
        : m_latency(latency),
          m_deadline(deadline),
          m_handler(std::move(handler))
    {
    }

    /// Sends \p request through \p transport and applies \p fault to the response if it is complete.
    void forward(Transport &transport, const TransportRequest &request, Fault::Kind fault)
    {
        m_innerCall = transport.send(request, [this, fault](const TransportReply &reply) {
            const bool isComplete = reply.completion == TransportReply::Completion::Complete;
            if (isComplete && fault == Fault::Kind::EndlessReply)
                m_latency = Milliseconds::max();
            if (isComplete && fault == Fault::Kind::LoseReply)
                deliver(lostReply());
            else if (isComplete && fault == Fault::Kind::CutReply)
                deliver(truncatedReply(reply));
            else
                deliver(reply);
        });
    }

    void deliver(const TransportReply &reply)
    {
        const auto remainingTime =
            std::chrono::duration_cast<Milliseconds>(m_deadline.remainingTimeAsDuration());
        const TransportReply delivered = m_latency > remainingTime ? timeoutReply() : reply;
        QTimer::singleShot(std::min(m_latency, remainingTime), &m_context, [this, delivered] {
            const Transport::Handler handler = std::exchange(m_handler, nullptr);
            handler(delivered); // The handler may destroy this object.
        });
    }

private:
    Milliseconds m_latency;
    QDeadlineTimer m_deadline;
    Transport::Handler m_handler;
    std::unique_ptr<TransportCall> m_innerCall;
    QObject m_context; ///< destroying it cancels a pending delivery
};

} // namespace

FaultInjectingTransport::FaultInjectingTransport(std::unique_ptr<Transport> transport,
                                                 const QList<Fault> &faults, const Clock &clock,
                                                 HitHandler hitHandler)
    : m_transport(std::move(transport)),
      m_clock(clock),
      m_hitHandler(std::move(hitHandler))
{
    setFaults(faults);
}

void FaultInjectingTransport::setFaults(const QList<Fault> &faults)
{
    m_activeFaults.clear();
    m_corruptedPaths.clear();
    for (const Fault &fault : faults)
        m_activeFaults.push_back({fault, std::mt19937_64(fault.seed)});
}

std::unique_ptr<TransportCall> FaultInjectingTransport::send(const TransportRequest &request, Handler handler)
{
    const QList<Fault> triggered = isEntryUrl(request.url) ? consumeFaults(request) : QList<Fault>();
    if (triggered.isEmpty())
        return m_transport->send(request, std::move(handler));

    reportHits(request, triggered);
    Milliseconds latency{};
    std::optional<Fault> failure;
    for (const Fault &fault : triggered) {
        if (fault.kind == Fault::Kind::Latency)
            latency += fault.latency;
        else
            failure = fault;
    }
    auto call = std::make_unique<FaultInjectingCall>(latency, request.timeout, std::move(handler));
    const Fault::Kind kind = failure ? failure->kind : Fault::Kind::Latency;
    if (kind == Fault::Kind::LoseRequest)
        call->deliver(lostReply());
    else if (kind == Fault::Kind::Html)
        call->deliver(captivePortalReply());
    else if (kind == Fault::Kind::Status && !failure->corruptsIfMatch())
        call->deliver(injectedErrorReply(*failure));
    else
        call->forward(*m_transport, kind == Fault::Kind::Status ? withStaleIfMatch(request) : request, kind);
    return call;
}

/// Returns the faults to apply to \p request: any number of latencies and at most one other fault.
QList<Fault> FaultInjectingTransport::consumeFaults(const TransportRequest &request)
{
    QList<Fault> triggered;
    bool hasFailure = false;
    for (ActiveFault &active : m_activeFaults) {
        const bool isLatency = active.fault.kind == Fault::Kind::Latency;
        if ((hasFailure && !isLatency) || !tryTrigger(active, request))
            continue;
        Fault applied = active.fault.kind == Fault::Kind::Mix ? randomFault(active.generator) : active.fault;
        applied.remainingHits = Fault().remainingHits;
        applied.percent = Fault().percent;
        applied.seed = Fault().seed;
        hasFailure = hasFailure || applied.kind != Fault::Kind::Latency;
        triggered.append(applied);
    }
    std::erase_if(m_activeFaults, [](const ActiveFault &active) { return active.fault.remainingHits == 0; });
    return triggered;
}

/// Returns true and consumes one hit if \p active triggers for \p request.
///
/// If-Match is corrupted only once per entry. The client responds to a 412 with a new operation, and
/// corrupting every such operation would loop forever.
bool FaultInjectingTransport::tryTrigger(ActiveFault &active, const TransportRequest &request)
{
    Fault &fault = active.fault;
    const QString path = request.url.path();
    if (fault.corruptsIfMatch() &&
        (request.header(ifMatchHeader).isEmpty() || m_corruptedPaths.contains(path)))
        return false;
    if (fault.percent < 100 && active.generator() % 100 >= static_cast<quint64>(fault.percent))
        return false;
    if (fault.corruptsIfMatch())
        m_corruptedPaths.insert(path);
    if (fault.remainingHits > 0)
        --fault.remainingHits;
    return true;
}

void FaultInjectingTransport::reportHits(const TransportRequest &request, const QList<Fault> &triggered) const
{
    QList<Fault> remaining;
    for (const ActiveFault &active : m_activeFaults)
        remaining.append(active.fault);
    const QString requestLine = QString::fromLatin1(request.method) + QLatin1Char(' ') + request.url.path();
    const QString operation = QString::fromLatin1(request.header(header::idempotencyKey));
    for (const Fault &fault : triggered)
        m_hitHandler({m_clock.now(), fault.toText(), requestLine, operation}, remaining);
}

} // namespace daybook
