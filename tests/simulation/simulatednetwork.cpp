#include "tests/simulation/simulatednetwork.h"

#include "app/server/common/response.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/storage/syncstore.h"
#include "tests/simulation/operationexchange.h"
#include "tests/simulation/release.h"
#include "tests/support/batchreply.h"

namespace daybook {

namespace {

using std::chrono::seconds;

constexpr seconds maxTransitTime{20}; ///< Applies even if the sender has died.

TransportReply noReply(int status = 0)
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::NoReply;
    reply.status = status;
    return reply;
}

bool isRecordRequest(const TransportRequest &request)
{
    const QByteArray target = request.url.path().toLatin1();
    return target.startsWith(path::collections) || isBatch(request);
}

} // namespace

const char *name(NetworkFault fault)
{
    switch (fault) {
    case NetworkFault::None: return "none";
    case NetworkFault::NotConnected: return "not connected";
    case NetworkFault::LoseRequest: return "request lost";
    case NetworkFault::LoseReply: return "response lost";
    case NetworkFault::TruncateReply: return "response truncated";
    case NetworkFault::DelayRequest: return "request delayed";
    case NetworkFault::DuplicateRequest: return "request duplicated";
    case NetworkFault::ForeignReply: return "foreign response";
    case NetworkFault::GatewayError: return "gateway error";
    case NetworkFault::TransientError: return "transient error";
    case NetworkFault::Rejection: return "rejected";
    }
    return nullptr;
}

struct SimulatedNetwork::Exchange
{
    std::shared_ptr<SimulatedProcess> process;
    TransportRequest request;
    Transport::Handler handler; ///< Null after completion or abort.
    NetworkFault fault = NetworkFault::None;
    Milliseconds sentAt{};
    QByteArrayList keys = {};
    bool isLongPollHeld = false;
    ServerContent serverRecords = {};
};

class SimulatedNetwork::Way final : public Transport
{
public:
    Way(SimulatedNetwork &network, std::shared_ptr<SimulatedProcess> process,
        std::function<bool()> isConnected)
        : m_network(network),
          m_process(std::move(process)),
          m_isConnected(std::move(isConnected))
    {
    }

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override
    {
        const auto exchange =
            std::make_shared<Exchange>(Exchange{m_process, request, std::move(handler),
                                                m_network.chooseFault(request), m_network.m_scheduler.now()});
        for (const TransportRequest &operation : splitOperations(request))
            exchange->keys.append(operation.header(header::idempotencyKey));
        m_network.m_exchanges.push_back(exchange);
        m_network.onSent(m_process, request);
        m_network.begin(exchange, m_network.isUp && m_isConnected());
        return std::make_unique<Call>(exchange);
    }

    bool supportsBatches() const override { return true; }

private:
    struct Call final : TransportCall
    {
        explicit Call(std::shared_ptr<Exchange> pending) : exchange(std::move(pending)) {}
        ~Call() override { exchange->handler = nullptr; }
        std::shared_ptr<Exchange> exchange;
    };

    SimulatedNetwork &m_network;
    std::shared_ptr<SimulatedProcess> m_process;
    std::function<bool()> m_isConnected;
};

SimulatedNetwork::SimulatedNetwork(Scheduler &scheduler, Random &random, SimulatedServer &server,
                                   Coverage &coverage)
    : m_scheduler(scheduler),
      m_random(random),
      m_server(server),
      m_coverage(coverage)
{
    for (const NetworkFault fault : allNetworkFaults)
        m_coverage.expect(QLatin1String("network: ") + QLatin1String(name(fault)));
}

std::unique_ptr<Transport> SimulatedNetwork::createTransport(std::shared_ptr<SimulatedProcess> process,
                                                             std::function<bool()> isConnected)
{
    return std::make_unique<Way>(*this, std::move(process), std::move(isConnected));
}

Milliseconds SimulatedNetwork::randomDelay(int minMs, int maxMs)
{
    return Milliseconds(minMs + randomInt(maxMs - minMs));
}

/// Only writes to records can be rejected permanently. Rejecting a session request would mean a wrong
/// password.
NetworkFault SimulatedNetwork::chooseFault(const TransportRequest &request)
{
    int roll = randomInt(1000);
    for (const NetworkFault fault : allNetworkFaults) {
        const int rate = faultRates.perMille[static_cast<size_t>(fault)];
        if (fault != NetworkFault::None && roll < rate)
            return fault == NetworkFault::Rejection && (request.method == "GET" || !isRecordRequest(request))
                       ? NetworkFault::None
                       : fault;
        roll -= fault == NetworkFault::None ? 0 : rate;
    }
    return NetworkFault::None;
}

