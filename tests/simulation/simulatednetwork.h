#pragma once

#include "sync/core/random.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatedprocess.h"
#include "tests/simulation/simulatedserver.h"

namespace daybook {

/// What can happen to one exchange.
enum class Mishap {
    None,
    NotConnected, ///< nothing gets out
    LoseRequest,  ///< it never arrives, and nobody says so
    LoseReply,    ///< the server acts, nothing comes back
    CutReply,     ///< the server acts, the connection breaks in the middle of its answer
    Late,         ///< the server acts when nobody waits for it any more
    Twice,        ///< it arrives twice, the second time later
    Foreign,      ///< somebody else answers
    Gateway,      ///< the server acts, and a gateway says 502 or 504
    Trouble,      ///< the server cannot or will not, this time
    Refusal,      ///< the server refuses for good
};
inline constexpr std::array allMishaps = {
    Mishap::None,     Mishap::NotConnected, Mishap::LoseRequest, Mishap::LoseReply,
    Mishap::CutReply, Mishap::Late,         Mishap::Twice,       Mishap::Foreign,
    Mishap::Gateway,  Mishap::Trouble,      Mishap::Refusal,
};
const char *name(Mishap mishap);

/// How likely what is, in per mille of the exchanges.
struct Weather
{
    std::array<int, allMishaps.size()> perMille{}; ///< of None: not looked at
};

/// An answer as it comes back to the process that asked.
struct Delivery
{
    const TransportRequest &request;
    const TransportReply &reply;
    Mishap mishap;
};

/// The way between all computers and the server.
class Network
{
public:
    Network(Schedule &schedule, Random &random, SimulatedServer &server, Coverage &coverage);

    Weather weather;
    bool isUp = true; ///< else nothing connects

    /// Called when a process asks.
    std::function<void(const std::shared_ptr<Process> &, const TransportRequest &)> sent;
    /// Called with each answer and with what has it handled.
    std::function<void(const Process &, const Delivery &, const std::function<void()> &)> delivered;

    /// Something has changed on the server: who waits for that hears of it.
    void tellWhoWaits();
    /// How many wait for an answer to the operation under a lease that cannot have ended.
    int countUnderWay(const QByteArray &key) const;

    /// How a process of one computer asks. \p isPluggedIn: whether that computer has a network.
    std::unique_ptr<Transport> transportFor(std::shared_ptr<Process> process,
                                            std::function<bool()> isPluggedIn);

private:
    class Way;
    struct Exchange;

    Mishap chooseMishap(const TransportRequest &request);
    void begin(const std::shared_ptr<Exchange> &exchange, bool connects);
    void arrive(const std::shared_ptr<Exchange> &exchange);
    bool holdBack(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply);
    void endLater(const std::shared_ptr<Exchange> &exchange, Milliseconds delay, const TransportReply &reply);
    void end(const std::shared_ptr<Exchange> &exchange, const TransportReply &reply);
    TransportReply foreignAnswer();
    TransportReply troubled(const TransportRequest &request);
    TransportReply refused();
    Milliseconds between(int from, int to);
    int dice(int sides) { return static_cast<int>(m_random.bits() % static_cast<quint64>(sides)); }

    Schedule &m_schedule;
    Random &m_random;
    SimulatedServer &m_server;
    Coverage &m_coverage;
    std::vector<std::weak_ptr<Exchange>> m_open;
};

} // namespace daybook
