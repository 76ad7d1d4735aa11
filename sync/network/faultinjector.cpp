#include "sync/network/faultinjector.h"

#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/network/faultreply.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <algorithm>
#include <array>
#include <list>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Replaces the If-Match version of the operations in \p request that \p fault applies to, so that the server
/// responds with 412 and its current state. Skips the records in \p affectedIds, and adds the others to it.
void corruptIfMatch(TransportRequest &request, const Fault &fault, QSet<QUuid> &affectedIds)
{
    const auto corrupt = [&](const RecordId &record, QByteArray &ifMatch) {
        if (ifMatch.isEmpty() || !fault.appliesTo(record) || affectedIds.contains(record.uuid()))
            return;
        affectedIds.insert(record.uuid());
        ifMatch = versionTag(0); // Record versions start at 1.
    };
    for (auto &[name, value] : request.headers) {
        if (name == "If-Match")
            corrupt(request.purpose.records.value(0), value);
    }
    if (request.purpose.kind != RequestPurpose::Kind::Batch)
        return;
    const auto elements = decodeBatch(request.body);
    if (!elements)
        return;
    std::vector<BatchOperation> operations;
    for (const BatchElement &element : *elements) {
        const RecordId record = request.purpose.records.value(std::ssize(operations));
        corrupt(record, operations.emplace_back(element.operation).ifMatch);
    }
    request.body = encodeBatch(operations);
}

/// Picks a fault for Kind::Mix. Avoids the standard distributions, whose results differ between libraries.
Fault randomFault(std::mt19937_64 &generator)
{
    static const std::array mix = {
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

/// Returns the reply to a request that \p fault keeps from the server, or no value if the request is sent.
std::optional<TransportReply> simulatedReply(const Fault &fault)
{
    switch (fault.kind) {
    case Fault::Kind::Offline: return notConnectedReply();
    case Fault::Kind::LoseRequest:
    case Fault::Kind::Late: return lostReply();
    case Fault::Kind::Html: return captivePortalReply();
    case Fault::Kind::Status:
        return fault.corruptsIfMatch() ? std::nullopt : std::optional(injectedErrorReply(fault));
    default: return std::nullopt;
    }
}

/// Returns true if \p fault rejects a batch, and will also affect the smaller requests into which the client
/// then splits it. Only the rejection of a single operation is final, so only that counts as a hit.
bool onlySplitsBatch(const Fault &fault, const RequestPurpose &purpose)
{
    const std::optional<TransportReply> reply = simulatedReply(fault);
    return purpose.kind == RequestPurpose::Kind::Batch && fault.target != Fault::Target::Batch && reply &&
           classifyFailure(*reply, {}).kind == ClassifiedResponse::Kind::Rejected;
}

} // namespace

/// The transport that FaultInjector::decorator() creates.
class FaultInjector::FaultyTransport final : public Transport
{
public:
    FaultyTransport(std::unique_ptr<Transport> transport, FaultInjector &owner)
        : network(std::move(transport)),
          injector(owner)
    {
    }

    std::unique_ptr<TransportCall> send(const TransportRequest &request, Handler handler) override;
    bool supportsBatches() const override { return network->supportsBatches(); }

    /// Removes and returns the late requests that share an operation with \p retry.
    QList<TransportRequest> takeLateRequests(const RequestPurpose &retry)
    {
        QList<TransportRequest> taken;
        lateRequests.removeIf([&](const TransportRequest &request) {
            const QList<OperationId> &operations = request.purpose.operations;
            const bool isRetried =
                std::ranges::find_first_of(operations, retry.operations) != operations.end();
            if (isRetried)
                taken.append(request);
            return isRetried;
        });
        return taken;
    }

    const std::unique_ptr<Transport> network;
    FaultInjector &injector;
    QList<TransportRequest> lateRequests; ///< held back until their retry has a response
};

/// A request with any number of injected faults. It still honors the request's timeout.
///
/// If a fault sends a copy of a request, the handler is called only after the copy has finished too. The copy
/// therefore always reaches the server, even if the process exits as soon as the queue is empty.
class FaultInjector::FaultyCall final : public TransportCall
{
public:
    FaultyCall(FaultyTransport &transport, const TransportRequest &request, const QList<Fault> &faults,
               Transport::Handler handler)
        : m_transport(transport),
          m_recording(transport.injector.log(), request, faults, TrafficLog::Origin::Client),
          m_purpose(request.purpose),
          m_deadline(request.timeout),
          m_handler(std::move(handler))
    {
        for (const Fault &fault : faults) {
            m_latency += fault.latency;
            if (fault.kind != Fault::Kind::Latency)
                m_failure = fault;
        }
        if (const std::optional<TransportReply> reply = simulatedReply(m_failure)) {
            m_response = m_delivered = *reply;
            if (m_failure.kind == Fault::Kind::Late)
                m_transport.lateRequests.append(request);
            deliverLater();
            return;
        }
        m_call = m_transport.network->send(request,
                                           [this](const TransportReply &reply) { handleResponse(reply); });
        if (m_failure.kind == Fault::Kind::Duplicate)
            sendCopy(request, m_failure);
    }

private:
    struct Copy
    {
        std::optional<TrafficLog::Recording> recording;
        std::unique_ptr<TransportCall> call;
    };

    bool isDisconnected() const { return m_transport.injector.isDisconnected(m_purpose); }

    void handleResponse(const TransportReply &reply)
    {
        m_response = m_delivered = reply;
        if (reply.completion == TransportReply::Completion::Complete) {
            if (m_failure.kind == Fault::Kind::EndlessReply)
                m_latency = Milliseconds::max();
            else if (m_failure.kind == Fault::Kind::LoseReply)
                m_delivered = lostReply();
            else if (m_failure.kind == Fault::Kind::CutReply)
                m_delivered = truncatedReply(reply);
        }
        if (!m_transport.lateRequests.isEmpty() && !isDisconnected()) {
            for (const TransportRequest &late : m_transport.takeLateRequests(m_purpose))
                sendCopy(late, {Fault::Kind::Late});
        }
        finishRequest();
    }

    void sendCopy(const TransportRequest &request, const Fault &fault)
    {
        ++m_unfinishedCount;
        Copy &copy = m_copies.emplace_back();
        copy.recording.emplace(m_transport.injector.log(), request, QList{fault}, TrafficLog::Origin::Copy);
        copy.call = m_transport.network->send(request, [this, &copy](const TransportReply &reply) {
            copy.recording->finish(reply, reply);
            finishRequest();
        });
    }

    void finishRequest()
    {
        --m_unfinishedCount;
        if (m_unfinishedCount > 0)
            return;
        if (m_latency > 0ms)
            deliverLater();
        else
            deliver();
    }

    void deliverLater()
    {
        const auto remainingTime =
            std::chrono::duration_cast<Milliseconds>(m_deadline.remainingTimeAsDuration());
        if (m_latency > remainingTime)
            m_delivered = timeoutReply();
        QTimer::singleShot(std::min(m_latency, remainingTime), &m_context, [this] { deliver(); });
    }

    void deliver()
    {
        // An outage also ends the requests that were in flight when it began.
        const bool isCutOff = m_call && isDisconnected();
        const TransportReply reply = isCutOff ? lostReply() : m_delivered;
        m_recording.finish(m_response, reply);
        std::exchange(m_handler, nullptr)(reply); // The handler may destroy this object.
    }

    FaultyTransport &m_transport;
    TrafficLog::Recording m_recording;
    RequestPurpose m_purpose;
    QDeadlineTimer m_deadline;
    Transport::Handler m_handler;
    Milliseconds m_latency{};
    Fault m_failure{Fault::Kind::Latency}; ///< has no effect of its own if the kind is Latency
    TransportReply m_response;             ///< before a fault has altered it
    TransportReply m_delivered;
    std::unique_ptr<TransportCall> m_call; ///< null if the request is kept from the server
    std::list<Copy> m_copies;
    int m_unfinishedCount = 1; ///< the request and its copies
    QObject m_context;         ///< destroying it cancels a pending delivery
};

std::unique_ptr<TransportCall> FaultInjector::FaultyTransport::send(const TransportRequest &request,
                                                                    Handler handler)
{
    TransportRequest altered = request;
    const QList<Fault> faults = injector.consumeFaults(altered);
    for (const Fault &fault : faults)
        injector.reportHit(request, fault);
    return std::make_unique<FaultyCall>(*this, altered, faults, std::move(handler));
}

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
    for (const Fault &fault : faults)
        m_activeFaults.push_back({fault, std::mt19937_64(fault.seed)});
    // Clang 14 cannot compile the std::ranges variant with libstdc++ 12.
    std::stable_partition(m_activeFaults.begin(), m_activeFaults.end(), [](const ActiveFault &active) {
        return active.fault.kind == Fault::Kind::Offline;
    });
}

