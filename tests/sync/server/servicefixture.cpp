#include "tests/sync/server/servicefixture.h"

#include "sync/server/storage/database.h"
#include "tests/support/postgresqlserver.h"

#include <QFile>
#include <QSqlRecord>

namespace daybook {
namespace {

/// Where all databases of this test are; null where each is an SQLite file.
PostgresqlServer *postgresql()
{
    static const auto server =
        qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? std::make_unique<PostgresqlServer>() : nullptr;
    return server.get();
}

/// Runs \p sql on a connection of its own.
QString run(const QString &where, const QString &sql)
{
    const auto database = Database::open(where);
    if (!database)
        qFatal("%s", qUtf8Printable(database.error().detail));
    if (!(*database)->isShared())
        (*database)->run("PRAGMA foreign_keys = OFF"); // a test may damage what it likes
    const QByteArray bytes = sql.toUtf8();
    QSqlError error;
    QSqlQuery *query = (*database)->prepared(bytes.constData(), error);
    if (query == nullptr || !query->exec())
        qFatal("%s", qUtf8Printable((query == nullptr ? error : query->lastError()).text()));
    QStringList lines;
    while (query->next()) {
        QStringList columns;
        for (int column = 0; column < query->record().count(); ++column)
            columns.append(query->value(column).toString());
        lines.append(columns.join(QLatin1Char(' ')));
    }
    return lines.join(QStringLiteral("; "));
}

} // namespace

ServiceFixture::ServiceFixture(const QByteArray &database)
{
    options.databasePath = databasePath();
    options.registrationOpen = true;
    if (postgresql() != nullptr) {
        options.databasePath = postgresql()->newDatabase(QString::fromLatin1(database));
        return;
    }
    QFile file(databasePath());
    if (!database.isEmpty() && (!file.open(QIODevice::WriteOnly) || file.write(database) != database.size()))
        qFatal("%s", qUtf8Printable(file.errorString()));
}

ServiceFixture::~ServiceFixture() = default;

void ServiceFixture::start()
{
    auto opened = Service::open(options, clock);
    if (!opened)
        qFatal("%s", qUtf8Printable(opened.error().detail));
    m_service = std::move(opened).value();
}

void ServiceFixture::stop() { m_service.reset(); }

QByteArray ServiceFixture::databaseBytes() const
{
    if (postgresql() != nullptr)
        return options.databasePath.toLatin1();
    QFile file(databasePath());
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s", qUtf8Printable(file.errorString()));
    return file.readAll();
}

ServerReply ServiceFixture::ask(const ServerRequest &request) { return askAtOnce(request).get(); }

std::future<ServerReply> ServiceFixture::askAtOnce(const ServerRequest &request)
{
    return daybook::askAtOnce(*m_service, request);
}

QString ServiceFixture::read(const QString &sql) const { return run(options.databasePath, sql); }

void ServiceFixture::write(const QString &sql) const { run(options.databasePath, sql); }

std::future<ServerReply> askAtOnce(Service &service, const ServerRequest &request)
{
    const auto answer = std::make_shared<std::promise<ServerReply>>();
    service.handle(request, [answer](ServerReply reply) { answer->set_value(std::move(reply)); });
    return answer->get_future();
}

ServerRequest jsonRequest(const QByteArray &method, const QByteArray &target, const QByteArray &body)
{
    ServerRequest request{method, target, {}, body, QStringLiteral("127.0.0.1")};
    if (!body.isEmpty())
        request.headers.emplaceBack("Content-Type", "application/json");
    return request;
}

ServerRequest asked(ServerRequest request, const Person &person)
{
    request.headers.emplaceBack("Authorization", "Bearer " + person.accessToken);
    request.headers.emplaceBack("Daybook-Account", person.accountId);
    return request;
}

QByteArray headerOf(const ServerReply &reply, const char *name)
{
    for (const auto &[lineName, value] : reply.headers) {
        if (lineName == name)
            return value;
    }
    return {};
}

QString codeOf(const ServerReply &reply)
{
    const auto problem = decodeProblem(reply.body, reply.status);
    return problem ? QString(info(problem->code).name) : QString();
}

Person signIn(ServiceFixture &fixture, const QString &username, const QString &password)
{
    return personOf(fixture.ask(jsonRequest("POST", "/v1/sessions", encodeSignIn({username, password, {}}))));
}

Person signUp(ServiceFixture &fixture, const QString &username)
{
    const QString password = QStringLiteral("a long secret");
    fixture.ask(jsonRequest("POST", "/v1/accounts", encodeSignUp({username, password, username})));
    return signIn(fixture, username, password);
}

Person personOf(const ServerReply &session)
{
    const auto resource = decodeSession(session.body);
    if (!resource)
        qFatal("No session: %d %s", session.status, session.body.constData());
    return {resource->account.accountId.toLatin1(), resource->accessToken.toLatin1(),
            resource->refreshToken.toLatin1()};
}

} // namespace daybook
