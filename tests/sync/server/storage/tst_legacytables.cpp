#include "sync/server/storage/database.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace daybook::server::tst_legacytables {

using namespace Qt::StringLiterals;

/// Tests the upgrade of a database that a server with schema version 4 has written. See `version4/record`.
class TestLegacyTables : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<ServiceFixture>();
        const auto database = Database::open(m_fixture->options.databaseLocation).value();
        const QString dump = QString::fromUtf8(fixtureFile(".sql"));
        QVERIFY(!dump.isEmpty());
        for (const QString &statement : dump.split(";\n"_L1, Qt::SkipEmptyParts))
            QVERIFY2(database->run(qUtf8Printable(statement)), qPrintable(statement));
    }

    /// Covers replays, key reuse, receipts, cursors and sessions.
    void responsesAreUnchanged()
    {
        m_fixture->start();
        const QJsonArray exchanges = QJsonDocument::fromJson(fixtureFile(".json")).array();
        QCOMPARE(exchanges.size(), 17);
        for (const QJsonValue &exchange : exchanges) {
            const ServerResponse response = m_fixture->send(toRequest(exchange["request"_L1]));
            const QJsonValue expected = exchange["response"_L1];
            if (expected["headers"_L1]["Idempotent-Replayed"_L1] == "true"_L1)
                QCOMPARE(response.body, toBytes(expected["body"_L1]));
            else
                QCOMPARE(withoutWording(QString::fromUtf8(response.body)),
                         withoutWording(expected["body"_L1].toString()));
            QCOMPARE(response.status, expected["status"_L1].toInt());
            for (const QString &name : expected["headers"_L1].toObject().keys())
                QCOMPARE(headerValue(response, qPrintable(name)), toBytes(expected["headers"_L1][name]));
        }
        QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList());
    }

    void accountsAndWebhooksContinue()
    {
        m_fixture->start();
        const TestAccount bob = signIn(*m_fixture, u"\uFEFFbob"_s, u"a long secret"_s);
        QCOMPARE(m_fixture->records().back().username, u"\uFEFFbob"_s);
        QCOMPARE(m_fixture->send(makeRequest(update("k1", "\"1\"", "2"), bob)).status, 200);
        QCOMPARE(m_fixture->send(makeRequest(createNote("k2", "{}", entryTwo), bob)).status, 201);
        QCOMPARE(m_fixture->querySql(u"SELECT record_id FROM outbox ORDER BY event_number"_s).toLatin1(),
                 entryOne + "; " + entryOne + "; " + entryTwo);
        QVERIFY(m_fixture->service().purge());
        QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList());
    }

    void convertsMoreThanOneBatch()
    {
        const QString numbers =
            u"WITH RECURSIVE n(i) AS (SELECT 1001 UNION ALL SELECT i + 1 FROM n WHERE i < 2200) "_s;
        m_fixture->executeSql(numbers +
                              u"INSERT INTO entries SELECT actor_id, substr(client_entry_id, 1, 32) || i,"
                              " entry_id, 1, 0, i, 0, 0, '', '', 0, 0, i, 'k' || i FROM entries, n"
                              " WHERE last_operation_id = 'expired'"_s);
        m_fixture->executeSql(numbers +
                              u"INSERT INTO idempotency_records SELECT actor_id, 'k' || i, 1, fingerprint, 1,"
                              " status, 404, NULL, NULL, client_entry_id, '', 0, 0, 0, 0, 0"
                              " FROM idempotency_records, n WHERE operation_id = 'expired'"_s);
        m_fixture->start();
        QCOMPARE(m_fixture->querySql(u"SELECT count(*) FROM records"_s), u"1204"_s);
        QCOMPARE(m_fixture->querySql(u"SELECT count(*) FROM idempotency_records"_s), u"1208"_s);
    }

    void failedUpgradeChangesNothing()
    {
        ServiceOptions options = m_fixture->options;
        options.schema.collections.first().flatEndpoint->fields.removeLast();
        QVERIFY(!Service::open(options, m_fixture->clock));
        options.schema = {};
        QVERIFY(!Service::open(options, m_fixture->clock));
        QCOMPARE(Database::open(options.databaseLocation).value()->schemaVersion(), std::optional(4));
        responsesAreUnchanged();
    }

private:
    static QByteArray fixtureFile(const char *suffix)
    {
        const QString engine =
            qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? u"postgresql"_s : u"sqlite"_s;
        return fileContents(QFINDTESTDATA("version4/"_L1 + engine + QLatin1StringView(suffix)));
    }

    static QByteArray toBytes(const QJsonValue &text) { return text.toString().toUtf8(); }

    /// Removes the human-readable `title` and `detail` of a problem, which are not part of the protocol.
    static QString withoutWording(QString body)
    {
        // A new cursor has a checkpoint and another checksum, but the same change number.
        body.replace(QRegularExpression(u"[.][^.]*[.]([0-9]+)[.][0-9a-f]+\",\"hasMore"_s),
                     u".\\1\",\"hasMore"_s);
        return body.remove(QRegularExpression(u"\"(title|detail)\":\"[^\"]*\""_s));
    }

    static ServerRequest toRequest(const QJsonValue &recorded)
    {
        ServerRequest request = jsonRequest(toBytes(recorded["method"_L1]), toBytes(recorded["target"_L1]),
                                            toBytes(recorded["body"_L1]));
        for (const QString &name : recorded["headers"_L1].toObject().keys())
            request.headers.emplaceBack(name.toLatin1(), toBytes(recorded["headers"_L1][name]));
        return request;
    }

    std::unique_ptr<ServiceFixture> m_fixture;
};

DAYBOOK_TEST(TestLegacyTables)

} // namespace daybook::server::tst_legacytables

#include "tst_legacytables.moc"
