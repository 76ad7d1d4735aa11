#include "tests/integration/systemfixture.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QUuid>

namespace daybook {

namespace {

constexpr const char *defaultPassword = "a long password";

QStringList signInCommand(const ServerProcess &server, const QString &username)
{
    return {QStringLiteral("sign-in"),
            QStringLiteral("--server"),
            server.url().toString(),
            QStringLiteral("--username"),
            username,
            QStringLiteral("--keep-session-in-file")};
}

} // namespace

SystemFixture::SystemFixture()
{
    const QString ana = QStringLiteral("ana");
    m_ready = server.addAccount(ana, QString::fromLatin1(defaultPassword)) && server.start() &&
              signIn(ana, defaultPassword).exitCode == 0;
}

ProcessResult SystemFixture::signIn(const QString &username, const QByteArray &userPassword) const
{
    return client.runCli(signInCommand(server, username), userPassword + '\n');
}

bool SystemFixture::signInOn(const Installation &device) const
{
    return device.runCli(signInCommand(server, QStringLiteral("ana")), QByteArray(defaultPassword) + '\n')
               .exitCode == 0;
}

ProcessResult SystemFixture::add(const QString &value, const QStringList &options,
                                 const QString &tracker) const
{
    return client.runCli(QStringList{QStringLiteral("add"), tracker, value, QStringLiteral("--json")} +
                         options);
}

QString SystemFixture::addEntry(const QString &value) const
{
    return add(value).json().value(QLatin1String("clientEntryId")).toString();
}

ProcessResult SystemFixture::sync(const QStringList &options) const
{
    return client.runCli(QStringList{QStringLiteral("sync")} + options);
}

QString SystemFixture::syncState(const QString &id) const
{
    return client.runCli({QStringLiteral("show"), id, QStringLiteral("--json")})
        .json()
        .value(QLatin1String("syncState"))
        .toString();
}

QJsonArray SystemFixture::operations(const QString &id) const
{
    return client.runCli({QStringLiteral("show"), id, QStringLiteral("--json")})
        .json()
        .value(QLatin1String("operations"))
        .toArray();
}

QHash<QString, SystemFixture::ServerEntry> SystemFixture::serverEntries(const QString &username) const
{
    QHash<QString, ServerEntry> entries;
    const QString name = QUuid::createUuid().toString();
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
        database.setDatabaseName(m_folder.filePath(QStringLiteral("server.sqlite")));
        database.setConnectOptions(QStringLiteral("QSQLITE_OPEN_READONLY"));
        if (!database.open())
            qFatal("Cannot open the server database");
        QSqlQuery query(database);
        query.prepare(QStringLiteral("SELECT e.record_id, e.fields, e.version, e.deleted FROM records e "
                                     "JOIN accounts a ON a.actor_id = e.actor_id WHERE a.username = ?"));
        query.addBindValue(username);
        if (!query.exec())
            qFatal("Cannot read the server's entries: %ls", qUtf16Printable(query.lastError().text()));
        while (query.next()) {
            const QUuid id = QUuid::fromRfc4122(query.value(0).toByteArray());
            const double value = entryNumber(QJsonDocument::fromJson(query.value(1).toByteArray()).object());
            entries.insert(id.toString(QUuid::WithoutBraces),
                           {qRound64(value * 1000), query.value(2).toLongLong(), query.value(3).toBool()});
        }
    }
    QSqlDatabase::removeDatabase(name);
    return entries;
}

} // namespace daybook
