#include "tests/simulation/simulatedserver.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "sync/server/common/response.h"
#include "tests/simulation/operationexchange.h"

#include <QFile>
#include <QSqlError>
#include <QSqlQuery>
#include <QUrlQuery>

namespace daybook {

namespace {

const QString connectionName = QStringLiteral("simulation-server");

QString usernameOf(Owner owner)
{
    return owner == Owner::Ann ? QStringLiteral("ann") : QStringLiteral("bob");
}

/// Whether an answer is held back is up to the network, whose time it is.
ServerRequest serverRequest(const TransportRequest &request)
{
    QUrl url = request.url;
    QUrlQuery query(url);
    query.removeAllQueryItems(QStringLiteral("wait"));
    url.setQuery(query);
    return {request.method, url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority), request.headers,
            request.body, QStringLiteral("127.0.0.1")};
}

constexpr std::array parts = {"", "-wal"}; ///< of a database; the rest is made anew

QString leftBehind(const ServiceFixture &fixture, const char *part)
{
    return fixture.databasePath() + QStringLiteral(".crashed") + QLatin1String(part);
}

} // namespace

ServerOrigin::ServerOrigin()
{
    ServiceFixture fixture;
    fixture.start();
    for (const Owner owner : bothOwners) {
        std::vector<Person> &persons = sessions[owner];
        persons.push_back(signUp(fixture, usernameOf(owner)));
        while (persons.size() < sessionsOfOwner)
            persons.push_back(signIn(fixture, usernameOf(owner), QLatin1String(passwordOfAll)));
        accountIds[owner] = QString::fromLatin1(persons.front().accountId);
    }
    fixture.stop();
    fixture.write(QStringLiteral("UPDATE token_pairs SET access_expires_at = 9e15 WHERE session_id IN "
                                 "(SELECT max(session_id) FROM sessions GROUP BY actor_id)"));
    database = fixture.databaseBytes();
}

SimulatedServer::SimulatedServer(const ServerOrigin &origin)
    : m_origin(origin),
      m_fixture(origin.database),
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

void SimulatedServer::backUp()
{
    m_fixture.stop();
    m_backup = m_fixture.databaseBytes();
    m_fixture.start();
}

bool SimulatedServer::restore()
{
    if (m_backup.isEmpty())
        return false;
    m_database.close();
    m_fixture.stop();
    QFile file(m_fixture.databasePath());
    if (!file.open(QIODevice::WriteOnly) || file.write(m_backup) != m_backup.size())
        qFatal("%s", qUtf8Printable(file.errorString()));
    file.close();
    m_fixture.start();
    if (!m_fixture.service().beginEpoch())
        qFatal("the restored database cannot be written to");
    openDatabase();
    return true;
}

/// What a killed process leaves on the disk is put aside; what this one does from here on never was.
void SimulatedServer::pass(CrashPoint point)
{
    if (m_crashAt != point)
        return;
    m_crashAt.reset();
    m_crashedAt = point;
    for (const char *part : parts)
        QFile::copy(m_fixture.databasePath() + QLatin1String(part), leftBehind(m_fixture, part));
}

void SimulatedServer::goOnAfterCrash()
{
    m_database.close();
    m_fixture.stop();
    for (const char *part : parts) {
        QFile::remove(m_fixture.databasePath() + QLatin1String(part));
        QFile::rename(leftBehind(m_fixture, part), m_fixture.databasePath() + QLatin1String(part));
    }
    m_fixture.start();
    openDatabase();
    m_crashedAt.reset();
}

