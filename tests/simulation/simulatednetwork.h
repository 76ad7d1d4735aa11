#pragma once

#include "sync/core/random.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatedprocess.h"
#include "tests/simulation/simulatedserver.h"

namespace daybook {

/// What can happen to one exchange.
enum class NetworkFault {
    None,
    NotConnected,     ///< nothing gets out
    LoseRequest,      ///< it never arrives, and nobody says so
    LoseReply,        ///< the server acts, nothing comes back
    TruncateReply,    ///< the server acts, the connection breaks in the middle of its answer
    DelayRequest,     ///< the server acts when nobody waits for it any more
    DuplicateRequest, ///< it arrives twice, the second time later
    ForeignReply,     ///< somebody else answers
    GatewayError,     ///< the server acts, and a gateway says 502 or 504
    TransientError,   ///< the server cannot or will not, this time
    Rejection,        ///< the server refuses for good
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

/// How likely what is, in per mille of the exchanges.
struct FaultRates
{
    std::array<int, allNetworkFaults.size()> perMille{}; ///< of None: not looked at
};

/// An answer as it comes back to the process that asked.
struct Delivery
{
    const TransportRequest &request;
    const TransportReply &reply;
    NetworkFault fault;
};

/// The way between all computers and the server.
class SimulatedNetwork
{
public:
    SimulatedNetwork(Scheduler &scheduler, Random &random, SimulatedServer &server, Coverage &coverage);

    FaultRates faultRates;
    bool isUp = true; ///< else nothing connects

    /// Called when a process asks.
    std::function<void(const std::shared_ptr<SimulatedProcess> &, const TransportRequest &)> onSent;
    /// Called with each answer and with what has it handled.
    std::function<void(const SimulatedProcess &, const Delivery &, const std::function<void()> &)>
        onDelivered;

    /// Something has changed on the server: who waits for that hears of it.
    void wakeLongPolls();
    /// How many wait for an answer to the operation under a lease that cannot have ended.
    int countInFlight(const QByteArray &key) const;

    /// How a process of one computer asks. \p isConnected: whether that computer has a network.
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
