#include "tests/simulation/simulatedserver.h"

#include "app/server/common/response.h"
#include "app/server/storage/storedids.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/network/requestbuilder.h"
#include "sync/record/fieldsjson.h"
#include "tests/simulation/operationexchange.h"
#include "tests/simulation/release.h"
#include "tests/support/storefixture.h"

#include <QFile>
#include <QSqlError>
#include <QSqlQuery>
#include <QUrlQuery>

namespace daybook {

namespace {

const QString connectionName = QStringLiteral("simulation-server");

QString usernameOf(UserName user)
{
    return user == UserName::Ann ? QStringLiteral("ann") : QStringLiteral("bob");
}

/// Removes the `wait` parameter, because SimulatedNetwork implements long polls in virtual time.
server::ServerRequest serverRequest(const TransportRequest &request)
{
    QUrl url = request.url;
    QUrlQuery query(url);
    query.removeAllQueryItems(QStringLiteral("wait"));
    url.setQuery(query);
    return {request.method, url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority), request.headers,
            request.body, QStringLiteral("127.0.0.1")};
}

constexpr std::array databaseSuffixes = {"", "-wal"}; ///< SQLite rebuilds the -shm file.

QString crashImagePath(const server::ServiceFixture &fixture, const char *suffix)
{
    return fixture.databasePath() + QStringLiteral(".crashed") + QLatin1String(suffix);
}

} // namespace

ServerSnapshot::ServerSnapshot()
{
    server::ServiceFixture fixture;
    fixture.start();
    for (const UserName user : allUsers) {
        std::vector<server::TestAccount> &userSessions = sessions[user];
        userSessions.push_back(server::signUp(fixture, usernameOf(user)));
        while (userSessions.size() < sessionsPerUser)
            userSessions.push_back(
                server::signIn(fixture, usernameOf(user), QLatin1String(simulationPassword)));
        accountIds[user] = QString::fromLatin1(userSessions.front().accountId);
    }
    fixture.stop();
    fixture.executeSql(QStringLiteral("UPDATE token_pairs SET access_expires_at = 9e15 WHERE session_id IN "
                                      "(SELECT max(session_id) FROM sessions GROUP BY actor_id)"));
    database = fixture.databaseBytes();
}

SimulatedServer::SimulatedServer(const ServerSnapshot &snapshot)
    : m_snapshot(snapshot),
      m_fixture(snapshot.database),
      m_database(QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), connectionName))
{
    m_fixture.start();
    m_database.setDatabaseName(m_fixture.databasePath());
    openDatabase();
}

void SimulatedServer::openDatabase()
{
    if (!m_database.open())
        qFatal("%s", qUtf8Printable(m_database.lastError().text()));
}

SimulatedServer::~SimulatedServer()
{
    m_database = {};
    QSqlDatabase::removeDatabase(connectionName);
}

void SimulatedServer::restart()
{
    m_fixture.stop();
    m_fixture.start();
}

SimulatedServer::Backup SimulatedServer::backUp()
{
    QSqlQuery checkpoint(QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), m_database);
    if (!checkpoint.next() || checkpoint.value(0).toBool())
        qFatal("Cannot checkpoint the server's database.");
    return {m_fixture.databaseBytes(), m_content, m_lastChangeNumbers};
}

void SimulatedServer::restore(const Backup &backup, bool isAnnounced)
{
    m_database.close(); // SQLite removes the WAL when the last connection closes.
    m_fixture.stop();
    QFile file(m_fixture.databasePath());
    if (!file.open(QIODevice::WriteOnly) || file.write(backup.database) != backup.database.size())
        qFatal("%s", qUtf8Printable(file.errorString()));
    file.close();
    m_fixture.start();
    if (isAnnounced && !m_fixture.service().beginEpoch())
        qFatal("Cannot write to the restored database.");
    openDatabase();
    m_content = backup.content;
    m_lastChangeNumbers = backup.lastChangeNumbers;
}

void SimulatedServer::readChanges(UserName user)
{
    qint64 &last = m_lastChangeNumbers[user];
    const QString condition = QStringLiteral(" AND change_number > %1 ORDER BY change_number").arg(last);
    for (const ServerSideRecord &record : select(user, condition)) {
        if (m_content.contains(record.id))
            onRecordChanged(m_content.value(record.id), record);
        m_content.insert(record.id, record);
        last = record.changeNumber;
    }
}

/// Simulates a crash by copying the database files. recoverFromCrash() restores the copy, which discards all
/// later writes.
void SimulatedServer::handleFailpoint(Failpoint point)
{
    if (m_crashAt != point)
        return;
    m_crashAt.reset();
    m_crashedAt = point;
    for (const char *suffix : databaseSuffixes)
        QFile::copy(m_fixture.databasePath() + QLatin1String(suffix), crashImagePath(m_fixture, suffix));
}