TransportReply SimulatedServer::answer(const TransportRequest &request)
{
    const ServerRequest asked = serverRequest(request);
    const TransportReply reply = ask(asked);
    const std::optional<CrashPoint> crashedAt = m_crashedAt;
    if (crashedAt)
        goOnAfterCrash();
    const bool isCommitted = !crashedAt || crashedAt == CrashPoint::ServerCommitted;
    const bool isAnns = request.header(header::account) == m_origin.accountIds.at(Owner::Ann).toLatin1();
    for (const Told &told : isCommitted ? answersIn(request, reply) : QList<Told>()) {
        if (told.reply.status < 300 && told.reply.header(header::idempotentReplayed) == "false")
            executed(isAnns ? Owner::Ann : Owner::Bob, told.key);
    }
    if (!crashedAt)
        return reply;
    crashed(*crashedAt);
    return {};
}

TransportReply SimulatedServer::ask(const ServerRequest &request)
{
    ServerReply answered = m_fixture.ask(request);
    TransportReply reply;
    reply.end = TransportReply::End::Complete;
    reply.status = answered.status;
    reply.headers = std::move(answered.headers);
    if (!answered.contentType.isEmpty())
        reply.headers.emplaceBack("Content-Type", answered.contentType);
    reply.headers.emplaceBack(header::protocol, "1");
    reply.headers.emplaceBack("Date", httpDate(m_fixture.clock.now()));
    reply.body = answered.body;
    return reply;
}

void SimulatedServer::writeElsewhere(Owner owner, const ClientEntryId &id,
                                     const std::optional<EntryFields> &fields, const OperationId &operation)
{
    m_crashAt.reset(); // that device has no queue to try again from
    const std::optional<ServedEntry> entry = find(owner, id);
    if (!entry || entry->deleted)
        return;
    ServerRequest request = jsonRequest(fields ? "PUT" : "DELETE", path::entry(id),
                                        fields ? encodeUpdateEntry(*fields) : QByteArray());
    request.headers.emplaceBack(header::idempotencyKey, operation.toString().toLatin1());
    request.headers.emplaceBack("If-Match", versionTag(entry->version));
    if (const TransportReply reply = ask(asked(request, m_origin.sessions.at(owner).back()));
        reply.status >= 300)
        qFatal("the other device was refused: %s", reply.body.constData());
}

Person SimulatedServer::signInAgain(Owner owner)
{
    return signIn(m_fixture, usernameOf(owner), QLatin1String(passwordOfAll));
}

std::optional<ServedEntry> SimulatedServer::find(Owner owner, const ClientEntryId &id) const
{
    const std::vector<ServedEntry> found =
        select(owner, QStringLiteral(" AND e.client_entry_id = '%1'").arg(id.toString()));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

std::vector<ServedEntry> SimulatedServer::entries(Owner owner) const
{
    return select(owner, QStringLiteral(" ORDER BY e.change_number"));
}

std::vector<ServedEntry> SimulatedServer::select(Owner owner, const QString &condition) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    const QString sql =
        QStringLiteral("SELECT e.client_entry_id, e.version, e.deleted, e.value, e.recorded_at, "
                       "e.recorded_offset, e.category, e.note, e.last_operation_id FROM entries e "
                       "JOIN accounts a USING (actor_id) WHERE a.account_id = '%1'")
            .arg(m_origin.accountIds.at(owner));
    if (!query.exec(sql + condition))
        qFatal("%s", qUtf8Printable(query.lastError().text()));
    std::vector<ServedEntry> entries;
    while (query.next()) {
        ServedEntry entry;
        entry.id = ClientEntryId::fromString(query.value(0).toString()).value();
        entry.version = query.value(1).toLongLong();
        entry.deleted = query.value(2).toBool();
        entry.fields.value = DecimalValue::fromThousandths(query.value(3).toLongLong()).value();
        entry.fields.recordedAt = {fromEpochMilliseconds(query.value(4).toLongLong()),
                                   std::chrono::minutes(query.value(5).toInt())};
        entry.fields.category = query.value(6).toString();
        entry.fields.note = query.value(7).toString();
        entry.lastOperation = query.value(8).toString().toLatin1();
        entries.push_back(std::move(entry));
    }
    return entries;
}

} // namespace daybook
