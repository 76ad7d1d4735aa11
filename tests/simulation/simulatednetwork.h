#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatedprocess.h"
#include "tests/simulation/simulatedserver.h"

namespace daybook {

/// A fault that is injected into one request.
enum class NetworkFault {
    None,
    NotConnected,     ///< The connection fails.
    LoseRequest,      ///< The request is dropped and times out.
    LoseReply,        ///< The server handles the request, but the response is dropped.
    TruncateReply,    ///< The server handles the request, but the response is incomplete.
    DelayRequest,     ///< The server handles the request after the client has timed out.
    DuplicateRequest, ///< The server receives a delayed second copy of the request.
    ForeignReply,     ///< A proxy or captive portal responds instead of the server.
    GatewayError,     ///< The server handles the request, but a gateway responds with 502 or 504.
    TransientError,   ///< The server responds with a temporary error.
    Rejection,        ///< The server rejects the operation permanently.
};
inline constexpr std::array allNetworkFaults = {
    NetworkFault::None,
    NetworkFault::NotConnected,
    NetworkFault::LoseRequest,
    NetworkFault::LoseReply,
    NetworkFault::TruncateReply,
    NetworkFault::DelayRequest,
    NetworkFault::DuplicateRequest,
    NetworkFault::ForeignReply,
    NetworkFault::GatewayError,
    NetworkFault::TransientError,
    NetworkFault::Rejection,
};
const char *name(NetworkFault fault);

/// The probability of each fault, per thousand requests.
struct FaultRates
{
    std::array<int, allNetworkFaults.size()> perMille{}; ///< Indexed by fault; None is ignored.
};

/// A response that is about to be delivered to a client.
struct Delivery
{
    const TransportRequest &request;
    const TransportReply &reply;
    NetworkFault fault;
    Milliseconds sentAt = {};
    ServerContent serverRecords = {}; ///< The server's records when it responded.
};

/// Carries requests between the devices and the server, with random delays and faults.
class SimulatedNetwork
{
public:
    SimulatedNetwork(Scheduler &scheduler, Random &random, SimulatedServer &server, Coverage &coverage);

    FaultRates faultRates;
    bool isUp = true; ///< If false, all connections fail.

    /// Called when a process sends a request.
    std::function<void(const std::shared_ptr<SimulatedProcess> &, const TransportRequest &)> onSent;
    /// Called for each response. The callback must invoke its last argument to pass the response to the
    /// client.
    std::function<void(const SimulatedProcess &, const Delivery &, const std::function<void()> &)>
        onDelivered;

    /// Completes all held long polls. Call this after the server's data has changed.
    void wakeLongPolls();
    /// Returns the number of in-flight requests for operation \p key whose lease cannot have expired yet.
    int countInFlight(const QByteArray &key) const;

    /// Creates a transport for \p process. \p isConnected reports whether its device has a network
    /// connection.
    std::unique_ptr<Transport> createTransport(std::shared_ptr<SimulatedProcess> process,
                                               std::function<bool()> isConnected);

private:
    class Way;
    struct Exchange;

    NetworkFault chooseFault(const TransportRequest &request);
    void begin(const std::shared_ptr<Exchange> &exchange, bool canConnect);
    void arrive(const std::shared_ptr<Exchange> &exchange);
    bool holdLongPoll(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply);
    void finishLater(const std::shared_ptr<Exchange> &exchange, Milliseconds delay,
                     const TransportReply &reply);
    void finish(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply);
    TransportReply randomForeignReply();
    TransportReply randomTransientError(const TransportRequest &request);
    TransportReply randomRejection();
    Milliseconds randomDelay(int minMs, int maxMs);
    int randomInt(int bound) { return static_cast<int>(m_random.next64() % static_cast<quint64>(bound)); }

    Scheduler &m_scheduler;
    Random &m_random;
    SimulatedServer &m_server;
    Coverage &m_coverage;
    std::vector<std::weak_ptr<Exchange>> m_exchanges;
};

} // namespace daybook