/// Returns the effects of the faults that trigger for \p request. A fault may alter \p request.
QList<Fault> FaultInjector::consumeFaults(TransportRequest &request)
{
    const QMutexLocker locker(&m_mutex);
    QList<Fault> triggered;
    bool hasFailure = false;
    for (ActiveFault &active : m_activeFaults) {
        const Fault::Kind kind = active.fault.kind;
        if ((hasFailure && kind != Fault::Kind::Latency) || !tryTrigger(active, request))
            continue;
        triggered.append(kind == Fault::Kind::Mix ? randomFault(active.generator) : active.fault.effect());
        hasFailure = hasFailure || triggered.last().kind != Fault::Kind::Latency;
        if (kind == Fault::Kind::Offline)
            break;
    }
    std::erase_if(m_activeFaults, [](const ActiveFault &active) { return active.fault.remainingHits == 0; });
    return triggered;
}

/// Returns true if \p active triggers for \p request, and counts the hit unless onlySplitsBatch() applies.
///
/// `late` triggers once per operation, so that the retry reaches the server. `status=412` triggers once per
/// record, so that the operation that follows the merge succeeds.
bool FaultInjector::tryTrigger(ActiveFault &active, TransportRequest &request)
{
    Fault &fault = active.fault;
    if (!fault.appliesTo(request.purpose) ||
        (fault.percent < 100 && active.generator() % 100 >= static_cast<quint64>(fault.percent)))
        return false;
    const qsizetype affectedCount = active.affectedIds.size();
    if (fault.corruptsIfMatch()) {
        corruptIfMatch(request, fault, active.affectedIds);
    } else if (fault.kind == Fault::Kind::Late) {
        for (const OperationId &id : std::as_const(request.purpose.operations))
            active.affectedIds.insert(id.uuid());
    }
    if ((fault.corruptsIfMatch() || fault.kind == Fault::Kind::Late) &&
        active.affectedIds.size() == affectedCount)
        return false;
    if (fault.remainingHits > 0 && !onlySplitsBatch(fault, request.purpose))
        --fault.remainingHits;
    return true;
}

/// Returns true if an `offline` fault affects every request with \p purpose.
bool FaultInjector::isDisconnected(const RequestPurpose &purpose) const
{
    const QMutexLocker locker(&m_mutex);
    return std::ranges::any_of(m_activeFaults, [&purpose](const ActiveFault &active) {
        const Fault &fault = active.fault;
        return fault.kind == Fault::Kind::Offline && fault.percent == 100 && fault.remainingHits < 0 &&
               fault.appliesTo(purpose);
    });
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
