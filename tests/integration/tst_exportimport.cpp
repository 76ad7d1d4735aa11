#include "sync/core/ids.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_exportimport {

using namespace Qt::StringLiterals;

/// Tests importing the same data on several devices of one account.
class TestExportImport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void importBeforeFirstSyncCreatesNoDuplicates_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isAdopted");
        QTest::newRow("JSON") << u"all.json"_s << false;
        QTest::newRow("CSV without an account") << u"all.csv"_s << true;
    }
    void importBeforeFirstSyncCreatesNoDuplicates()
    {
        QFETCH(QString, name);
        QFETCH(bool, isAdopted);
        const SystemFixture setup;
        QVERIFY(setup.isReady());
        const QString unchanged = setup.addEntry(u"1"_s);
        const QString edited = setup.addEntry(u"2"_s);
        const QString deleted = setup.addEntry(u"3"_s);
        QCOMPARE(setup.sync().exitCode, 0);
        const QString file = setup.path(name);
        QCOMPARE(setup.client.runCli({u"export"_s, file}).exitCode, 0);
        QCOMPARE(setup.client.runCli({u"edit"_s, edited, u"20"_s}).exitCode, 0);
        QCOMPARE(setup.client.runCli({u"delete"_s, deleted}).exitCode, 0);
        QCOMPARE(setup.sync().exitCode, 0);
        const auto before = setup.serverEntries();

        const Installation device(setup.path(u"device"_s));
        if (isAdopted)
            QCOMPARE(device.runCli({u"import"_s, file}).exitCode, 0);
        QVERIFY(setup.signInOn(device));
        QCOMPARE(
            device
                .runCli(isAdopted ? QStringList{u"adopt"_s} : QStringList{u"import"_s, file, u"--no-sync"_s})
                .exitCode,
            0);
        const ProcessResult synced = device.runCli({u"sync"_s});
        QVERIFY(setup.serverEntries() == before);
        QCOMPARE(synced.exitCode, 4);
        const auto state = [&device](const QString &id) {
            return stringField(device.runCli({u"show"_s, id, u"--json"_s}).json(), "syncState");
        };
        QCOMPARE(state(unchanged), u"synced"_s);
        QCOMPARE(state(edited), u"conflict"_s);
        QCOMPARE(state(deleted), u"conflict"_s);

        QCOMPARE(device.runCli({u"discard"_s, edited}).exitCode, 0);
        QCOMPARE(device.runCli({u"resend"_s, deleted}).exitCode, 0);
        QCOMPARE(device.runCli({u"sync"_s}).exitCode, 0);
        const auto after = setup.serverEntries();
        QCOMPARE(after.size(), 3);
        QCOMPARE(after.value(edited).thousandths, 20'000);
        QVERIFY(!after.value(deleted).deleted);
        QCOMPARE(device.runCli({u"verify"_s}).exitCode, 0);
    }

    void sameFileOnTwoDevicesCreatesNoDuplicates()
    {
        const SystemFixture setup;
        QVERIFY(setup.isReady());
        const QByteArray file =
            "Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n2026-02-14,Bakery,-4.20\n2026-02-16,Cinema,-11\n";
        const auto import = [&file](const Installation &device, const QStringList &options = {}) {
            return device
                .runCli(
                    QStringList{u"import"_s, u"-"_s, u"--json"_s, u"--accept"_s, u"--set=currency=none"_s} +
                        options,
                    file)
                .json()["added"_L1]
                .toInt(-1);
        };
        // Entries with the same time are exported in the order in which the device has stored them.
        const auto exportedRows = [](const Installation &device) {
            QByteArrayList rows = device.runCli({u"export"_s, u"-"_s}).output.split('\n');
            std::ranges::sort(rows);
            return rows;
        };
        // One device imports in another time zone, and another before it signs in.
        Installation traveling(setup.path(u"traveling"_s));
        traveling.setEnvironment(u"TZ"_s, u"Asia/Seoul"_s);
        const Installation local(setup.path(u"local"_s));
        QVERIFY(setup.signInOn(traveling));
        for (const Installation *device : {&setup.client, &std::as_const(traveling), &local})
            QCOMPARE(import(*device), 3);
        QCOMPARE(setup.sync().exitCode, 0);
        QStringList ids = setup.serverEntries().keys();
        ids.removeIf(
            [](const QString &id) { return !RecordId::fromString(id)->isDerived(); }); // The tracker.
        QCOMPARE(ids.size(), 3);
        QCOMPARE(setup.client.runCli(u"tracker add Food --kind amount --field Amount"_s.split(u' ')).exitCode,
                 0);
        QCOMPARE(setup.client.runCli({u"edit"_s, ids[0], u"--tracker"_s, u"Food"_s}).exitCode, 0);
        QCOMPARE(setup.client.runCli({u"delete"_s, ids[1]}).exitCode, 0);
        QCOMPARE(setup.sync().exitCode, 0);
        const auto serverEntries = [&setup] { // Each device also saves its profile.
            auto entries = setup.serverEntries();
            entries.removeIf(
                [](const auto &entry) { return !RecordId::fromString(entry.key())->isDerived(); });
            return entries;
        };
        const auto onServer = serverEntries();

        const Installation fresh(setup.path(u"fresh"_s));
        QVERIFY(setup.signInOn(local) && setup.signInOn(fresh));
        QCOMPARE(local.runCli({u"adopt"_s}).exitCode, 0);
        for (const Installation *device : {&std::as_const(traveling), &local, &fresh}) {
            const ProcessResult synced = device->runCli({u"sync"_s});
            // A device that has imported the deleted row must decide on it.
            QVERIFY2(synced.exitCode == (device == &fresh ? 0 : 4), synced.description());
            QCOMPARE(device->runCli({u"resolve"_s, u"--all"_s, u"--keep"_s, u"theirs"_s}).exitCode, 0);

            QCOMPARE(import(*device), 0);
            QCOMPARE(exportedRows(*device), exportedRows(setup.client));
        }
        QVERIFY(serverEntries() == onServer);
        QCOMPARE(import(fresh, {u"--set"_s, u"again=deleted"_s}), 1);
        QCOMPARE(fresh.runCli({u"sync"_s}).exitCode, 0);
        QVERIFY(serverEntries().size() == onServer.size() && !setup.serverEntries().value(ids[1]).deleted);
    }

    void adoptionUploadsTrackerBeforeItsEntries()
    {
        const SystemFixture setup;
        const Installation local(setup.path(u"local"_s));
        for (const QString &command : {u"tracker add Mass --template weight"_s, u"add Mass 80kg"_s})
            QCOMPARE(local.runCli(command.split(u' ')).exitCode, 0);
        QCOMPARE(setup.server.run(u"account quota 1B --username ana"_s.split(u' ')), 0); // Admits one record.
        QVERIFY(setup.signInOn(local));
        QCOMPARE(local.runCli({u"adopt"_s}).exitCode, 0);
        QCOMPARE(local.runCli({u"sync"_s}).exitCode, 3);
        setup.sync();
        QCOMPARE(setup.client.runCli({u"list"_s, u"--json"_s}).json().value("entries"_L1),
                 QJsonValue(QJsonArray()));
        QCOMPARE(setup.add(u"176lb"_s, {}, u"Mass"_s).exitCode, 0);
    }

    void removingDataRemovesImportHistory()
    {
        const SystemFixture setup;
        QVERIFY(setup.isReady());
        const auto savedFiles = [&setup] {
            return QDir(setup.client.dataFolder()).entryList({u"import-*"_s});
        };
        QCOMPARE(setup.client
                     .runCli({u"import"_s, u"-"_s, u"--accept"_s, u"--map"_s, u"Mood=Private"_s},
                             "Date,Mood\n2026-02-14,1\n")
                     .exitCode,
                 0);
        QCOMPARE(savedFiles().size(), 1);
        QCOMPARE(setup.sync().exitCode, 0);
        QCOMPARE(setup.client.runCli({u"sign-out"_s, u"--remove-data"_s}).exitCode, 0);
        QCOMPARE(savedFiles(), QStringList());
    }
};

DAYBOOK_TEST(TestExportImport)

} // namespace daybook::tst_exportimport

#include "tst_exportimport.moc"
