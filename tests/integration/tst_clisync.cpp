#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_clisync {

/// Tests `daybook-cli sync` against a server process. Every test ends with an integrity check.
class TestCliSync : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void replaysLostResponse();
    void keepsChangesQueuedOverQuota();
    void retriesLostRequest();
    void failsIfPullIsImpossible();
    void captivePortalIsNoAcknowledgment();
    void manualSyncSkipsBackoff();
    void editSupersedesRejectedOperation();
    void rejectedEntryDoesNotBlockOthers();
    void proxyErrorForOldestEntryDoesNotEndSync();
    void sendsEditsAndDeletionsInOrder();
    void coalescesUnsentChanges();
    void sendsEditAfterLostResponse();
    void sendsEachEntryOnce();
    void unreachableServerDoesNotCountTowardBackoff();
    void reportsWrongPassword();
    void concurrentSyncsSendOnce();

private:
    std::unique_ptr<SystemFixture> m_system;
};

namespace {

const QString unknown = QStringLiteral("unknown");

} // namespace

void TestCliSync::init()
{
    m_system = std::make_unique<SystemFixture>();
    QVERIFY(m_system->isReady());
}

void TestCliSync::cleanup()
{
    const ProcessResult verifyResult = m_system->client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
    m_system.reset();
}

void TestCliSync::replaysLostResponse()
{
    const QString id = m_system->addEntry(QStringLiteral("120"));
    QCOMPARE(m_system->syncState(id), QStringLiteral("waiting"));
    const ProcessResult lostResponseResult =
        m_system->sync({QStringLiteral("--fault"), QStringLiteral("lose-reply")});
    QVERIFY2(lostResponseResult.exitCode == 3, lostResponseResult.description());
    QCOMPARE(m_system->syncState(id), QStringLiteral("awaiting_confirmation"));
    QCOMPARE(m_system->serverEntries().size(),
             1); // The server applied the operation, but the response was lost.

    const ProcessResult syncResult = m_system->sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
    QCOMPARE(m_system->syncState(id), QStringLiteral("synced"));
    const QJsonArray operations = m_system->operations(id);
    QCOMPARE(operations.size(), 1);
    const QJsonArray attempts = operationAttempts(operations, 0);
    QVERIFY(attempts.size() >= 2);
    QCOMPARE(stringField(attempts.first(), "result"), unknown);
    QCOMPARE(attempts.first().toObject().value(QLatin1String("replayed")).toBool(), false);
    QCOMPARE(stringField(attempts.last(), "result"), QStringLiteral("confirmed"));
    QCOMPARE(attempts.last().toObject().value(QLatin1String("replayed")).toBool(), true);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {120000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliSync::keepsChangesQueuedOverQuota()
{
    using namespace Qt::StringLiterals;
    const auto setQuota = [this](const QString &size) {
        return m_system->server.run({u"account"_s, u"quota"_s, size, u"--username"_s, u"ana"_s});
    };
    const Installation &client = m_system->client;
    const QString deletedId = m_system->addEntry(u"1"_s);
    QCOMPARE(m_system->sync().exitCode, 0);
    const Installation other(m_system->path(u"other"_s));
    QVERIFY(m_system->signInOn(other));
    QCOMPARE(other.runCli({u"add"_s, u"General"_s, u"2"_s}).exitCode, 0);
    QCOMPARE(other.runCli({u"sync"_s}).exitCode, 0);

    QCOMPARE(setQuota(u"1B"_s), 0);
    QStringList ids;
    for (int i = 0; i < 8; ++i) // Enough for a batch.
        ids.append(m_system->addEntry(u"3"_s));
    QCOMPARE(client.runCli({u"edit"_s, deletedId, u"--note"_s, u"blocked"_s}).exitCode, 0);
    const ProcessResult blocked = client.runCli({u"sync"_s});
    QCOMPARE(blocked.exitCode, 3);
    QVERIFY2(blocked.output.contains("sent: 0, received: 1") && blocked.errorOutput.contains("is full"),
             blocked.description());
    QVERIFY(client.runCli({u"status"_s}).output.contains("is full"));

    QCOMPARE(client.runCli({u"delete"_s, deletedId}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 3);
    QCOMPARE(m_system->serverEntries().size(), 2);
    QVERIFY(m_system->serverEntries().value(deletedId).deleted);

    QCOMPARE(setQuota(u"none"_s), 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const auto entries = m_system->serverEntries();
    QCOMPARE(entries.size(), 10);
    for (const QString &id : std::as_const(ids))
        QCOMPARE(entries.value(id), (SystemFixture::ServerEntry{3000, 1, false}));
    QVERIFY(!client.runCli({u"status"_s}).output.contains("is full"));
}

void TestCliSync::retriesLostRequest()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync({QStringLiteral("--fault"), QStringLiteral("lose-request")}).exitCode, 3);
    QVERIFY(m_system->serverEntries().isEmpty());
    QCOMPARE(m_system->sync().exitCode, 0);
    const QJsonArray attempts = operationAttempts(m_system->operations(id), 0);
    QCOMPARE(attempts.last().toObject().value(QLatin1String("replayed")).toBool(), false);
    QCOMPARE(m_system->serverEntries().size(), 1);
}

/// A script that exports after a successful sync relies on the local entries being up to date.
void TestCliSync::failsIfPullIsImpossible()
{
    QCOMPARE(m_system->sync().exitCode, 0);
    m_system->server.kill();
    const ProcessResult offline = m_system->sync();
    QVERIFY2(offline.exitCode == 1 && !offline.errorOutput.isEmpty(), offline.description());
}

void TestCliSync::captivePortalIsNoAcknowledgment()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync({QStringLiteral("--fault"), QStringLiteral("html")}).exitCode, 3);
    QCOMPARE(m_system->syncState(id), QStringLiteral("awaiting_confirmation"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->serverEntries().size(), 1);
}

void TestCliSync::manualSyncSkipsBackoff()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    const ProcessResult retryAfterResult =
        m_system->sync({QStringLiteral("--fault"), QStringLiteral("status=503,retry-after=3000")});
    QVERIFY2(retryAfterResult.exitCode == 3, retryAfterResult.description());
    const ProcessResult status =
        m_system->client.runCli({QStringLiteral("status"), QStringLiteral("--json")});
    QVERIFY2(
        !status.json().value(QLatin1String("queue")).toObject().value(QLatin1String("blockedUntil")).isNull(),
        status.description());
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->syncState(id), QStringLiteral("synced"));
}

