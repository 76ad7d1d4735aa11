// Usage: daybook-servers COUNT [OPTION...]
//
// Runs COUNT daybook-server processes on one private PostgreSQL database, behind a round-robin TCP proxy. A
// retry on a new connection therefore reaches a different process. With DAYBOOK_TEST_CITUS, the database is
// distributed.

#include "app/platform/terminationsignals.h"
#include "tests/support/cituscluster.h"
#include "tests/support/serverprocess.h"

#include <QCoreApplication>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTextStream>

#include <memory>

using namespace daybook;

namespace {

using Servers = std::vector<std::unique_ptr<ServerProcess>>;

Servers startServers(int count, const QString &database, const QStringList &options)
{
    Servers servers;
    for (int i = 0; i < count; ++i) {
        servers.push_back(std::make_unique<ServerProcess>(database, options));
        if (!servers.back()->start())
            qFatal("Cannot start a server process.");
    }
    return servers;
}

/// Forwards data from \p from to \p to, and closes \p to when \p from disconnects.
void forward(QTcpSocket *from, QTcpSocket *to)
{
    QObject::connect(from, &QTcpSocket::readyRead, to, [from, to] { to->write(from->readAll()); });
    QObject::connect(from, &QTcpSocket::stateChanged, to, [to](QAbstractSocket::SocketState state) {
        if (state == QAbstractSocket::UnconnectedState)
            to->disconnectFromHost();
    });
}

void connectTo(const QUrl &server, QTcpSocket *client)
{
    auto *socket = new QTcpSocket(client);
    forward(client, socket);
    forward(socket, client);
    QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    socket->connectToHost(server.host(), static_cast<quint16>(server.port()));
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList options = QCoreApplication::arguments().mid(2);
    std::optional<PostgresqlServer> postgresql;
    std::optional<CitusCluster> citus;
    const QString database = qEnvironmentVariableIsSet("DAYBOOK_TEST_CITUS")
                                 ? citus.emplace().url()
                                 : postgresql.emplace().createDatabase();
    if (ServerProcess first(database);
        citus && !(first.start() && first.terminate() == 0 && first.run({QStringLiteral("distribute")}) == 0))
        qFatal("Cannot distribute the database.");
    const Servers servers =
        startServers(QCoreApplication::arguments().value(1).toInt(), database,
                     options + QStringList{QStringLiteral("--registration"), QStringLiteral("open")});

    QTcpServer proxy;
    std::size_t nextServerIndex = 0;
    QObject::connect(&proxy, &QTcpServer::newConnection, &proxy, [&] {
        while (QTcpSocket *client = proxy.nextPendingConnection())
            connectTo(servers[nextServerIndex++ % servers.size()]->url(), client);
    });
    proxy.listen(QHostAddress::LocalHost);
    const TerminationSignals signals;
    QObject::connect(&signals, &TerminationSignals::received, &application, &QCoreApplication::quit);
    QTextStream(stdout) << "listening on http://127.0.0.1:" << proxy.serverPort() << Qt::endl;
    QCoreApplication::exec();

    int failures = 0;
    for (const auto &server : servers)
        failures += server->terminate() != 0;
    return failures + (servers.front()->run({QStringLiteral("check")}) != 0);
}