/// GET requests are excluded, because a resumed process may still fetch a record while another process sends
/// the operation.
int SimulatedNetwork::countInFlight(const QByteArray &key) const
{
    return static_cast<int>(
        std::count_if(m_exchanges.begin(), m_exchanges.end(), [&](const auto &weakExchange) {
            const auto exchange = weakExchange.lock();
            return exchange && exchange->handler && exchange->process->isAlive() &&
                   exchange->sentAt + leaseDuration > m_scheduler.now() && exchange->keys.contains(key) &&
                   exchange->request.method != "GET";
        }));
}

void SimulatedNetwork::begin(const std::shared_ptr<Exchange> &exchange, bool canConnect)
{
    if (!canConnect)
        exchange->fault = NetworkFault::NotConnected;
    m_coverage.count(QLatin1String("network: ") + QLatin1String(name(exchange->fault)));
    const Milliseconds deadline = exchange->request.timeout;
    // Two arguments of one call must not both draw random numbers, because compilers differ in their order.
    const auto finishAfterRandomDelay = [&](const TransportReply &reply) {
        finishLater(exchange, randomDelay(5, 400), reply);
    };
    switch (exchange->fault) {
    case NetworkFault::NotConnected: {
        TransportReply reply;
        reply.completion = TransportReply::Completion::NotConnected;
        return finishLater(exchange, randomDelay(1, 50), reply);
    }
    case NetworkFault::LoseRequest: return finishLater(exchange, deadline, timeoutReply());
    case NetworkFault::ForeignReply: return finishAfterRandomDelay(randomForeignReply());
    case NetworkFault::TransientError: return finishAfterRandomDelay(randomTransientError(exchange->request));
    case NetworkFault::Rejection: return finishAfterRandomDelay(randomRejection());
    case NetworkFault::DelayRequest: {
        const Milliseconds lostAfter = randomDelay(100, static_cast<int>(deadline.count()));
        finishLater(exchange, lostAfter, timeoutReply());
        return m_scheduler.postDelayed(
            lostAfter + randomDelay(0, static_cast<int>(Milliseconds(maxTransitTime).count())),
            [this, exchange] { arrive(exchange); });
    }
    case NetworkFault::DuplicateRequest:
        m_scheduler.postDelayed(randomDelay(500, static_cast<int>(Milliseconds(maxTransitTime).count())),
                                [this, exchange] { m_server.handleRequest(exchange->request); });
        break;
    case NetworkFault::None:
    case NetworkFault::LoseReply:
    case NetworkFault::TruncateReply:
    case NetworkFault::GatewayError: break;
    }
    const int maxDelayMs = randomInt(20) == 0 ? static_cast<int>(Milliseconds(maxTransitTime).count()) : 400;
    m_scheduler.postDelayed(randomDelay(2, maxDelayMs), [this, exchange] { arrive(exchange); });
}

void SimulatedNetwork::arrive(const std::shared_ptr<Exchange> &exchange)
{
    if (!isUp) // The server went down while the request was in transit.
        return finishLater(exchange, randomDelay(1, 2000), noReply());
    const TransportReply reply = m_server.handleRequest(exchange->request);
    if (holdLongPoll(exchange, reply))
        return;
    exchange->serverRecords = m_server.content();
    switch (exchange->fault) {
    case NetworkFault::DelayRequest: return;
    case NetworkFault::LoseReply:
        return finishLater(exchange, randomInt(2) == 0 ? randomDelay(1, 100) : randomDelay(5000, 9000),
                           noReply());
    case NetworkFault::TruncateReply:
        return finishLater(exchange, randomDelay(2, 400), noReply(reply.status));
    case NetworkFault::GatewayError: {
        const int status = randomInt(2) == 0 ? 502 : 504;
        return finishLater(exchange, randomDelay(2, 400), foreignReply(status, "<html>Bad gateway</html>"));
    }
    default: return finishLater(exchange, randomDelay(2, 400), reply);
    }
}

