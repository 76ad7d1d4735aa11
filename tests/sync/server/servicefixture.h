#pragma once

#include "sync/protocol/messages.h"
#include "sync/server/service.h"
#include "tests/support/fakeclock.h"

#include <QTemporaryDir>

#include <future>

namespace daybook::server {

/// A service on a database of its own, asked without sockets. The database is an SQLite file in a temporary
/// folder; with DAYBOOK_TEST_POSTGRESQL in the environment it is one of a PostgreSQL that the test starts.
class ServiceFixture
{
public:
    /// \p database: an earlier one's databaseBytes(), to start from.
    explicit ServiceFixture(const QByteArray &database = {});
    ~ServiceFixture();

    /// Opens the service, on the database of an earlier one where there was one.
    void start();
    /// Ends the service; everything is in the one file then.
    void stop();
    /// The database, or on PostgreSQL its address, for other fixtures to start from.
    QByteArray databaseBytes() const;

    /// Asks and waits for the answer.
    ServerResponse send(const ServerRequest &request);
    std::future<ServerResponse> sendAsync(const ServerRequest &request);
    /// The rows of the query as text: columns separated by blanks, rows by `; `.
    QString querySql(const QString &sql) const;
    void executeSql(const QString &sql) const;

    Service &service() { return *m_service; }
    QString databasePath() const { return m_folder.filePath(QStringLiteral("server.sqlite")); }

    FakeClock clock;
    ServiceOptions options;

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Service> m_service;
};

/// Asks without waiting for the answer.
std::future<ServerResponse> sendAsync(Service &service, const ServerRequest &request);

/// Somebody with an account and a session.
struct TestAccount
{
    QByteArray accountId;
    QByteArray accessToken;
    QByteArray refreshToken;
};

ServerRequest jsonRequest(const QByteArray &method, const QByteArray &target, const QByteArray &body);
/// With the person's Authorization and Daybook-Account.
ServerRequest authenticated(ServerRequest request, const TestAccount &account);
QByteArray headerValue(const ServerResponse &response, const char *name);
/// The code of a problem; empty for any other reply.
QString problemCode(const ServerResponse &response);
TestAccount signIn(ServiceFixture &fixture, const QString &username, const QString &password);
/// Makes the account `username` with the password `a long secret` and signs in.
TestAccount signUp(ServiceFixture &fixture, const QString &username);
TestAccount accountFromSession(const ServerResponse &session);

} // namespace daybook::server
