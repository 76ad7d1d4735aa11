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

constexpr const char *ifMatch = "If-Match";
/// One that no entry ever has.
constexpr qint64 noVersion = 0;

bool isOnEntries(const QUrl &url)
{
    const QString entries = QLatin1StringView(path::entries);
    return url.path() == entries || url.path().startsWith(entries + QLatin1Char('/'));
}

/// The same request about a version that never was: the server refuses it with what it really has.
TransportRequest outdated(TransportRequest request)
{
    for (auto &[name, value] : request.headers) {
        if (name.compare(ifMatch, Qt::CaseInsensitive) == 0)
            value = versionTag(noVersion);
    }
    return request;
}

/// What a mix does this time. Not by a std:: distribution, of which every library has its own.
Fault mixed(std::mt19937_64 &dice)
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
    return mix.at(dice() % mix.size());
}

/// An exchange that meets faults; it keeps the deadline of its request.
class FaultyCall final : public TransportCall
{
public:
    FaultyCall(Milliseconds latency, Milliseconds deadline, Transport::Handler handler)
        : m_latency(latency),
          m_deadline(deadline),
          m_handler(std::move(handler))
    {
    }

    /// \p fault is done to the answer, where a complete one comes.
    void sendOver(Transport &transport, const TransportRequest &request, Fault::Kind fault)
    {
        m_real = transport.send(request, [this, fault](const TransportReply &reply) {
            const bool isWhole = reply.end == TransportReply::End::Complete;
            if (isWhole && fault == Fault::Kind::EndlessReply)
                m_latency = Milliseconds::max();
            if (isWhole && fault == Fault::Kind::LoseReply)
                deliver(lostReply());
            else if (isWhole && fault == Fault::Kind::CutReply)
                deliver(cutReply(reply));
            else
                deliver(reply);
        });
    }

    void deliver(const TransportReply &reply)
    {
        const auto left = std::chrono::duration_cast<Milliseconds>(m_deadline.remainingTimeAsDuration());
        const TransportReply seen = m_latency > left ? lateReply() : reply;
        QTimer::singleShot(std::min(m_latency, left), &m_context, [this, seen] {
            const Transport::Handler handler = std::exchange(m_handler, nullptr);
            handler(seen); // may destroy this
        });
    }

private:
    Milliseconds m_latency;
    QDeadlineTimer m_deadline;
    Transport::Handler m_handler;
    std::unique_ptr<TransportCall> m_real;
    QObject m_context; ///< its end takes back what is not delivered yet
};

} // namespace

FaultyTransport::FaultyTransport(std::unique_ptr<Transport> transport, const QList<Fault> &faults,
                                 const Clock &clock, HitHandler hit)
    : m_transport(std::move(transport)),
      m_clock(clock),
      m_hit(std::move(hit))
{
    setFaults(faults);
}

void FaultyTransport::setFaults(const QList<Fault> &faults)
{
    m_active.clear();
    m_spoilt.clear();
    for (const Fault &fault : faults)
        m_active.push_back({fault, std::mt19937_64(fault.seed)});
}

std::unique_ptr<TransportCall> FaultyTransport::send(const TransportRequest &request, Handler handler)
{
    const QList<Fault> met = isOnEntries(request.url) ? take(request) : QList<Fault>();
    if (met.isEmpty())
        return m_transport->send(request, std::move(handler));

    tell(request, met);
    Milliseconds latency{};
    std::optional<Fault> other;
    for (const Fault &fault : met) {
        if (fault.kind == Fault::Kind::Latency)
            latency += fault.latency;
        else
            other = fault;
    }
    auto call = std::make_unique<FaultyCall>(latency, request.deadline, std::move(handler));
    const Fault::Kind kind = other ? other->kind : Fault::Kind::Latency;
    if (kind == Fault::Kind::LoseRequest)
        call->deliver(lostReply());
    else if (kind == Fault::Kind::Html)
        call->deliver(signInPage());
    else if (kind == Fault::Kind::Status && !other->spoilsIfMatch())
        call->deliver(madeUpRefusal(*other));
    else
        call->sendOver(*m_transport, kind == Fault::Kind::Status ? outdated(request) : request, kind);
    return call;
}

/// What the request meets: latencies, and at most one of the others.
QList<Fault> FaultyTransport::take(const TransportRequest &request)
{
    QList<Fault> met;
    bool isBroken = false;
    for (Active &active : m_active) {
        const bool isLatency = active.fault.kind == Fault::Kind::Latency;
        if ((isBroken && !isLatency) || !hits(active, request))
            continue;
        Fault done = active.fault.kind == Fault::Kind::Mix ? mixed(active.dice) : active.fault;
        done.times = Fault().times;
        done.percent = Fault().percent;
        done.seed = Fault().seed;
        isBroken = isBroken || done.kind != Fault::Kind::Latency;
        met.append(done);
    }
    std::erase_if(m_active, [](const Active &active) { return active.fault.times == 0; });
    return met;
}

/// Whether it hits this request; if so, it has one time less. An entry's If-Match is spoilt once: what the
/// client makes of the refusal is a new operation, which would only meet the same again, without end.
bool FaultyTransport::hits(Active &active, const TransportRequest &request)
{
    Fault &fault = active.fault;
    const QString path = request.url.path();
    if (fault.spoilsIfMatch() && (request.header(ifMatch).isEmpty() || m_spoilt.contains(path)))
        return false;
    if (fault.percent < 100 && active.dice() % 100 >= static_cast<quint64>(fault.percent))
        return false;
    if (fault.spoilsIfMatch())
        m_spoilt.insert(path);
    if (fault.times > 0)
        --fault.times;
    return true;
}

void FaultyTransport::tell(const TransportRequest &request, const QList<Fault> &met) const
{
    QList<Fault> left;
    for (const Active &active : m_active)
        left.append(active.fault);
    const QString what = QString::fromLatin1(request.method) + QLatin1Char(' ') + request.url.path();
    const QString operation = QString::fromLatin1(request.header(header::idempotencyKey));
    for (const Fault &fault : met)
        m_hit({m_clock.now(), fault.toText(), what, operation}, left);
}

} // namespace daybook