/// Holds an empty change feed response until the long poll expires. Returns true if the response is held.
bool SimulatedNetwork::holdLongPoll(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply)
{
    const auto page = reply.status == 200 && exchange->request.url.path() == QLatin1String(path::changes)
                          ? decodeChangePage(schemaOf(Release::Latest), reply.body)
                          : std::nullopt;
    const Milliseconds remaining =
        exchange->sentAt + exchange->request.timeout - requestTimeout - m_scheduler.now();
    if (!page || !page->changes.empty() || remaining <= Milliseconds(0))
        return false;
    exchange->isLongPollHeld = true;
    m_scheduler.postDelayed(remaining, [this, exchange] {
        if (std::exchange(exchange->isLongPollHeld, false))
            arrive(exchange);
    });
    return true;
}

void SimulatedNetwork::wakeLongPolls()
{
    for (const auto &weakExchange : m_exchanges) {
        const auto exchange = weakExchange.lock();
        if (exchange && exchange->handler && std::exchange(exchange->isLongPollHeld, false))
            m_scheduler.postDelayed(randomDelay(1, 50), [this, exchange] { arrive(exchange); });
    }
}

void SimulatedNetwork::finishLater(const std::shared_ptr<Exchange> &exchange, Milliseconds delay,
                                   const TransportReply &reply)
{
    m_scheduler.postDelayed(delay, [this, exchange, reply] {
        exchange->process->run([this, exchange, reply] { finish(exchange, reply); });
    });
}

void SimulatedNetwork::finish(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply)
{
    const Transport::Handler handler = std::exchange(exchange->handler, nullptr);
    if (!handler)
        return;
    m_exchanges.erase(std::remove_if(m_exchanges.begin(), m_exchanges.end(),
                                     [](const auto &weakExchange) { return weakExchange.expired(); }),
                      m_exchanges.end());
    onDelivered(*exchange->process,
                {exchange->request, reply, exchange->fault, exchange->sentAt, exchange->serverRecords},
                [&handler, &reply] { handler(reply); });
}

TransportReply SimulatedNetwork::randomForeignReply()
{
    const QByteArray page = "<!doctype html><title>Sign in</title>";
    const QByteArray retryAfter = server::httpDate(m_server.clock().now() + randomDelay(1000, 120'000));
    switch (randomInt(15)) {
    case 0: return foreignReply(302, page, {{"Location", "https://portal.example/"}});
    case 1: return foreignReply(403, page);
    case 2: return foreignReply(404, page);
    case 3: return foreignReply(407, page);
    case 4: return foreignReply(500, page);
    case 5: return foreignReply(502, page);
    case 6: return foreignReply(503, page, {{header::retryAfter, "20"}});
    case 7:
        return foreignReply(
            429, page,
            {{header::retryAfter, retryAfter}, {"Date", server::httpDate(m_server.clock().now())}});
    case 8: return foreignReply(200, {});
    case 9: return serverReply(201, "{\"entryId\":7}");
    case 10: return foreignReply(204, {});
    case 11: return foreignReply(401, page);
    case 12: return foreignReply(422, "{\"detail\":\"no\"}");
    case 13: return foreignReply(410, page);
    default: return foreignReply(200, page);
    }
}

TransportReply SimulatedNetwork::randomTransientError(const TransportRequest &request)
{
    const bool isSession = !isRecordRequest(request) && request.method == "POST";
    const QList retryAfter = {
        std::pair<QByteArray, QByteArray>(header::retryAfter, QByteArray::number(1 + randomInt(600)))};
    switch (randomInt(isSession ? 6 : 12)) {
    case 0:
    case 1: return problemReply(503, "STORAGE_UNAVAILABLE", retryAfter);
    case 2:
    case 3: return problemReply(429, "RATE_LIMITED", retryAfter);
    case 4: return problemReply(408, "REQUEST_TIMEOUT");
    case 6: return problemReply(409, "OPERATION_IN_PROGRESS", retryAfter);
    case 7: return problemReply(424, "DEPENDENCY_FAILED");
    case 8: return problemReply(401, "TOKEN_EXPIRED");
    case 9: return problemReply(401, "UNAUTHENTICATED");
    case 10: return problemReply(403, "ACCOUNT_MISMATCH");
    default: return problemReply(500, "INTERNAL_ERROR");
    }
}

TransportReply SimulatedNetwork::randomRejection()
{
    switch (randomInt(4)) {
    case 0: return problemReply(403, "FORBIDDEN");
    case 1: return problemReply(413, "PAYLOAD_TOO_LARGE");
    case 2: return problemReply(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
    default: return problemReply(422, "VALIDATION_FAILED");
    }
}

} // namespace daybook
