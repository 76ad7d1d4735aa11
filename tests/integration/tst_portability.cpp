#include "app/profile/profilepaths.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QTemporaryDir>

namespace daybook::tst_portability {

using namespace Qt::StringLiterals;

/// Covers the streams and paths of daybook-cli, whose defaults differ on Windows.
class TestPortability : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void streamsKeepAllBytes()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.filePath(u"Für 100% #1"_s));
        const ProcessResult imported = cli.runCli(
            {u"import"_s, u"-"_s, u"--accept"_s, u"--tracker=Steps"_s, u"--set=encoding=windows-1252"_s},
            "Date;Value;Note\r\n2026-05-13;1;x\x1Ay\r\n2026-05-14;2;M\xFCller \x80\r\n");
        QVERIFY2(imported.exitCode == 0, imported.description());
        const QByteArray exported = cli.runCli({u"export"_s, u"-"_s}).output;
        QVERIFY2(exported.contains("x\x1Ay") && exported.contains("Müller €"), exported);
        QCOMPARE(exported.count('\r'), 3);
        QCOMPARE(exported.count("\r\n"), 3);
    }

#ifdef Q_OS_WIN
    void failedRescueKeepsDatabase()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.path());
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"72.4"_s}).exitCode, 0);
        QFile openFile(ProfilePaths(cli.dataFolder()).databasePath());
        QVERIFY(openFile.open(QIODevice::ReadOnly));
        QCOMPARE(cli.runCli({u"rescue"_s}).exitCode, 1);
        QCOMPARE(QDir(cli.dataFolder()).entryList({u"*-damaged-*"_s}), QStringList());
        openFile.close();
        QCOMPARE(cli.runCli({u"rescue"_s}).exitCode, 0);
        QVERIFY(cli.runCli({u"list"_s}).output.contains("72.4"));
    }

    void refusesNetworkFolder()
    {
        const ProcessResult result = Installation(u"//localhost/missing"_s).runCli({u"list"_s});
        QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("network folder"), result.description());
    }

    void keepsMissingDrive() { QCOMPARE(ProfilePaths(u"B:\\data"_s).path(), u"B:/data"_s); }

    void ignoresLetterCase()
    {
        QCOMPARE(ProfilePaths(u"C:\\Für"_s).socketName(), ProfilePaths(u"c:/FÜR"_s).socketName());
    }
#endif
};

DAYBOOK_TEST(TestPortability)

} // namespace daybook::tst_portability

#include "tst_portability.moc"
