#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_cliqueue {

using namespace Qt::StringLiterals;

/// Tests `daybook-cli queue` and `daybook-cli watch` against a server process.
class TestCliQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsOperationsInOrder()
    {
        const SystemFixture fixture;
        QVERIFY(fixture.isReady());
        const auto list = [&fixture](const QString &options) {
            QStringList rows;
            const QJsonObject json =
                fixture.client.runCli((u"queue --json "_s + options).split(u' ', Qt::SkipEmptyParts)).json();
            for (const QJsonValueConstRef row : json[u"operations"].toArray())
                rows << stringField(row, "recordId") + u' ' + stringField(row, "state");
            return json[u"hasMore"].toBool() ? rows << u"more"_s : rows;
        };
        const QString synced = fixture.addEntry(u"1"_s);
        const QString rejected = fixture.addEntry(u"2"_s);
        QCOMPARE(fixture.sync({u"--fault=status=422,record="_s + rejected.right(8)}).exitCode, 4);
        const QString pending = fixture.addEntry(u"3"_s);

        QCOMPARE(list({}), (QStringList{rejected + u" permanent_failed"_s, pending + u" pending"_s}));
        QCOMPARE(list(u"--limit 1"_s), (QStringList{rejected + u" permanent_failed"_s, u"more"_s}));
        QCOMPARE(list(u"--state pending --all"_s), QStringList{pending + u" pending"_s});
        QCOMPARE(list(u"--finished"_s), QStringList{synced + u" done"_s});
        const QByteArray text = fixture.client.runCli({u"queue"_s}).output;
        QVERIFY2(text.contains(stringField(fixture.operations(rejected)[0], "operationId").toLatin1()) &&
                     text.contains("attempts: 1  VALIDATION_FAILED"),
                 text);
    }

    void watchReportsEveryAttempt()
    {
        const SystemFixture fixture;
        QVERIFY(fixture.isReady());
        const QString id = fixture.addEntry(u"1"_s);
        const auto watch = fixture.client.startCli({u"watch"_s, u"--json"_s});
        QStringList events;
        QStringList attempts;
        const auto lastEvent = [&] {
            while (watch->canReadLine()) {
                const QJsonObject event = QJsonDocument::fromJson(watch->readLine()).object();
                if (event[u"event"] == "attempt"_L1)
                    attempts << stringField(event, "result") +
                                    (event[u"replayed"].toBool() ? " replayed"_L1 : ""_L1);
                else
                    events << (stringField(event, "event") + u' ' + stringField(event, "username") +
                               stringField(event, "recordId") + u' ' + stringField(event, "state"))
                                  .trimmed();
            }
            return events.isEmpty() ? QString() : events.last();
        };
        WAIT_COMPARE(lastEvent(), u"state %1 pending"_s.arg(id));
        QCOMPARE(events.first(), u"account ana"_s);

        fixture.sync({u"--fault=lose-reply,times=1"_s});
        QCOMPARE(fixture.sync().exitCode, 0);
        WAIT_COMPARE(lastEvent(), u"state %1 done"_s.arg(id));
        QCOMPARE(attempts, (QStringList{u"unknown"_s, u"confirmed replayed"_s}));

        QCOMPARE(fixture.client.runCli({u"sign-out"_s}).exitCode, 0);
        WAIT_COMPARE(lastEvent(), u"account"_s);
        watch->terminate();
        QVERIFY(watch->waitForFinished(testTimeoutMs));
        QCOMPARE(fixture.client.runCli({u"watch"_s, u"--timeout=1"_s}).exitCode, 0);
    }

    void lateRequestIsDeliveredWithinOneSync()
    {
        const SystemFixture fixture;
        QVERIFY(fixture.isReady());
        const QString id = fixture.addEntry(u"1"_s);
        const ProcessResult result = fixture.sync({u"--fault=late"_s});
        QVERIFY2(result.exitCode == 0, result.description());
        QCOMPARE(operationAttempts(fixture.operations(id), 0).size(), 2);
        QCOMPARE(fixture.serverEntries(),
                 (QHash<QString, SystemFixture::ServerEntry>{{id, {1000, 1, false}}}));
    }

    void gatewayErrorForOneRecordDoesNotBlockOthers()
    {
        const SystemFixture fixture;
        QVERIFY(fixture.isReady());
        const QString blocked = fixture.addEntry(u"1"_s);
        const QStringList others{fixture.addEntry(u"2"_s), fixture.addEntry(u"3"_s)};
        QCOMPARE(fixture.sync({u"--fault=status=503,record="_s + blocked}).exitCode, 3);
        QCOMPARE(fixture.serverEntries().size(), others.size());
        QVERIFY(!fixture.serverEntries().contains(blocked));
    }

    void faultsReachPullsAndReceipts()
    {
        const SystemFixture fixture;
        QVERIFY(fixture.isReady());
        const auto hitRequest = [&fixture](const QString &fault) {
            return stringField(fixture.sync({u"--json"_s, u"--fault"_s, fault}).json().value(u"faultHits")[0],
                               "request");
        };
        QCOMPARE(hitRequest(u"html,on=pull"_s), u"GET /v1/changes"_s);
        QVERIFY(
            fixture.sync({u"--fault=html,on=receipts"_s}).errorOutput.contains("No request was affected"));
        const QString id = fixture.addEntry(u"1"_s);
        QCOMPARE(hitRequest(u"lose-reply"_s), u"POST /v1/collections/entries/records"_s);
        QCOMPARE(fixture.client.runCli({u"discard"_s, id}).exitCode, 0);
        QCOMPARE(hitRequest(u"lose-reply,on=receipts"_s), u"DELETE /v1/receipts"_s);
        QCOMPARE(fixture.sync().exitCode, 0);
        QVERIFY(fixture.serverEntries().value(id).deleted);
    }
};

DAYBOOK_TEST(TestCliQueue)

} // namespace daybook::tst_cliqueue

#include "tst_cliqueue.moc"
