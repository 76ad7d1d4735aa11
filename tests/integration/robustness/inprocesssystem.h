#pragma once

#include "tests/app/server/servicefixture.h"
#include "tests/support/syncfixture.h"

#include <map>

namespace daybook {

/// A server database with one account, and that account's tokens.
///
/// Password hashing is slow, so tests create it once and reuse it.
struct SeededServer
{
    QByteArray database;
    server::TestAccount user;

    static SeededServer create();
};

/// Runs \p sql on the database of \p server, in which it can use a table `entries` with the columns `id`,
/// `version`, `deleted`, `value` (in thousandths), `recorded_at` and `note`. See ServiceFixture::querySql().
QString queryEntries(const server::ServiceFixture &server, const QString &sql);

/// Runs a client and the server's handlers and storage in one process, connected by a scripted network.
///
/// Both clocks advance only in run() and sleep().
class InProcessSystem
{
public:
    using Network = std::function<TransportReply(const TransportRequest &)>;

    /// An entry request and its response.
    struct Exchange
    {
        TransportRequest request;
        Instant sentAt;
        int requestSequence = 0; ///< Position among all requests and responses.
        TransportReply reply = {};
        Instant respondedAt = {};
        int responseSequence = 0; ///< 0 until the response arrives.

        QByteArray key() const { return headerValue(request, header::idempotencyKey); }
    };

    explicit InProcessSystem(const SeededServer &seed,
                             const QString &serverOrigin = QStringLiteral("https://sync.example"),
                             const Schema &schema = daybookSchema());
    Q_DISABLE_COPY_MOVE(InProcessSystem)

    /// Passes \p request to the server and returns its response.
    TransportReply forward(const TransportRequest &request);
    /// Starts or restarts the client.
    void start();
    /// Advances time by \p length while delivering requests and responses and firing timers.
    void run(Milliseconds length);
    /// Advances time by \p length without running the client, as during a system suspend.
    void sleep(Milliseconds length);

    const std::vector<Exchange> &exchanges() const { return m_exchanges; }
    /// Returns the number of requests sent with the idempotency key \p key.
    qsizetype sentCount(const QByteArray &key) const;
    /// Returns a message for each violated invariant:
    /// - The client's database passes its integrity check.
    /// - Each operation is executed once and is never in flight twice.
    /// - Each retry repeats the same request.
    /// - Each synced entry matches the server state.
    QStringList violations() const;

    SyncFixture client;
    server::ServiceFixture server;
    /// Produces the response to each request.
    Network network = [this](const TransportRequest &request) { return forward(request); };
    Milliseconds delay{}; ///< The latency of entry responses. The server executes a request immediately.

private:
    struct PendingResponse
    {
        Instant at;
        size_t exchange = 0; ///< Index into m_exchanges.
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
    std::map<size_t, PendingResponse> m_inFlight; ///< Keyed by the transport's request index.
    size_t m_processedCount = 0;                  ///< Requests processed since the client started.
    int m_sequence = 0;
    int m_requestsSinceTick = 0; ///< Requests since the clock last advanced.
    QStringList m_violations;    ///< Violations detected while running.
};

} // namespace daybook
