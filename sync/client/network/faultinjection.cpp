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
/// Record versions start at 1.
constexpr qint64 nonexistentVersion = 0;

bool isOperationRequest(const TransportRequest &request)
{
    return !request.header(header::idempotencyKey).isEmpty() &&
           !request.url.path().endsWith(QLatin1StringView(path::receipts));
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
    static constexpr std::array mix = {
        Fault{Fault::Kind::LoseRequest},
        Fault{Fault::Kind::LoseReply},
        Fault{Fault::Kind::CutReply},
        Fault{Fault::Kind::Html},
        Fault{Fault::Kind::Latency, 300ms},
        Fault{Fault::Kind::Status, {}, 500},
        Fault{Fault::Kind::Status, {}, 503, 1s},
        Fault{Fault::Kind::Status, {}, 429, 1s},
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

/// The transport that FaultInjector::decorator() creates.
class FaultInjector::FaultyTransport final : public Transport
{
public:
    FaultyTransport(std::unique_ptr<Transport> transport, FaultInjector &injector)
        : m_transport(std::move(transport)),
          m_injector(injector)
    {
    }

    std::unique_ptr<TransportCall> send(const TransportRequest &request, Handler handler) override;
    bool supportsBatches() const override
    {
        return m_injector.faults().isEmpty() && m_transport->supportsBatches();
    }

private:
    std::unique_ptr<Transport> m_transport;
    FaultInjector &m_injector;
};

TransportDecorator FaultInjector::decorator()
{
    return [this](std::unique_ptr<Transport> transport) {
        return std::make_unique<FaultyTransport>(std::move(transport), *this);
    };
}

QList<Fault> FaultInjector::faults() const
{
    const QMutexLocker locker(&m_mutex);
    QList<Fault> faults;
    for (const ActiveFault &active : m_activeFaults)
        faults.append(active.fault);
    return faults;
}

void FaultInjector::setFaults(const QList<Fault> &faults)
{
    const QMutexLocker locker(&m_mutex);
    m_activeFaults.clear();
    m_corruptedPaths.clear();
    for (const Fault &fault : faults)
        m_activeFaults.push_back({fault, std::mt19937_64(fault.seed)});
}

std::unique_ptr<TransportCall> FaultInjector::FaultyTransport::send(const TransportRequest &request,
                                                                    Handler handler)
{
    const QList<Fault> triggered =
        isOperationRequest(request) ? m_injector.consumeFaults(request) : QList<Fault>();
    if (triggered.isEmpty())
        return m_transport->send(request, std::move(handler));

    Milliseconds latency{};
    std::optional<Fault> failure;
    for (const Fault &fault : triggered) {
        m_injector.reportHit(request, fault);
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
QList<Fault> FaultInjector::consumeFaults(const TransportRequest &request)
{
    const QMutexLocker locker(&m_mutex);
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
/// If-Match is corrupted only once per record. The client responds to a 412 with a new operation, and
/// corrupting every such operation would loop forever.
bool FaultInjector::tryTrigger(ActiveFault &active, const TransportRequest &request)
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

void FaultInjector::reportHit(const TransportRequest &request, const Fault &fault)
{
    const QString requestLine = QString::fromLatin1(request.method) + QLatin1Char(' ') + request.url.path();
    const QString operation = QString::fromLatin1(request.header(header::idempotencyKey));
    QMetaObject::invokeMethod(this, [this, fault, requestLine, operation] {
        Q_EMIT faultHit({m_clock.now(), fault.toText(), requestLine, operation});
    });
}

} // namespace daybook
