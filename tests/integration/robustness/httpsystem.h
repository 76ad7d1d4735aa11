#pragma once

#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/scriptedserver.h"

namespace daybook {

/// An InProcessSystem whose client uses real HTTP over loopback.
///
/// A scripted proxy in front of the server decides the response to each request. The client's clock advances
/// only while the client waits for a timer.
class HttpSystem
{
public:
    explicit HttpSystem(const SeededServer &seed);
    Q_DISABLE_COPY_MOVE(HttpSystem)

    /// Passes \p request to the server and returns its response.
    ScriptedServer::Step forward(const QByteArray &request);
    /// Makes the proxy forward all requests, with the default timeout.
    void restoreServer();
    /// Starts or restarts the client.
    void start();
    /// Delivers responses and fires timers until \p condition holds. Returns false on timeout.
    bool runUntil(const std::function<bool()> &condition);
    bool runUntilSynced();

    /// Returns each transmission of the entry's last operation, without the access token.
    QList<QByteArray> transmissions(const RecordId &id) const;
    /// Returns InProcessSystem::violations(), and also checks that all transmissions of an operation are
    /// identical.
    QStringList violations() const;

    ScriptedServer::Handler handler; ///< Produces the proxy's response to a request.
    ScriptedServer proxy;
    Milliseconds deadline = requestTimeout; ///< The timeout of each request.

private:
    InProcessSystem m_system;

public:
    SyncFixture &client = m_system.client;
    server::ServiceFixture &server = m_system.server;
};

/// Returns \p reply as an HTTP/1.1 message.
QByteArray serializeResponse(const TransportReply &reply);

} // namespace daybook
