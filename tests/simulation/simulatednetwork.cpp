#include "tests/simulation/simulatednetwork.h"

#include "sync/protocol/changemessages.h"
#include "sync/protocol/endpoints.h"
#include "sync/server/common/response.h"
#include "sync/store/syncstore.h"
#include "tests/simulation/operationexchange.h"
#include "tests/support/batchreply.h"

namespace daybook {

namespace {

using std::chrono::seconds;

constexpr seconds longestJourney{20}; ///< of a request whose sender is gone, too

TransportReply noReply(int status = 0)
{
    TransportReply reply;
    reply.end = TransportReply::End::NoReply;
    reply.status = status;
    return reply;
}

bool isAboutEntries(const TransportRequest &request)
{
    return request.url.path().startsWith(QLatin1String(path::entries)) || isBatch(request);
}

} // namespace

const char *name(Mishap mishap)
{
    switch (mishap) {
    case Mishap::None: return "none";
    case Mishap::NotConnected: return "not connected";
    case Mishap::LoseRequest: return "request lost";
    case Mishap::LoseReply: return "reply lost";
    case Mishap::CutReply: return "reply cut";
    case Mishap::Late: return "late";
    case Mishap::Twice: return "arrived twice";
    case Mishap::Foreign: return "foreign answer";
    case Mishap::Gateway: return "gateway gave up";
    case Mishap::Trouble: return "server in trouble";
    case Mishap::Refusal: return "refused";
    }
    return nullptr;
}

struct Network::Exchange
{
    std::shared_ptr<Process> process;
    TransportRequest request;
    Transport::Handler handler; ///< empty once answered or aborted
    Mishap mishap = Mishap::None;
    Milliseconds sentAt{};
    QByteArrayList keys = {};
    bool isHeldBack = false;
};

class Network::Way final : public Transport
{
public:
    Way(Network &network, std::shared_ptr<Process> process, std::function<bool()> isPluggedIn)
        : m_network(network),
          m_process(std::move(process)),
          m_isPluggedIn(std::move(isPluggedIn))
    {
    }

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override
    {
        const auto exchange =
            std::make_shared<Exchange>(Exchange{m_process, request, std::move(handler),
                                                m_network.chooseMishap(request), m_network.m_schedule.now()});
        for (const TransportRequest &operation : operationsIn(request))
            exchange->keys.append(operation.header(header::idempotencyKey));
        m_network.m_open.push_back(exchange);
        m_network.sent(m_process, request);
        m_network.begin(exchange, m_network.isUp && m_isPluggedIn());
        return std::make_unique<Call>(exchange);
    }

    bool takesBatches() const override { return true; }

private:
    struct Call final : TransportCall
    {
        explicit Call(std::shared_ptr<Exchange> sent) : exchange(std::move(sent)) {}
        ~Call() override { exchange->handler = nullptr; }
        std::shared_ptr<Exchange> exchange;
    };

