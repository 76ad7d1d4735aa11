// daybook-servers COUNT [OPTION...]: so many daybook-server over one PostgreSQL of their own, as one server
// to whoever knows only its address. Each connection goes to the next of them, so that whatever comes again
// comes to another one.

#include "app/platform/terminationsignals.h"
#include "tests/support/postgresqlserver.h"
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
            qFatal("A server does not start.");
    }
    return servers;
}

/// What one end says goes to the other one, also that it has ended.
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
    PostgresqlServer postgresql;
    const Servers servers =
        startServers(QCoreApplication::arguments().value(1).toInt(), postgresql.createDatabase(),
                     options + QStringList{QStringLiteral("--registration"), QStringLiteral("open")});

    QTcpServer proxy;
    std::size_t next = 0;
    QObject::connect(&proxy, &QTcpServer::newConnection, &proxy, [&] {
        while (QTcpSocket *client = proxy.nextPendingConnection())
            connectTo(servers[next++ % servers.size()]->url(), client);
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