void TestCliSync::editSupersedesRejectedOperation()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync({QStringLiteral("--fault"), QStringLiteral("status=422")}).exitCode, 4);
    QCOMPARE(m_system->syncState(id), QStringLiteral("needs_attention"));
    QCOMPARE(m_system->sync().exitCode, 4); // A rejected operation is not retried automatically.
    QCOMPARE(operationAttempts(m_system->operations(id), 0).size(), 1);
    QCOMPARE(m_system->client.runCli({QStringLiteral("edit"), id, QStringLiteral("2")}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const QJsonArray operations = m_system->operations(id);
    QCOMPARE(operations.size(), 2);
    QCOMPARE(stringField(operations[0], "state"), QStringLiteral("superseded"));
    QCOMPARE(stringField(operations[0], "supersededBy"), stringField(operations[1], "operationId"));
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {2000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliSync::rejectedEntryDoesNotBlockOthers()
{
    for (int i = 1; i <= 10; ++i)
        m_system->addEntry(QString::number(i));
    QCOMPARE(m_system
                 ->sync({QStringLiteral("--fault"), QStringLiteral("status=422,times=1"),
                         QStringLiteral("--fault"), QStringLiteral("status=413,times=1")})
                 .exitCode,
             4);
    QCOMPARE(m_system->serverEntries().size(), 8);
    const QJsonArray rejectedEntries = m_system->client
                                           .runCli({QStringLiteral("list"), QStringLiteral("--show"),
                                                    QStringLiteral("attention"), QStringLiteral("--json")})
                                           .json()
                                           .value(QLatin1String("entries"))
                                           .toArray();
    QCOMPARE(rejectedEntries.size(), 2);
}

void TestCliSync::proxyErrorForOldestEntryDoesNotEndSync()
{
    const Installation otherInstallation(m_system->path(QStringLiteral("other")));
    QVERIFY(m_system->signInOn(otherInstallation));
    const ProcessResult remote = otherInstallation.runCli(
        {QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1"), QStringLiteral("--json")});
    QCOMPARE(otherInstallation.runCli({QStringLiteral("sync")}).exitCode, 0);
    m_system->addEntry(QStringLiteral("2"));
    const QString newerEntryId = m_system->addEntry(QStringLiteral("3"));
    m_system->sync({QStringLiteral("--fault"), QStringLiteral("status=502,times=1")});
    QCOMPARE(m_system->syncState(newerEntryId), QStringLiteral("synced"));
    QCOMPARE(m_system->syncState(stringField(remote.json(), "clientEntryId")), QStringLiteral("synced"));
}

void TestCliSync::sendsEditsAndDeletionsInOrder()
{
    const QString keptEntryId = m_system->addEntry(QStringLiteral("1"));
    const QString deletedEntryId = m_system->addEntry(QStringLiteral("2"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->client.runCli({QStringLiteral("edit"), keptEntryId, QStringLiteral("1.5")}).exitCode,
             0);
    QCOMPARE(
        m_system->client.runCli({QStringLiteral("edit"), deletedEntryId, QStringLiteral("2.5")}).exitCode, 0);
    QCOMPARE(m_system->client.runCli({QStringLiteral("delete"), deletedEntryId}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const auto onServer = m_system->serverEntries();
    const SystemFixture::ServerEntry expected{1500, 2, false};
    QCOMPARE(onServer.value(keptEntryId), expected);
    QVERIFY(onServer.value(deletedEntryId).deleted);
    QCOMPARE(onServer.value(deletedEntryId).version, 2); // The deletion superseded the unsent edit.
}

void TestCliSync::coalescesUnsentChanges()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    for (const char *value : {"2", "3", "4"})
        QCOMPARE(m_system->client.runCli({QStringLiteral("edit"), id, QString::fromLatin1(value)}).exitCode,
                 0);
    const QString deletedEntryId = m_system->addEntry(QStringLiteral("9"));
    QCOMPARE(m_system->client.runCli({QStringLiteral("delete"), deletedEntryId}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {4000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliSync::sendsEditAfterLostResponse()
{
    const QString id = m_system->addEntry(QStringLiteral("70"));
    QCOMPARE(m_system->sync({QStringLiteral("--fault"), QStringLiteral("lose-reply")}).exitCode, 3);
    QCOMPARE(m_system->client.runCli({QStringLiteral("edit"), id, QStringLiteral("71")}).exitCode, 0);
    QCOMPARE(m_system->client.runCli({QStringLiteral("edit"), id, QStringLiteral("72")}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {72000, 2, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliSync::sendsEachEntryOnce()
{
    const int count = testSize(10, 50);
    QStringList ids;
    for (int i = 0; i < count; ++i)
        ids += m_system->addEntry(QString::number(i));
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->serverEntries().size(), count);
    for (const QString &id : ids) {
        const QJsonArray operations = m_system->operations(id);
        QCOMPARE(operations.size(), 1);
        QCOMPARE(operationAttempts(operations, 0).size(), 1);
    }
}

void TestCliSync::unreachableServerDoesNotCountTowardBackoff()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    m_system->server.kill();
    const ProcessResult result = m_system->sync();
    QVERIFY2(result.exitCode == 3, result.description());
    QCOMPARE(m_system->syncState(id), QStringLiteral("waiting"));
    for (const QJsonValue &attempt : operationAttempts(m_system->operations(id), 0)) {
        QCOMPARE(stringField(attempt, "result"), QStringLiteral("not_reachable"));
        QVERIFY(!attempt.toObject().value(QLatin1String("charged")).toBool());
    }
    QVERIFY(m_system->server.start());
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->serverEntries().size(), 1);
}

void TestCliSync::reportsWrongPassword()
{
    const ProcessResult result = m_system->signIn(QStringLiteral("ana"), "not the password");
    QVERIFY2(result.exitCode == 5, result.description());
    QVERIFY2(result.errorOutput.contains("password"), result.description());
    QCOMPARE(result.errorOutput.count('\n'), 1);
    QVERIFY(!result.errorOutput.contains("not the password"));
}

void TestCliSync::concurrentSyncsSendOnce()
{
    const int count = testSize(10, 30);
    for (int i = 0; i < count; ++i)
        m_system->addEntry(QString::number(i));
    const auto first = m_system->client.startCli({QStringLiteral("sync")});
    const auto second = m_system->client.startCli({QStringLiteral("sync")});
    QVERIFY(first->waitForFinished(60'000));
    QVERIFY(second->waitForFinished(60'000));
    QCOMPARE(m_system->sync().exitCode, 0); // Each process may have exited while the other was still sending.
    QCOMPARE(m_system->serverEntries().size(), count);
    const ProcessResult listResult =
        m_system->client.runCli({QStringLiteral("list"), QStringLiteral("--json")});
    for (const QJsonValue &entry : listResult.json().value(QLatin1String("entries")).toArray())
        QCOMPARE(operationAttempts(m_system->operations(stringField(entry, "clientEntryId")), 0).size(), 1);
}

DAYBOOK_TEST(TestCliSync)

} // namespace daybook::tst_clisync

#include "tst_clisync.moc"