    Network &m_network;
    std::shared_ptr<Process> m_process;
    std::function<bool()> m_isPluggedIn;
};

Network::Network(Schedule &schedule, Random &random, SimulatedServer &server, Coverage &coverage)
    : m_schedule(schedule),
      m_random(random),
      m_server(server),
      m_coverage(coverage)
{
    for (const Mishap mishap : allMishaps)
        m_coverage.expect(QLatin1String("network: ") + QLatin1String(name(mishap)));
}

std::unique_ptr<Transport> Network::transportFor(std::shared_ptr<Process> process,
                                                 std::function<bool()> isPluggedIn)
{
    return std::make_unique<Way>(*this, std::move(process), std::move(isPluggedIn));
}

Milliseconds Network::between(int from, int to) { return Milliseconds(from + dice(to - from)); }

/// A refusal for good is about an operation; of a session it would be the person's password.
Mishap Network::chooseMishap(const TransportRequest &request)
{
    int throwOf1000 = dice(1000);
    for (const Mishap mishap : allMishaps) {
        const int share = weather.perMille[static_cast<size_t>(mishap)];
        if (mishap != Mishap::None && throwOf1000 < share)
            return mishap == Mishap::Refusal && (request.method == "GET" || !isAboutEntries(request))
                       ? Mishap::None
                       : mishap;
        throwOf1000 -= mishap == Mishap::None ? 0 : share;
    }
    return Mishap::None;
}

/// Who was stopped may still read the entry that an answer was about, while another one sends the operation.
int Network::countUnderWay(const QByteArray &key) const
{
    return static_cast<int>(std::count_if(m_open.begin(), m_open.end(), [&](const auto &open) {
        const auto exchange = open.lock();
        return exchange && exchange->handler && exchange->process->isAlive() &&
               exchange->sentAt + leaseLength > m_schedule.now() && exchange->keys.contains(key) &&
               exchange->request.method != "GET";
    }));
}

void Network::begin(const std::shared_ptr<Exchange> &exchange, bool connects)
{
    if (!connects)
        exchange->mishap = Mishap::NotConnected;
    m_coverage.count(QLatin1String("network: ") + QLatin1String(name(exchange->mishap)));
    const Milliseconds deadline = exchange->request.deadline;
    switch (exchange->mishap) {
    case Mishap::NotConnected: {
        TransportReply reply;
        reply.end = TransportReply::End::NotConnected;
        return endLater(exchange, between(1, 50), reply);
    }
    case Mishap::LoseRequest: return endLater(exchange, deadline, lateReply());
    case Mishap::Foreign: return endLater(exchange, between(5, 400), foreignAnswer());
    case Mishap::Trouble: return endLater(exchange, between(5, 400), troubled(exchange->request));
    case Mishap::Refusal: return endLater(exchange, between(5, 400), refused());
    case Mishap::Late: {
        const Milliseconds lostAfter = between(100, static_cast<int>(deadline.count()));
        endLater(exchange, lostAfter, lateReply());
        return m_schedule.after(lostAfter +
                                    between(0, static_cast<int>(Milliseconds(longestJourney).count())),
                                [this, exchange] { arrive(exchange); });
    }
    case Mishap::Twice:
        m_schedule.after(between(500, static_cast<int>(Milliseconds(longestJourney).count())),
                         [this, exchange] { m_server.answer(exchange->request); });
        break;
    case Mishap::None:
    case Mishap::LoseReply:
    case Mishap::CutReply:
    case Mishap::Gateway: break;
    }
    const int slowest = dice(20) == 0 ? static_cast<int>(Milliseconds(longestJourney).count()) : 400;
    m_schedule.after(between(2, slowest), [this, exchange] { arrive(exchange); });
}

void Network::arrive(const std::shared_ptr<Exchange> &exchange)
{
    if (!isUp) // it was on its way when the server went
        return endLater(exchange, between(1, 2000), noReply());
    const TransportReply reply = m_server.answer(exchange->request);
    if (holdBack(exchange, reply))
        return;
    switch (exchange->mishap) {
    case Mishap::Late: return;
    case Mishap::LoseReply:
        return endLater(exchange, dice(2) == 0 ? between(1, 100) : between(5000, 9000), noReply());
    case Mishap::CutReply: return endLater(exchange, between(2, 400), noReply(reply.status));
    case Mishap::Gateway:
        return endLater(exchange, between(2, 400),
                        foreignReply(dice(2) == 0 ? 502 : 504, "<html>Bad gateway</html>"));
    default: return endLater(exchange, between(2, 400), reply);
    }
}

/// That nothing has changed is said when the time that the request gives is over.
bool Network::holdBack(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply)
{
    const auto page = reply.status == 200 && exchange->request.url.path() == QLatin1String(path::changes)
                          ? decodeChangePage(reply.body)
                          : std::nullopt;
    const Milliseconds left =
        exchange->sentAt + exchange->request.deadline - exchangeDeadline - m_schedule.now();
    if (!page || !page->changes.empty() || left <= Milliseconds(0))
        return false;
    exchange->isHeldBack = true;
    m_schedule.after(left, [this, exchange] {
        if (std::exchange(exchange->isHeldBack, false))
            arrive(exchange);
    });
    return true;
}

void Network::tellWhoWaits()
{
    for (const auto &open : m_open) {
        const auto exchange = open.lock();
        if (exchange && exchange->handler && std::exchange(exchange->isHeldBack, false))
            m_schedule.after(between(1, 50), [this, exchange] { arrive(exchange); });
    }
}

void Network::endLater(const std::shared_ptr<Exchange> &exchange, Milliseconds delay,
                       const TransportReply &reply)
{
    m_schedule.after(delay, [this, exchange, reply] {
        exchange->process->run([this, exchange, reply] { end(exchange, reply); });
    });
}

void Network::end(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply)
{
    const Transport::Handler handler = std::exchange(exchange->handler, nullptr);
    if (!handler)
        return;
    m_open.erase(
        std::remove_if(m_open.begin(), m_open.end(), [](const auto &open) { return open.expired(); }),
        m_open.end());
    delivered(*exchange->process, {exchange->request, reply, exchange->mishap},
              [&handler, &reply] { handler(reply); });
}

TransportReply Network::foreignAnswer()
{
    const QByteArray page = "<!doctype html><title>Sign in</title>";
    const QByteArray later = httpDate(m_server.clock().now() + between(1000, 120'000));
    switch (dice(15)) {
    case 0: return foreignReply(302, page, {{"Location", "https://portal.example/"}});
    case 1: return foreignReply(403, page);
    case 2: return foreignReply(404, page);
    case 3: return foreignReply(407, page);
    case 4: return foreignReply(500, page);
    case 5: return foreignReply(502, page);
    case 6: return foreignReply(503, page, {{header::retryAfter, "20"}});
    case 7:
        return foreignReply(429, page,
                            {{header::retryAfter, later}, {"Date", httpDate(m_server.clock().now())}});
    case 8: return foreignReply(200, {});
    case 9: return ownReply(201, "{\"entryId\":7}");
    case 10: return foreignReply(204, {});
    case 11: return foreignReply(401, page);
    case 12: return foreignReply(422, "{\"detail\":\"no\"}");
    case 13: return foreignReply(410, page);
    default: return foreignReply(200, page);
    }
}

TransportReply Network::troubled(const TransportRequest &request)
{
    const bool isSession = !isAboutEntries(request) && request.method == "POST";
    const QList later = {
        std::pair<QByteArray, QByteArray>(header::retryAfter, QByteArray::number(1 + dice(600)))};
    switch (dice(isSession ? 6 : 12)) {
    case 0:
    case 1: return problemReply(503, "STORAGE_UNAVAILABLE", later);
    case 2:
    case 3: return problemReply(429, "RATE_LIMITED", later);
    case 4: return problemReply(408, "REQUEST_TIMEOUT");
    case 6: return problemReply(409, "OPERATION_IN_PROGRESS", later);
    case 7: return problemReply(424, "DEPENDENCY_FAILED");
    case 8: return problemReply(401, "TOKEN_EXPIRED");
    case 9: return problemReply(401, "UNAUTHENTICATED");
    case 10: return problemReply(403, "ACCOUNT_MISMATCH");
    default: return problemReply(500, "INTERNAL_ERROR");
    }
}

TransportReply Network::refused()
{
    switch (dice(4)) {
    case 0: return problemReply(403, "FORBIDDEN");
    case 1: return problemReply(413, "PAYLOAD_TOO_LARGE");
    case 2: return problemReply(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
    default: return problemReply(422, "VALIDATION_FAILED");
    }
}

} // namespace daybook
