#pragma once

#include "tests/support/syncfixture.h"
#include "tests/sync/server/servicefixture.h"

#include <map>

namespace daybook {

/// The database of a server that knows one person, and that person's session: made once, since a password
/// takes its time, and used for many systems.
struct KnownPerson
{
    QByteArray database;
    Person person;

    static KnownPerson signedUp();
};

/// A client (store, queue, worker) and the server's handlers and storage in one process, with a network
/// between them that the test makes. Time passes only when told, on both clocks.
class WholeSystem
{
public:
    using Network = std::function<TransportReply(const TransportRequest &)>;

    /// A request for an entry: when it was handed to the network, and what came back when.
    struct Exchange
    {
        TransportRequest request;
        Instant sentAt;
        int sentNumber = 0; ///< among all requests and replies
        TransportReply reply = {};
        Instant answeredAt = {};
        int answeredNumber = 0; ///< 0 while nothing came

        QByteArray key() const { return headerOf(request, header::idempotencyKey); }
    };

    explicit WholeSystem(const KnownPerson &known,
                         const QString &serverOrigin = QStringLiteral("https://sync.example"));
    Q_DISABLE_COPY_MOVE(WholeSystem)

    /// The server's own answer.
    TransportReply ask(const TransportRequest &request);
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
    QStringList complaints() const;

    SyncWorld client;
    ServiceFixture server;
    /// What becomes of a request, for an entry or for the session.
    Network network = [this](const TransportRequest &request) { return ask(request); };
    Milliseconds delay{}; ///< from a request for an entry to its reply; the server acts at once

private:
    struct Due
    {
        Instant at;
        size_t exchange = 0; ///< among all
        TransportReply reply;
    };

    void carry();
    bool carrySession();
    void take(size_t request);
    bool deliver();
    void pass(Milliseconds length);
    std::optional<Instant> nextEventAt() const;
    QStringList complaintsAboutRequests() const;
    QStringList complaintsAboutEntries() const;

    std::vector<Exchange> m_exchanges;
    std::map<size_t, Due> m_underWay; ///< by the number of the client's request
    size_t m_carried = 0;             ///< of the client's requests since its start
    int m_number = 0;
    int m_atOnce = 0;         ///< requests since time passed
    QStringList m_complaints; ///< of what was seen on the way
};

} // namespace daybook