void SimulatedServer::recoverFromCrash()
{
    m_database.close();
    m_fixture.stop();
    for (const char *suffix : databaseSuffixes) {
        QFile::remove(m_fixture.databasePath() + QLatin1String(suffix));
        QFile::rename(crashImagePath(m_fixture, suffix), m_fixture.databasePath() + QLatin1String(suffix));
    }
    m_fixture.start();
    openDatabase();
    m_crashedAt.reset();
}

TransportReply SimulatedServer::handleRequest(const TransportRequest &request)
{
    return interceptRequest ? interceptRequest(request) : process(request);
}

TransportReply SimulatedServer::process(const TransportRequest &request)
{
    const server::ServerRequest convertedRequest = serverRequest(request);
    const TransportReply reply = execute(convertedRequest);
    const std::optional<Failpoint> crashedAt = m_crashedAt;
    if (crashedAt)
        recoverFromCrash();
    const bool isCommitted = !crashedAt || crashedAt == Failpoint::ServerCommitted;
    const bool isAnn = request.header(header::account) == m_snapshot.accountIds.at(UserName::Ann).toLatin1();
    const UserName user = isAnn ? UserName::Ann : UserName::Bob;
    if (request.method != "GET")
        readChanges(user);
    for (const OperationExchange &exchange :
         isCommitted ? splitExchanges(request, reply) : QList<OperationExchange>()) {
        if (exchange.reply.status < 300 && exchange.reply.header(header::idempotentReplayed) == "false")
            onExecuted(user, exchange.key);
    }
    if (!crashedAt)
        return reply;
    onCrashed(*crashedAt);
    return {};
}

TransportReply SimulatedServer::execute(const server::ServerRequest &request)
{
    server::ServerResponse response = m_fixture.send(request);
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = response.status;
    reply.headers = std::move(response.headers);
    if (!response.contentType.isEmpty())
        reply.headers.emplaceBack("Content-Type", response.contentType);
    reply.headers.emplaceBack(header::protocol, protocolVersion);
    reply.headers.emplaceBack("Date", server::httpDate(m_fixture.clock.now()));
    reply.body = response.body;
    return reply;
}

void SimulatedServer::writeFromExternalDevice(UserName user, const ServerSideRecord &record,
                                              const RecordRequest &change, const OperationId &operation)
{
    m_crashAt.reset(); // The external device cannot retry.
    const Collection &collection = latestCollection(record.collection);
    server::ServerRequest request =
        server::jsonRequest(change.type == OperationType::Update ? "PUT" : "DELETE",
                            path::record(collection, record.id), encodeRecordRequest(change));
    request.headers.emplaceBack(header::idempotencyKey, operation.toString().toLatin1());
    request.headers.emplaceBack("If-Match", versionTag(record.version));
    if (const TransportReply reply =
            execute(server::authenticated(request, m_snapshot.sessions.at(user).back()));
        reply.status >= 300)
        qFatal("The server rejected the external write: %s", reply.body.constData());
    readChanges(user);
}

server::TestAccount SimulatedServer::createSession(UserName user)
{
    return server::signIn(m_fixture, usernameOf(user), QLatin1String(simulationPassword));
}

std::optional<ServerSideRecord> SimulatedServer::find(const RecordId &id) const
{
    return m_content.contains(id) ? std::optional(m_content.value(id)) : std::nullopt;
}

std::vector<ServerSideRecord> SimulatedServer::records(UserName user) const
{
    return select(user, QStringLiteral(" ORDER BY change_number"));
}

std::vector<ServerSideRecord> SimulatedServer::select(UserName user, const QString &condition) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    const QString sql =
        QStringLiteral(
            "SELECT record_id, collection, version, deleted, fields, last_operation_id, change_number "
            "FROM records JOIN accounts a USING (actor_id) WHERE a.account_id = '%1'")
            .arg(m_snapshot.accountIds.at(user));
    if (!query.exec(sql + condition))
        qFatal("%s", qUtf8Printable(query.lastError().text()));
    std::vector<ServerSideRecord> records;
    while (query.next()) {
        ServerSideRecord record;
        record.id = RecordId(QUuid::fromRfc4122(query.value(0).toByteArray()));
        record.collection = query.value(1).toString();
        record.version = query.value(2).toLongLong();
        record.deleted = query.value(3).toBool();
        if (!record.deleted)
            record.fields =
                unwrap(decodeFields(latestCollection(record.collection), query.value(4).toByteArray()));
        record.lastOperation = server::unpackKey(query.value(5).toByteArray());
        record.changeNumber = query.value(6).toLongLong();
        records.push_back(std::move(record));
    }
    return records;
}

} // namespace daybook
