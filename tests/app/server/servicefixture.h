#pragma once

#include "app/server/api/service.h"
#include "app/server/records/recordrepository.h"
#include "models/entry/entry.h"
#include "tests/support/fakeclock.h"

#include <QTemporaryDir>

#include <future>

namespace daybook::server {

/// A row of the table `records`, with the name of its account.
struct OwnedRecord
{
    QString username;
    StoredRecord record;
};

/// Runs a Service on a temporary database and sends it requests without sockets.
///
/// Uses SQLite, or a private PostgreSQL server if DAYBOOK_TEST_POSTGRESQL is set. The schema contains
/// entryCollection(), as in daybook-server.
class ServiceFixture
{
public:
    /// Starts from a copy of \p database, the databaseBytes() of another fixture, if it is not empty.
    explicit ServiceFixture(const QByteArray &database = {});
    ~ServiceFixture();

    /// Opens the service. The database is kept across restarts.
    void start();
    /// Destroys the service, which checkpoints an SQLite database into its main file.
    void stop();
    /// Returns the content of the SQLite file, or the URL of the PostgreSQL database.
    QByteArray databaseBytes() const;

    /// Sends \p request and blocks until the response arrives.
    ServerResponse send(const ServerRequest &request);
    std::future<ServerResponse> sendAsync(const ServerRequest &request);
    /// Returns the result of \p sql as text, with spaces between columns and `; ` between rows.
    QString querySql(const QString &sql) const;
    void executeSql(const QString &sql) const;
    /// Returns all records, including tombstones, ordered by username and ID.
    std::vector<OwnedRecord> records() const;

    Service &service() { return *m_service; }
    QString databasePath() const { return m_folder.filePath(QStringLiteral("server.sqlite")); }

    FakeClock clock;
    ServiceOptions options;

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Service> m_service;
};

/// Sends \p request to \p service without blocking.
std::future<ServerResponse> sendAsync(Service &service, const ServerRequest &request);

/// The ID and tokens of a signed-in account.
struct TestAccount
{
    QByteArray accountId;
    QByteArray accessToken;
    QByteArray refreshToken;
};

ServerRequest jsonRequest(const QByteArray &method, const QByteArray &target, const QByteArray &body);
/// Returns \p request with the Authorization and Daybook-Account headers of \p account.
ServerRequest authenticated(ServerRequest request, const TestAccount &account);
QByteArray headerValue(const ServerResponse &response, const char *name);
/// Returns the problem code of \p response, or an empty string if it is not a problem.
QString problemCode(const ServerResponse &response);
TestAccount signIn(ServiceFixture &fixture, const QString &username, const QString &password);
/// Creates the account \p username with the password `a long secret`, and signs in.
TestAccount signUp(ServiceFixture &fixture, const QString &username);
TestAccount accountFromSession(const ServerResponse &session);

} // namespace daybook::server
