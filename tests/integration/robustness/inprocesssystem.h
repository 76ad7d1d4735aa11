#pragma once

#include "tests/support/syncfixture.h"
#include "tests/sync/server/servicefixture.h"

#include <map>

namespace daybook {

/// The database of a server that knows one person, and that person's session: made once, since a password
/// takes its time, and used for many systems.
struct SeededServer
{
    QByteArray database;
    server::TestAccount user;

    static SeededServer create();
};

/// A client (store, queue, worker) and the server's handlers and storage in one process, with a network
/// between them that the test makes. Time passes only when told, on both clocks.
class InProcessSystem
{
public:
    using Network = std::function<TransportReply(const TransportRequest &)>;

    /// A request for an entry: when it was handed to the network, and what came back when.
    struct Exchange
    {
        TransportRequest request;
        Instant sentAt;
        int requestSequence = 0; ///< among all requests and replies
        TransportReply reply = {};
        Instant respondedAt = {};
        int responseSequence = 0; ///< 0 while nothing came

        QByteArray key() const { return headerValue(request, header::idempotencyKey); }
    };

    explicit InProcessSystem(const SeededServer &seed,
                             const QString &serverOrigin = QStringLiteral("https://sync.example"));
    Q_DISABLE_COPY_MOVE(InProcessSystem)

    /// The server's own answer.
    TransportReply forward(const TransportRequest &request);
    /// As if the program had been started, again if it ran.
    void start();
    /// Lets time pass: requests travel, replies come, waits end.
    void run(Milliseconds length);
    /// Lets time pass while the program is stopped: nothing happens, what is due is late.
    void sleep(Milliseconds length);

    const std::vector<Exchange> &exchanges() const { return m_exchanges; }
    /// How many requests bore this key.
    qsizetype sentCount(const QByteArray &key) const;
    /// What is the matter at either end or was with anything that was sent; empty where all is well: both
    /// stores are sound, each operation was executed once and never under way twice, each repeat was the same
    /// request, and what is shown as synced is what the server has.
    QStringList violations() const;

    SyncFixture client;
    server::ServiceFixture server;
    /// What becomes of a request, for an entry or for the session.
    Network network = [this](const TransportRequest &request) { return forward(request); };
    Milliseconds delay{}; ///< from a request for an entry to its reply; the server acts at once

private:
    struct PendingResponse
    {
        Instant at;
        size_t exchange = 0; ///< among all
        TransportReply reply;
    };

    void processRequests();
    bool processSessionRequests();
    void startExchange(size_t request);
    bool deliverDueResponse();
    void advanceTime(Milliseconds length);
    std::optional<Instant> nextEventAt() const;
    QStringList requestViolations() const;
    QStringList entryViolations() const;

    std::vector<Exchange> m_exchanges;
    std::map<size_t, PendingResponse> m_inFlight; ///< by the number of the client's request
    size_t m_processedCount = 0;                  ///< of the client's requests since its start
    int m_sequence = 0;
    int m_requestsSinceTick = 0; ///< requests since time passed
    QStringList m_violations;    ///< of what was seen on the way
};

} // namespace daybook
