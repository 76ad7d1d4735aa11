#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

#include <DaybookSync/SnapshotFolder>

namespace daybook::tst_cliretention {

using namespace Qt::StringLiterals;

/// Tests that retention holds if only the CLI is used.
class TestCliRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void syncPurgesAllExpiredOperations()
    {
        SystemFixture setup;
        QVERIFY(setup.isReady());
        QByteArray table;
        for (int value = 1; value <= testSize(1000, 5000); ++value)
            table += "2026-04-03," + QByteArray::number(value) + ",a\n";
        const QString file = setup.path(u"entries.csv"_s);
        QVERIFY(overwriteFile(file, table));
        QCOMPARE(setup.client.runCli({u"import"_s, file, u"--accept"_s}).exitCode, 0);
        QCOMPARE(setup.sync().exitCode, 0);

        QCOMPARE(rowCount(setup.client, u"offline_operations"_s), 0);
        QVERIFY(rowCount(setup.client, u"finished_operations"_s) >= 1000);

        setup.client.setClockOffset(std::chrono::days(30));
        QCOMPARE(setup.sync().exitCode, 0);
        QCOMPARE(rowCount(setup.client, u"finished_operations"_s), 0);
    }

    void purgesHistoryWithoutServer()
    {
        const QTemporaryDir folder;
        Installation device(folder.path());
        const QString id =
            stringField(device.runCli({u"add"_s, u"General"_s, u"1"_s, u"--json"_s}).json(), "clientEntryId");
        QCOMPARE(device.runCli({u"delete"_s, id}).exitCode, 0);
        QCOMPARE(rowCount(device, u"record_history"_s), 1);

        for (int day = 1; day <= 31; ++day) {
            device.setClockOffset(std::chrono::days(800 + day));
            QCOMPARE(device.runCli({u"add"_s, u"General"_s, u"2"_s}).exitCode, 0);
            QCOMPARE(rowCount(device, u"record_history"_s), day <= 30 ? 1 : 0);
        }
    }

    /// A service manager or a container kills all remaining processes when the command exits.
    void writesSnapshotOfLargeDatabaseBeforeExit()
    {
        const QTemporaryDir folder;
        Installation device(folder.path());
        const QString path = ProfilePaths(device.dataFolder()).databasePath();
        QCOMPARE(device.runCli({u"add"_s, u"General"_s, u"1"_s}).exitCode, 0);
        QCOMPARE(modifySqliteFile(path, u"INSERT INTO meta VALUES ('padding', hex(zeroblob(3000000)))"_s), 1);

        device.setClockOffset(std::chrono::days(2));
        QCOMPARE(device.runCli({u"add"_s, u"General"_s, u"2"_s, u"--note"_s, u"overdue"_s}).exitCode, 0);
        const QList<Snapshot> snapshots = listSnapshots(path);
        QCOMPARE(snapshots.size(), 2);
        QVERIFY(fileContents(snapshots.first().path).contains("overdue"));
    }

    void skipsRowOfPurgedPair()
    {
        const QTemporaryDir folder;
        Installation device(folder.filePath(u"data"_s));
        const QString file = folder.filePath(u"bank.csv"_s);
        QVERIFY(overwriteFile(file, "Date,Text,Amount\n2026-02-06,HARDWARE,-43.17\n"));
        const auto run = [&device](const QString &command, const QStringList &more = {}) {
            return device.runCli(command.split(u' ') + more + QStringList(u"--json"_s)).json();
        };
        run(u"tracker add Home --template money"_s);
        const QString id = stringField(run(u"add Home 43.17 --at 2026-02-03"_s), "clientEntryId");
        const QString importing = u"import --tracker Home --accept --pairs confirm"_s;
        QCOMPARE(run(importing, {file}).value("changed"_L1).toInt(), 1);
        QCOMPARE(device.runCli({u"delete"_s, id}).exitCode, 0);
        for (int day = 1; day <= 31; ++day) {
            device.setClockOffset(std::chrono::days(800 + day));
            QCOMPARE(device.runCli({u"add"_s, u"General"_s, u"2"_s}).exitCode, 0);
        }
        QCOMPARE(rowCount(device, u"record_history WHERE collection = 'entries'"_s), 0);

        const QJsonObject report = run(importing, {file});
        QCOMPARE(report.value("added"_L1).toInt(), 0);
        QCOMPARE(report.value("deleted"_L1).toInt(), 1);
        QCOMPARE(run(importing, {file, u"--set"_s, u"again=deleted"_s}).value("added"_L1).toInt(), 1);
    }

private:
    static qint64 rowCount(const Installation &device, const QString &table)
    {
        const auto connection =
            openDatabase(ProfilePaths(device.dataFolder()).databasePath(), daybookSchema());
        return selectOne(*connection.value(), u"SELECT count(*) FROM %1"_s.arg(table), readNumber).value();
    }
};

DAYBOOK_TEST(TestCliRetention)

} // namespace daybook::tst_cliretention

#include "tst_cliretention.moc"
