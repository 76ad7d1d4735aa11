#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/jsonsubset.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"
#include "tests/sync/server/rawclient.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>

namespace daybook::tst_version1 {

using namespace Qt::StringLiterals;

namespace {

/// The entries that `generate` has added to Ana's account and not deleted: note, tracker, values and label.
const QStringList enteredValues = {
    u"amount Food -1.859"_s,
    u"conflict Weight 73.1"_s,
    u"discarded Weight 78"_s,
    u"duration Sleep 7.5"_s,
    u"imported Scale 70.1"_s,
    u"imported-twin Scale 70.2"_s,
    u"imported-twin Scale 70.2"_s,
    u"in-flight Weight 82"_s,
    u"lost-create Weight 83"_s,
    u"lost-update Weight 76.5"_s,
    u"meter Power 1000 night=500"_s,
    u"new-meter Power 5 day:replaced=1010 night=2 night:replaced=505"_s,
    u"no-definition Mood 3"_s,
    u"pending-create Weight 84"_s,
    u"pending-update Weight 74.5"_s,
    u"quarantined Weight 81"_s,
    u"rejected Weight 80"_s,
    u"revised Weight 72.5"_s,
    u"sensor Weight 69.5"_s,
    u"synced Weight 71"_s,
    u"three-fields Blood Pressure 120 diastolic=80 pulse=64 아침"_s,
};

/// Runs \p command, whose arguments are separated by spaces, and returns its JSON output.
QJsonObject cli(const Installation &device, const QString &command, const QStringList &more = {},
                int exitCode = 0)
{
    const ProcessResult result =
        device.runCli(command.split(u' ') << more << u"--json"_s, "a long password\n");
    if (result.exitCode != exitCode)
        qWarning("%s: %s", qPrintable(command), result.description().constData()); // Fails the test.
    return result.json();
}

QStringList listedValues(const Installation &device)
{
    QStringList lines;
    for (const QJsonValue entry : cli(device, u"list --all"_s)["entries"_L1].toArray()) {
        QStringList parts{stringField(entry, "note"), stringField(entry, "tracker"),
                          QString::number(entry["value"_L1].toDouble())};
        for (const QString &key : entry["values"_L1].toObject().keys())
            parts += key + u'=' + QString::number(entry["values"_L1][key].toDouble());
        lines += (parts << stringField(entry, "label")).join(u' ').trimmed();
    }
    lines.sort();
    return lines;
}

QByteArray toJson(const QJsonValue &object)
{
    return QJsonDocument(object.toObject()).toJson(QJsonDocument::Compact);
}

/// Returns \p recorded with the random values, times and wording of \p actual. Adds each new random value to
/// \p replacements, so that later requests and responses must use it consistently.
QJsonValue withOpaqueValues(const QJsonValue &recorded, const QJsonValue &actual,
                            QMap<QString, QString> &replacements, const QString &key = {})
{
    static const QStringList random =
        u"Daybook-Checkpoint nextCursor entryId serverId id accountId token accessToken refreshToken"_s.split(
            u' ');
    static const QStringList varying = u"createdAt updatedAt lastUsedAt expiresAt title detail"_s.split(u' ');
    if (recorded.isArray()) {
        QJsonArray array = recorded.toArray();
        for (qsizetype i = 0; i < array.size(); ++i)
            array[i] = withOpaqueValues(recorded[i], actual[i], replacements);
        return array;
    }
    if (recorded.isObject()) {
        QJsonObject object = recorded.toObject();
        for (const QString &name : object.keys())
            object[name] = withOpaqueValues(recorded[name], actual[name], replacements, name);
        return object;
    }
    if (key == "changeNumber"_L1) // The first reading of a token now also stores the tracker that it means.
        return recorded.toInt() + 1;
    if (!recorded.isString() || actual.toString().isEmpty())
        return recorded;
    if (random.contains(key) && !replacements.contains(recorded.toString()))
        replacements.insert(recorded.toString(), actual.toString());
    return varying.contains(key) ? actual.toString()
                                 : replacements.value(recorded.toString(), recorded.toString());
}

} // namespace

/// Runs the current programs on the data of Daybook 1.0. See README.md.
///
/// The clocks of the programs are set to five minutes after the data was written, so that nothing expires.
class TestVersion1 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_clockOffset = m_manifest["time"_L1].toInteger() + 300 - QDateTime::currentSecsSinceEpoch();
        m_database = m_folder->filePath(u"server.sqlite"_s);
        if (m_postgresql) {
            m_database = m_postgresql->createDatabase();
            m_postgresql->run(u"psql"_s, {u"--set=ON_ERROR_STOP=1"_s, m_database},
                              fileContents(fixture(u"server.sql"_s)));
        } else {
            QVERIFY(QFile::copy(fixture(u"server.sqlite"_s), m_database));
        }
        m_server.emplace(m_database, QStringList(u"--registration=open"_s));
        m_server->setEnvironmentVariable(u"LD_PRELOAD"_s, QStringLiteral(DAYBOOK_FAKETIME));
        m_server->setEnvironmentVariable(u"FAKETIME"_s, QString::asprintf("%+lld", m_clockOffset));
        m_server->setEnvironmentVariable(u"FAKETIME_DONT_FAKE_MONOTONIC"_s, u"1"_s);
        QVERIFY(m_server->start());
    }

    void cleanup()
    {
        QCOMPARE(m_server->run({u"check"_s}), 0);
        QCOMPARE(m_server->terminate(), 0);
    }

    void showsSameData()
    {
        const Installation client = oldDevice(u"client"_s);
        QCOMPARE(listedValues(client), enteredValues);
        const QJsonArray commands = jsonFixture(u"outputs.json"_s).array();
        QCOMPARE(commands.size(), 13);
        for (const QJsonValue &command : commands) {
            const QJsonObject output =
                cli(client, command["arguments"_L1].toVariant().toStringList().join(u' '));
            QCOMPARE(toJson(restrictedTo(output, command["output"_L1])), toJson(command["output"_L1]));
        }
        cli(client, u"verify"_s);
        // A migration must not start a comparison of all records with the server.
        QCOMPARE(modifySqliteFile(client.dataFolder() + "/daybook.sqlite"_L1,
                                  u"UPDATE accounts SET repair_serial = 0 WHERE repair_serial <> 0"_s),
                 0);
    }

    void sendsQueueOnceWithStoredSession()
    {
        const Installation client = oldDevice(u"client"_s);
        cli(client, u"sync"_s, {}, 4);
        for (const char *note : {"lost-create", "lost-update"}) {
            const QJsonArray operations = cli(client, u"show"_s, {id(note)})["operations"_L1].toArray();
            QVERIFY2(operationAttempts(operations, int(operations.size()) - 1).last()["replayed"_L1].toBool(),
                     note);
        }
        cli(client, u"retry"_s, {id("rejected")});
        cli(client, u"discard"_s, {id("quarantined")});
        cli(client, u"undelete"_s, {id("quarantined")});
        cli(client, u"resolve --keep=mine"_s, {id("conflict")});
        cli(client, u"adopt"_s);
        cli(client, u"sync"_s);
        cli(client, u"verify --remote"_s);

        const Installation other = newDevice(u"other"_s);
        signInAndSync(other, u"ana"_s);
        QStringList expected = enteredValues + QStringList(u"local-only Steps 10"_s);
        expected.sort();
        QCOMPARE(listedValues(other), expected);
        QCOMPARE(cli(other, u"tracker list"_s), cli(client, u"tracker list"_s));
    }

    void completesSignOutAndKeepsUnsentEntry()
    {
        const Installation bob = oldDevice(u"bob"_s);
        QCOMPARE(listedValues(bob), QStringList());
        signInAndSync(bob, u"ana"_s); // Revokes Bob's previous session.
        signInAndSync(bob, u"bob"_s);
        QCOMPARE(cli(bob, u"device list"_s)["devices"_L1].toArray().size(), 1);
        QCOMPARE(listedValues(bob), QStringList(u"bob Weight 90"_s));
    }

    /// Covers the saved date order, equal rows, and a row that the user has deleted.
    void secondImportAddsNothing()
    {
        const Installation client = oldDevice(u"client"_s);
        cli(client, u"import --tracker=Scale"_s, {fixture(u"../scale.csv"_s)});
        QCOMPARE(listedValues(client), enteredValues);
    }

    void readsFile_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("backup.daybook") << u"restore --from-other-account"_s;
        QTest::newRow("snapshot.daybook") << u"restore --from-other-account"_s;
        QTest::newRow("export.json") << u"import"_s;
        QTest::newRow("export.csv") << u"import"_s;
    }
    void readsFile()
    {
        QFETCH(const QString, command);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        QVERIFY(QFile::copy(fixture("../sqlite/"_L1 + name), m_folder->filePath(name)));
        ServerProcess emptyServer(m_folder->filePath(u"empty.sqlite"_s), {u"--registration=open"_s});
        QVERIFY(emptyServer.start());
        const Installation device = newDevice(u"new"_s);
        cli(device, u"sign-up --username=ana --keep-session-in-file --server"_s,
            {emptyServer.url().toString()});
        QStringList expected = enteredValues;
        if (name.endsWith(".csv"_L1)) // Without definitions, the key of a renamed tracker becomes its name.
            expected.replaceInStrings(u"Blood Pressure"_s, u"Pressure"_s);
        for (int pass = 0; pass < 2; ++pass) {
            cli(device, command, {m_folder->filePath(name)});
            QCOMPARE(listedValues(device), expected);
        }
    }

    void refusesDataFromBeforeVersion1()
    {
        const Installation old = oldDevice(u"client"_s);
        const QString database = old.dataFolder() + "/daybook.sqlite"_L1;
        const QString snapshot = m_folder->filePath(u"snapshot.daybook"_s);
        QVERIFY(QFile::copy(fixture(u"../sqlite/snapshot.daybook"_s), snapshot));
        for (const QString &path : {database, snapshot})
            QVERIFY(modifySqliteFile(path, u"PRAGMA user_version = 10"_s) >= 0);
        const QByteArray before = fileContents(database) + fileContents(snapshot);
        for (const ProcessResult &result : {old.runCli({u"list"_s}), old.runCli({u"rescue"_s}),
                                            newDevice(u"new"_s).runCli({u"restore"_s, snapshot})}) {
            QVERIFY(result.exitCode != 0);
            QVERIFY2(result.description().contains("it with version 1.0 first"), result.description());
        }
        QVERIFY(fileContents(database) + fileContents(snapshot) == before);
    }

    void upgradedServerSchemaEqualsNewSchema()
    {
        const QString database =
            m_postgresql ? m_postgresql->createDatabase() : m_folder->filePath(u"new.sqlite"_s);
        QVERIFY(ServerProcess(database).addAccount(u"ana"_s, u"a long password"_s));
        QVERIFY(serverSchema(database).join(u' ').contains("idempotency_records"_L1));
        QCOMPARE(serverSchema(m_database), serverSchema(database));
    }

    void serverAnswersRecordedRequests()
    {
        const QJsonArray exchanges = jsonFixture(u"exchanges.json"_s).array();
        QVERIFY(exchanges.size() > 30);
        QMap<QString, QString> replacements{{u"skip=47-65"_s, u"skip=48-66"_s}}; // See withOpaqueValues().
        for (const QJsonValue &exchange : exchanges) {
            const server::RawResponse response = send(exchange["request"_L1], replacements);
            QJsonValue expected = exchange["response"_L1];
            QJsonObject headers;
            for (const QString &name : expected["headers"_L1].toObject().keys())
                headers[name] = QString::fromLatin1(response.header(name.toLatin1()));
            const QJsonValue body = QJsonDocument::fromJson(response.body).object();
            const QJsonObject actual{{u"status"_s, response.status},
                                     {u"headers"_s, headers},
                                     {u"body"_s, response.body.isEmpty() ? QJsonValue() : body}};
            if (headers.value("Idempotent-Replayed"_L1) == "true"_L1)
                QCOMPARE(body, expected["body"_L1]);
            expected = withOpaqueValues(expected, actual, replacements);
            QVERIFY2(restrictedTo(actual, expected) == expected, toJson(actual) + '\n' + toJson(expected));
        }
    }

