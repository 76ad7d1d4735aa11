#include "app/server/dailysnapshots.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::server::tst_dailysnapshots {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests the daily snapshots of the server. Each test starts on 2026-01-13, with one entry for each of two
/// accounts, and keeps two snapshots.
class TestDailySnapshots : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }

    void init()
    {
        m_service.emplace(m_seed);
        m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                             create("k1", "2").by(Bob).expect(201, "\"1\"", "false")});
        m_folder = QFileInfo(m_service->databasePath()).dir().filePath(u"snapshots"_s);
        m_options = {.count = 2};
        m_firstDay = m_service->clock.now();
    }

    void cleanup() { m_service.reset(); }

    void writesOneSnapshotPerDay()
    {
        QVERIFY(updateOnDay(13));
        QCOMPARE(fileNames(), QStringList{u"server-2026-01-13.sqlite"_s});
        const QFile::Permissions others = QFile::ReadGroup | QFile::ReadOther;
        QVERIFY(!(QFile::permissions(m_folder) & others) && !(QFile::permissions(pathFor(13)) & others));
        const QByteArray first = fileContents(pathFor(13));
        m_service->runSteps({create("k2", "3", entryTwo).expect(201, "\"1\"", "false")});
        QVERIFY(updateOnDay(13));
        QVERIFY(fileContents(pathFor(13)) == first);
        QVERIFY(updateOnDay(20));
        QCOMPARE(fileNames(), namesFor({13, 20}));
    }

    void removesSupersededSnapshots()
    {
        QVERIFY(updateOnDay(13));
        m_service->runSteps({update("k2", "\"1\"", "5").expect(200, "\"2\"", "false"),
                             remove("k2", "\"1\"").by(Bob).expect(204, "\"2\"", "false")});
        QVERIFY(updateOnDay(14) && updateOnDay(15));
        QCOMPARE(fileNames(), namesFor({14, 15}));
    }

    void snapshotsOfRemovedAccountExpire()
    {
        QVERIFY(updateOnDay(13));
        QVERIFY(m_service->service().removeAccount(u"bob"_s));
        QVERIFY(updateOnDay(14) && updateOnDay(15));
        QCOMPARE(fileNames(), namesFor({14, 15}));
    }

    void keepsSnapshotsAfterDataLoss_data()
    {
        QTest::addColumn<QString>("loss");
        for (const char *loss : {"deleted", "unreadable", "emptied", "inconsistent", "rolled back"})
            QTest::newRow(loss) << QString::fromLatin1(loss);
    }

    void keepsSnapshotsAfterDataLoss()
    {
        QFETCH(const QString, loss);
        QVERIFY(updateOnDay(13) && updateOnDay(14));
        const QByteArray before = fileContents(pathFor(13)) + fileContents(pathFor(14));
        m_service->stop();
        const QString database = m_service->databasePath();
        if (loss == "deleted"_L1) {
            QVERIFY(QFile::remove(database));
        } else if (loss == "unreadable"_L1) {
            QVERIFY(overwriteFile(database, "damaged"));
        } else if (loss == "emptied"_L1) {
            m_service->executeSql(u"DELETE FROM records"_s);
        } else if (loss == "inconsistent"_L1) {
            m_service->executeSql(u"DELETE FROM accounts"_s);
        } else { // The database has as many entries as before, but Bob's first entry is lost.
            QVERIFY(overwriteFile(database, m_seed.database));
            m_service->start();
            m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                                 create("k2", "2", entryTwo).by(Bob).expect(201, "\"1\"", "false")});
        }
        for (int day = 14; day < 20; ++day)
            updateOnDay(day);
        QVERIFY(fileContents(pathFor(13)) + fileContents(pathFor(14)) == before);
    }

    void keepsUnreadableSnapshot()
    {
        QVERIFY(updateOnDay(13) && overwriteFile(pathFor(13), "damaged"));
        QVERIFY(updateOnDay(14) && updateOnDay(15) && updateOnDay(16));
        QCOMPARE(fileNames(), namesFor({13, 15, 16}));
    }

    void wrongClockDisplacesNoSnapshots()
    {
        QVERIFY(updateOnDay(13) && updateOnDay(14) && updateOnDay(1));
        QCOMPARE(fileNames(), namesFor({1, 13, 14}));
        QVERIFY(updateOnDay(30) && updateOnDay(31));
        QCOMPARE(fileNames(), namesFor({30, 31}));
        QVERIFY(updateOnDay(15) && updateOnDay(16) && updateOnDay(17));
        QCOMPARE(fileNames(), namesFor({16, 17, 30, 31}));
    }

    void writesNothingIfDisabledOrEmpty()
    {
        m_options.count = 0;
        QVERIFY(updateOnDay(13));
        m_options.count = 2;
        m_service->stop();
        QVERIFY(overwriteFile(m_service->databasePath(), m_seed.database));
        QVERIFY(updateOnDay(13));
        QVERIFY(!QFile::exists(m_folder));
    }

    void databasesInOneFolderHaveOwnSnapshots()
    {
        m_service->stop();
        const QString original = m_service->databasePath();
        for (const QString &name : {u"server.db"_s, u"server"_s, u"server-2.sqlite"_s}) {
            m_service->options.databaseLocation = QFileInfo(original).dir().filePath(name);
            QVERIFY(QFile::copy(original, m_service->options.databaseLocation));
            QVERIFY(updateOnDay(13));
        }
        const QStringList otherNames = fileNames();
        QCOMPARE(otherNames.size(), 3);
        m_service->options.databaseLocation = original;
        QVERIFY(updateOnDay(13) && updateOnDay(14) && updateOnDay(15));
        QStringList expected = otherNames + namesFor({14, 15});
        expected.sort();
        QCOMPARE(fileNames(), expected);
    }

    void removesPartialSnapshotOfKilledServer()
    {
        const QString staging = pathFor(12) + ".partial-AbCdEf"_L1;
        QVERIFY(QDir().mkpath(staging) && overwriteFile(staging + "/server.sqlite"_L1, "partial"));
        QVERIFY(updateOnDay(13));
        QCOMPARE(fileNames(), namesFor({13}));
    }

    void cancellationLeavesNoFile()
    {
        std::stop_source stopSource;
        stopSource.request_stop();
        DailySnapshots snapshots(m_service->options, m_options, m_service->clock, m_metrics);
        snapshots.update(stopSource.get_token());
        QCOMPARE(fileNames(), QStringList());
        QVERIFY(m_metrics.serialize({}).contains("\nsnapshot_failing 0\n"));
    }

    void cancellationInterruptsStatement()
    {
        const auto database = Database::open(m_service->databasePath()).value();
        database->setCancelCheck([] { return true; });
        QVERIFY(!database->run("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
                               " WHERE i < 1000000) SELECT count(*) FROM n"));
    }

    void reportsFailureAndRetries()
    {
        QVERIFY(overwriteFile(m_folder, "not a folder"));
        m_options.checkInterval = m_options.retryInterval = 50ms;
        DailySnapshots snapshots(m_service->options, m_options, m_service->clock, m_metrics);
        snapshots.start();
        WAIT_VERIFY(m_metrics.serialize({}).contains("\nsnapshot_failing 1\n"));
        QVERIFY(QFile::remove(m_folder));
        WAIT_VERIFY(m_metrics.serialize({}).contains("\nsnapshot_failing 0\n"));
        QCOMPARE(fileNames(), namesFor({13}));
        m_service->clock.advance(24h);
        WAIT_COMPARE(fileNames(), namesFor({13, 14}));
    }

    void fullDiskLeavesNoFile()
    {
        m_service->stop();
        const QString log = m_folder + ".log"_L1;
        ServerProcess server(m_service->databasePath());
        server.setErrorFile(log);
        {
            const FullDisk fullDisk(QFileInfo(m_service->databasePath()).size() / 2);
            QVERIFY(server.start()); // The server inherits the limit.
        }
        WAIT_VERIFY(fileContents(log).contains("Cannot write the daily snapshot"));
        QCOMPARE(fileNames(), QStringList());
        QCOMPARE(server.terminate(), 0);
    }

    void serverNamesNewestSnapshotAfterDatabaseLoss()
    {
        m_service->stop();
        m_folder += "-elsewhere"_L1;
        ServerProcess server(m_service->databasePath(), {u"--snapshot-folder"_s, m_folder});
        QVERIFY(server.start());
        WAIT_VERIFY(!QDir(m_folder).entryList({u"server-*.sqlite"_s}).isEmpty());
        QCOMPARE(server.terminate(), 0);
        QVERIFY(!server.takeOutput().contains("restore"_L1));
        const QString newest = QDir(m_folder).filePath(fileNames().constLast());
        QVERIFY(QFile::copy(newest, m_folder + "/server-2000-01-01.sqlite"_L1));

        QVERIFY(QFile::remove(m_service->databasePath()));
        QVERIFY(server.start());
        QCOMPARE(server.terminate(), 0);
        QVERIFY(server.takeOutput().contains(u"restore \"%1\""_s.arg(newest)));
        QCOMPARE(server.run({u"restore"_s, newest}), 0);
        QCOMPARE(m_service->entries(), u"ann 1 1000; bob 1 2000"_s);
    }

    void hintNamesSnapshotWithLatestChanges()
    {
        QVERIFY(updateOnDay(13) && updateOnDay(30)); // The clock is ahead for one start.
        m_service->runSteps({update("k2", "\"1\"", "5").expect(200, "\"2\"", "false")});
        QVERIFY(updateOnDay(14));
        QVERIFY(hintAfterLossOnDay(14).contains(pathFor(14)));
        QVERIFY(hintAfterLossOnDay(31).contains(pathFor(14)));
        QVERIFY(overwriteFile(pathFor(31), "damaged"));
        QVERIFY(hintAfterLossOnDay(31).contains(pathFor(14)));
    }

    void hintIgnoresClockThatWasBehind()
    {
        QVERIFY(updateOnDay(13));
        m_service->runSteps({remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
        QVERIFY(updateOnDay(1));
        QVERIFY(hintAfterLossOnDay(14).contains(pathFor(1)));
    }

    /// The snapshot from before the restore has more changes, and a date in the future.
    void hintPrefersSnapshotAfterRestore()
    {
        QVERIFY(updateOnDay(30));
        m_service->stop();
        QVERIFY(overwriteFile(m_service->databasePath(), m_seed.database));
        m_service->start();
        m_service->clock.advance(1min);
        QVERIFY(m_service->service().beginEpoch());
        QCOMPARE(m_service->send(m_service->request(create("k2", "3", entryTwo))).status, 201);
        QVERIFY(updateOnDay(14));
        for (const int day : {1, 15, 31})
            QVERIFY(hintAfterLossOnDay(day).contains(pathFor(14)));
    }

    void noHintAfterAllAccountsAreRemoved()
    {
        QVERIFY(updateOnDay(13));
        QVERIFY(m_service->service().removeAccount(u"ann"_s) && m_service->service().removeAccount(u"bob"_s));
        QCOMPARE(DailySnapshots(m_service->options, m_options, m_service->clock, m_metrics).restoreHint(),
                 QString());
    }

private:
    /// Replaces the database with one without entries, and returns the hint on \p day of January 2026.
    QString hintAfterLossOnDay(int day)
    {
        m_service->stop();
        overwriteFile(m_service->databasePath(), m_seed.database);
        m_service->clock.setNow(m_firstDay + std::chrono::days(day - 13));
        return DailySnapshots(m_service->options, m_options, m_service->clock, m_metrics).restoreHint();
    }

    /// Sets the clock to \p day of January 2026, and calls DailySnapshots::update().
    bool updateOnDay(int day)
    {
        m_service->clock.setNow(m_firstDay + std::chrono::days(day - 13));
        const bool isUpdated =
            DailySnapshots(m_service->options, m_options, m_service->clock, m_metrics).update();
        m_service->clock.setNow(m_firstDay); // Keeps the access tokens valid.
        return isUpdated;
    }

    static QStringList namesFor(const QList<int> &days)
    {
        QStringList names;
        for (const int day : days)
            names.append(u"server-%1.sqlite"_s.arg(QDate(2026, 1, day).toString(Qt::ISODate)));
        return names;
    }
    QString pathFor(int day) const { return QDir(m_folder).filePath(namesFor({day}).constFirst()); }
    QStringList fileNames() const
    {
        return QDir(m_folder).entryList(QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name);
    }

    SeedDatabase m_seed;
    std::optional<TwoUserService> m_service;
    SnapshotOptions m_options;
    Metrics m_metrics;
    QString m_folder;
    Instant m_firstDay;
};

DAYBOOK_TEST(TestDailySnapshots)

} // namespace daybook::server::tst_dailysnapshots

#include "tst_dailysnapshots.moc"
