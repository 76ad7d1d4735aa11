#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/account/servercomparison.h"
#include "sync/network/networktransport.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QThread>

namespace daybook::tst_verifyremote {

using namespace Qt::StringLiterals;
using KindsById = QMap<QString, QString>;

/// Tests the comparison with a real server, and the output of `daybook-cli` after a server restore.
class TestVerifyRemote : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
    }

    void cleanup() { m_system.reset(); }

    void reportsAndRepairsEachKindOfDifference()
    {
        const QString missingOnServer = m_system->addEntry(u"1"_s);
        const QString different = m_system->addEntry(u"2"_s);
        const QString missingLocally = m_system->addEntry(u"3"_s);
        const QString notDownloaded = m_system->addEntry(u"4"_s);
        QCOMPARE(m_system->sync().exitCode, 0);
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        QCOMPARE(laptop.runCli({u"sync"_s}).exitCode, 0);
        QCOMPARE(laptop.runCli({u"delete"_s, notDownloaded}).exitCode, 0);
        QCOMPARE(laptop.runCli({u"sync"_s}).exitCode, 0);
        m_system->addEntry(u"5"_s);

        // A pending download is not a mismatch. The command also refreshes the expired token.
        QVERIFY(modifyServer(u"UPDATE token_pairs SET access_expires_at = 0"_s) > 0);
        ProcessResult result = verify();
        QVERIFY2(result.exitCode == 0, result.description());
        QCOMPARE(kinds(result), (KindsById{{notDownloaded, u"not_downloaded"_s}}));
        QCOMPARE(result.json().value(u"remote")[u"compared"].toInt(), 4);
        QCOMPARE(result.json().value(u"remote")[u"unsynced"].toInt(), 1);

        QCOMPARE(modifyServer(u"DELETE FROM records WHERE record_id = "_s + blob(missingOnServer)), 1);
        QCOMPARE(modifyServer(u"UPDATE records SET fields = json_set(fields, '$.values.value.number', 20) "
                              "WHERE record_id = "_s +
                              blob(different)),
                 1);
        QCOMPARE(modifySqliteFile(paths().databasePath(),
                                  u"DELETE FROM entries WHERE local_id = "_s + blob(missingLocally)),
                 1);
        result = verify();
        QVERIFY2(result.exitCode == 6, result.description());
        QCOMPARE(kinds(result), (KindsById{{missingOnServer, u"missing_on_server"_s},
                                           {different, u"different_content"_s},
                                           {missingLocally, u"missing_locally"_s},
                                           {notDownloaded, u"not_downloaded"_s}}));

        result = verify({u"--repair"_s});
        QVERIFY2(result.exitCode == 4, result.description());
        QCOMPARE(kinds(result), KindsById());
        QVERIFY(m_system->serverEntries().contains(missingOnServer));
        QCOMPARE(m_system->syncState(different), u"conflict"_s);
        QCOMPARE(m_system->syncState(missingLocally), u"synced"_s);
    }

    void ignoresChangesOfConcurrentSync()
    {
        const QString edited = m_system->addEntry(u"1"_s);
        const QString deleted = m_system->addEntry(u"2"_s);
        QCOMPARE(m_system->sync().exitCode, 0);
        bool hasSynced = false;
        const auto comparison = compare({[&](const Progress::Value &value) {
            if (value.count == 0) {
                QThread::msleep(60); // Ensures a call directly after the first page.
            } else if (!std::exchange(hasSynced, true)) {
                m_system->addEntry(u"3"_s);
                m_system->client.runCli({u"edit"_s, edited, u"10"_s});
                m_system->client.runCli({u"delete"_s, deleted});
                m_system->sync();
            }
        }});
        QVERIFY(comparison && hasSynced);
        QCOMPARE(m_system->serverEntries().size(), 3);
        QCOMPARE(comparison->differences.size(), 0);
        QCOMPARE(comparison->comparedCount, 2);
    }

    void failsIfCanceledOrUnreachableOrSignedOut()
    {
        m_system->server.suspend();
        const auto canceled = compare({.shouldCancel = [calls = 0]() mutable { return ++calls >= 3; }});
        m_system->server.resume();
        QVERIFY(!canceled);
        QCOMPARE(canceled.error().kind, ErrorKind::Canceled);

        m_system->server.terminate();
        const ProcessResult result = verify();
        QCOMPARE(result.exitCode, 1);
        QVERIFY2(result.output.isEmpty() && result.errorOutput.contains("NOT_REACHABLE"),
                 result.description());

        QVERIFY(modifyServer(u"DELETE FROM token_pairs"_s) > 0);
        QVERIFY(m_system->server.start());
        QCOMPARE(verify().exitCode, 5);
    }

    void syncReportsRestoreAndLostDeletions()
    {
        const QString deleted = m_system->addEntry(u"1"_s);
        QCOMPARE(m_system->sync().exitCode, 0);
        const QString backup = m_system->path(u"backup.sqlite"_s);
        const QString database = m_system->path(u"server.sqlite"_s);
        m_system->server.terminate();
        QVERIFY(QFile::copy(database, backup) && m_system->server.start());
        m_system->addEntry(u"2"_s);
        QCOMPARE(m_system->client.runCli({u"delete"_s, deleted}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        m_system->server.terminate();
        QVERIFY(QFile::remove(database) && QFile::rename(backup, database) && m_system->server.start());
        QCOMPARE(verify().exitCode, 6);

        const QJsonObject summary = m_system->sync({u"--json"_s}).json();
        QVERIFY(summary[u"serverRestored"].toBool());
        QCOMPARE(summary[u"reuploaded"].toInt(), 1);
        QCOMPARE(summary[u"lostDeletions"].toInt(), 1);

        QCOMPARE(m_system->client.runCli({u"discard"_s, u"--all"_s}).exitCode, 2);
        QCOMPARE(m_system->client.runCli({u"discard"_s, u"--all"_s, u"--cause=LOST_BY_SERVER"_s}).exitCode,
                 0);
        QCOMPARE(m_system->syncState(deleted), u"synced"_s);
        QCOMPARE(verify().exitCode, 0);
    }

private:
    ProfilePaths paths() const { return ProfilePaths(m_system->client.dataFolder()); }

    ProcessResult verify(const QStringList &options = {}) const
    {
        return m_system->client.runCli(QStringList{u"verify"_s, u"--remote"_s, u"--json"_s} + options);
    }

    /// Runs the comparison in this process, with the tokens of the client.
    Result<ServerComparison> compare(const Progress &progress) const
    {
        TRY_ASSIGN(const Account account, AccountManager(paths().database()).current());
        const CredentialScope credentials{paths().path(), account.serverOrigin, account.serverAccountId};
        credentials.memory->setTokens(
            TokenPair{stringField(m_system->client.storedSession(), "accessToken"), {}});
        return compareWithServer(paths().database(), account, credentials,
                                 std::make_unique<NetworkTransport>(), progress);
    }

    int modifyServer(const QString &sql) const
    {
        return modifySqliteFile(m_system->path(u"server.sqlite"_s), sql);
    }
    static QString blob(QString id) { return u"x'%1'"_s.arg(id.remove(u'-')); }

    static KindsById kinds(const ProcessResult &result)
    {
        KindsById kinds;
        for (const QJsonValue &difference : result.json().value(u"remote")[u"differences"].toArray())
            kinds.insert(stringField(difference, "id"), stringField(difference, "kind"));
        return kinds;
    }

    std::unique_ptr<SystemFixture> m_system;
};

DAYBOOK_TEST(TestVerifyRemote)

} // namespace daybook::tst_verifyremote

#include "tst_verifyremote.moc"
