#pragma once

#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/scriptedserver.h"

namespace daybook {

/// The whole system with real HTTP between its ends: the client's own network, and before the server a front
/// on this computer that does to each request what the test wants. On the client's clock passes only the time
/// that it waits for.
class HttpSystem
{
public:
    explicit HttpSystem(const SeededServer &seed);
    Q_DISABLE_COPY_MOVE(HttpSystem)

    /// The server's own answer.
    ScriptedServer::Step forward(const QByteArray &request);
    void restoreServer();
    /// As if the program had been started, again if it ran.
    void start();
    /// Lets replies come and waits end until \p isOver; false where it does not come to that.
    bool runUntil(const std::function<bool()> &condition);
    bool runUntilSynced();

    /// The transmissions of the last operation of an entry, without the access token.
    QList<QByteArray> transmissions(const ClientEntryId &id) const;
    /// As InProcessSystem's; each transmission of an operation was the same, too.
    QStringList violations() const;

    ScriptedServer::Handler handler; ///< what becomes of a request
    ScriptedServer proxy;
    Milliseconds deadline = requestTimeout; ///< of each exchange

private:
    InProcessSystem m_system;

public:
    SyncFixture &client = m_system.client;
    server::ServiceFixture &server = m_system.server;
};

/// A reply as it goes over the wire.
QByteArray serializeResponse(const TransportReply &reply);

} // namespace daybook
