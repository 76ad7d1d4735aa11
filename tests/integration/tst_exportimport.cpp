#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_exportimport {

using namespace Qt::StringLiterals;

/// Tests importing an account's own export on a new device.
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
        QCOMPARE(setup.client.runCli({u"edit"_s, edited, u"--value"_s, u"20"_s}).exitCode, 0);
        QCOMPARE(setup.client.runCli({u"delete"_s, deleted}).exitCode, 0);
        QCOMPARE(setup.sync().exitCode, 0);
        const auto before = setup.serverEntries();

        const Installation device(setup.path(u"device"_s));
        if (isAdopted)
            QCOMPARE(device.runCli({u"import"_s, file}).exitCode, 0);
        QVERIFY(setup.signInOn(device));
        QCOMPARE(device.runCli(isAdopted ? QStringList{u"adopt"_s} : QStringList{u"import"_s, file}).exitCode,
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
};

DAYBOOK_TEST(TestExportImport)

} // namespace daybook::tst_exportimport

#include "tst_exportimport.moc"