private:
    QString fixture(const QString &name) const
    {
        return QFINDTESTDATA((m_postgresql ? "postgresql/"_L1 : "sqlite/"_L1) + name);
    }
    QJsonDocument jsonFixture(const QString &name) const
    {
        return QJsonDocument::fromJson(fileContents(fixture(name)));
    }
    QString id(const char *note) const { return stringField(m_manifest["ids"_L1], note); }

    /// Returns the definitions of all tables and indexes in the server database \p location.
    QStringList serverSchema(const QString &location) const
    {
        if (m_postgresql) {
            const QByteArray dump = m_postgresql->run(u"pg_dump"_s, {u"--schema-only"_s, location});
            // The psql commands in a dump have random arguments.
            return QString::fromUtf8(dump).split(u'\n').filter(QRegularExpression(uR"(^[^\\])"_s));
        }
        const auto removeConnection = qScopeGuard([&location] { QSqlDatabase::removeDatabase(location); });
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, location);
        database.setDatabaseName(location);
        QStringList definitions;
        if (!database.open())
            return definitions;
        for (QSqlQuery query(u"SELECT sql FROM sqlite_schema ORDER BY name"_s, database); query.next();)
            definitions += query.value(0).toString();
        return definitions;
    }

    Installation newDevice(const QString &name) const
    {
        Installation device(m_folder->filePath(name));
        device.setClockOffset(std::chrono::seconds(m_clockOffset));
        device.setEnvironment(u"TZ"_s, u"Europe/Berlin"_s);
        return device;
    }

    /// Copies the data folder \p name and its session, and adapts them to the port and the path of this run.
    Installation oldDevice(const QString &name) const
    {
        const Installation device = newDevice(name);
        const QDir data(device.dataFolder());
        const QDir sessions(m_folder->filePath(name + "/home/config/daybook/sessions"_L1));
        QDir().mkpath(data.path());
        QDir().mkpath(sessions.path());
        for (const QFileInfo &file : QDir(fixture(name)).entryInfoList(QDir::Files))
            QFile::copy(file.filePath(), data.filePath(file.fileName()));
        const QString origin = m_server->url().toString();
        modifySqliteFile(data.filePath(u"daybook.sqlite"_s),
                         u"UPDATE accounts SET server_origin = '%1' WHERE server_origin <> ''"_s.arg(origin));
        // Version 1.0 derives the name of the file, and of the keychain entry, in this way.
        const QString session = name + "-session.json"_L1;
        const QString scope = u"%1\n%2\n%3\n"_s.arg(data.canonicalPath(), origin,
                                                    jsonFixture(session)["account"_L1].toString());
        const QByteArray key = QCryptographicHash::hash(scope.toUtf8(), QCryptographicHash::Sha256).toHex();
        const QString path = sessions.filePath(QString::fromLatin1(key.left(32) + ".json"));
        QFile::copy(fixture(session), path);
        QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner);
        return device;
    }

    void signInAndSync(const Installation &device, const QString &username) const
    {
        cli(device, u"sign-in --keep-session-in-file --server"_s,
            {m_server->url().toString(), u"--username"_s, username});
        cli(device, u"sync"_s);
    }

    server::RawResponse send(const QJsonValue &request, const QMap<QString, QString> &replacements) const
    {
        QString head = stringField(request, "method") + u' ' + stringField(request, "target") +
                       " HTTP/1.1\r\nHost: localhost\r\n"_L1;
        for (const QString &name : request["headers"_L1].toObject().keys())
            head += name + ": "_L1 + request["headers"_L1][name].toString() + "\r\n"_L1;
        QStringList values = replacements.keys();
        std::sort(values.begin(), values.end(),
                  [](const auto &a, const auto &b) { return a.size() > b.size(); });
        for (const QString &value : values) // Longest first, because a cursor contains a checkpoint.
            head.replace(value, replacements[value]);
        const QByteArray body = stringField(request, "body").toUtf8();
        server::RawClient client(m_server->url());
        client.send(head.toUtf8() + "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body);
        return client.receive();
    }

    const std::unique_ptr<PostgresqlServer> m_postgresql =
        qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? std::make_unique<PostgresqlServer>() : nullptr;
    const QJsonObject m_manifest = jsonFixture(u"manifest.json"_s).object();
    qint64 m_clockOffset = 0; ///< in seconds
    std::optional<QTemporaryDir> m_folder;
    QString m_database; ///< of the server
    std::optional<ServerProcess> m_server;
};

DAYBOOK_TEST(TestVersion1)

} // namespace daybook::tst_version1

#include "tst_version1.moc"
