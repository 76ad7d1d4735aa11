#include "tests/app/server/servicefixture.h"

#include "app/server/storage/storedids.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/postgresqlserver.h"

#include <QFile>

namespace daybook::server {
namespace {

/// Returns the shared PostgreSQL server, or null if the tests use SQLite.
PostgresqlServer *postgresql()
{
    static const auto server =
        qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? std::make_unique<PostgresqlServer>() : nullptr;
    return server.get();
}

std::unique_ptr<Database> openConnection(const QString &location)
{
    auto database = Database::open(location);
    if (!database)
        qFatal("%s", qUtf8Printable(database.error().detail));
    return std::move(database).value();
}

/// Runs \p sql on a separate connection.
QString runSql(const QString &location, const QString &sql)
{
    const auto database = openConnection(location);
    if (!database->hasConcurrentWriters())
        database->run("PRAGMA foreign_keys = OFF"); // Lets tests corrupt the data.
    const auto rows = database->query(qUtf8Printable(sql), {});
    QStringList lines;
    while (rows->next()) {
        QStringList columns;
        for (int column = 0; column < rows->columnCount(); ++column)
            columns.append(rows->text(column));
        lines.append(columns.join(QLatin1Char(' ')));
    }
    if (rows->failure())
        qFatal("Cannot execute %s", qUtf8Printable(sql));
    return lines.join(QStringLiteral("; "));
}

} // namespace

ServiceFixture::ServiceFixture(const QByteArray &database)
{
    options.databaseLocation = databasePath();
    options.schema = {{entryCollection()}};
    options.registrationOpen = true;
    options.signUpsPerHour = 0;
    if (postgresql() != nullptr) {
        options.databaseLocation = postgresql()->createDatabase(QString::fromLatin1(database));
        return;
    }
    QFile file(databasePath());
    if (!database.isEmpty() && (!file.open(QIODevice::WriteOnly) || file.write(database) != database.size()))
        qFatal("%s", qUtf8Printable(file.errorString()));
}

ServiceFixture::~ServiceFixture() = default;

void ServiceFixture::start()
{
    auto openResult = Service::open(options, clock);
    if (!openResult)
        qFatal("%s", qUtf8Printable(openResult.error().detail));
    m_service = std::move(openResult).value();
}

void ServiceFixture::stop() { m_service.reset(); }

QByteArray ServiceFixture::databaseBytes() const
{
    if (postgresql() != nullptr)
        return options.databaseLocation.toLatin1();
    QFile file(databasePath());
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s", qUtf8Printable(file.errorString()));
    return file.readAll();
}

ServerResponse ServiceFixture::send(const ServerRequest &request) { return sendAsync(request).get(); }

std::future<ServerResponse> ServiceFixture::sendAsync(const ServerRequest &request)
{
    return server::sendAsync(*m_service, request);
}

QString ServiceFixture::querySql(const QString &sql) const { return runSql(options.databaseLocation, sql); }

void ServiceFixture::executeSql(const QString &sql) const { runSql(options.databaseLocation, sql); }

std::vector<OwnedRecord> ServiceFixture::records() const
{
    const auto database = openConnection(options.databaseLocation);
    Transaction transaction(*database, Transaction::Access::Read);
    std::vector<OwnedRecord> records;
    Rows rows = transaction.execute("SELECT username, actor_id, record_id FROM records"
                                    " JOIN accounts USING (actor_id) ORDER BY username, record_id");
    while (rows.next()) {
        const RecordRepository repository(transaction, options.schema, rows.integer(1));
        records.push_back(
            {rows.text(0), rows.required(repository.find(rows.required(unpackRecordId(rows.bytes(2)))))});
    }
    if (transaction.hasFailed())
        qFatal("Cannot read the records.");
    return records;
}

std::future<ServerResponse> sendAsync(Service &service, const ServerRequest &request)
{
    const auto promise = std::make_shared<std::promise<ServerResponse>>();
    service.handle(request, [promise](ServerResponse response) { promise->set_value(std::move(response)); });
    return promise->get_future();
}

ServerRequest jsonRequest(const QByteArray &method, const QByteArray &target, const QByteArray &body)
{
    ServerRequest request{method, target, {}, body, QStringLiteral("127.0.0.1"), true};
    if (!body.isEmpty())
        request.headers.emplaceBack("Content-Type", "application/json");
    return request;
}

ServerRequest authenticated(ServerRequest request, const TestAccount &account)
{
    request.headers.emplaceBack("Authorization", "Bearer " + account.accessToken);
    request.headers.emplaceBack("Daybook-Account", account.accountId);
    return request;
}

QByteArray headerValue(const ServerResponse &response, const char *name)
{
    for (const auto &[lineName, value] : response.headers) {
        if (lineName == name)
            return value;
    }
    return {};
}

QString problemCode(const ServerResponse &response)
{
    const auto problem = decodeProblem(response.body, response.status);
    return problem ? QString(problemInfo(problem->code).name) : QString();
}

TestAccount signIn(ServiceFixture &fixture, const QString &username, const QString &password)
{
    return accountFromSession(
        fixture.send(jsonRequest("POST", "/v1/sessions", encodeSignIn({username, password, {}}))));
}

TestAccount signUp(ServiceFixture &fixture, const QString &username)
{
    const QString password = QStringLiteral("a long secret");
    fixture.send(jsonRequest("POST", "/v1/accounts", encodeSignUp({username, password, username})));
    return signIn(fixture, username, password);
}

TestAccount accountFromSession(const ServerResponse &session)
{
    const auto resource = decodeSession(session.body);
    if (!resource)
        qFatal("No session: %d %s", session.status, session.body.constData());
    return {resource->account.accountId.toLatin1(), resource->accessToken.toLatin1(),
            resource->refreshToken.toLatin1()};
}

} // namespace daybook::server
