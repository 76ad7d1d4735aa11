#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QTemporaryDir>

namespace daybook::tst_terminalescaping {

using namespace Qt::StringLiterals;

class TestTerminalEscaping : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void escapesControlCharacters_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        for (const int code : {0x08, 0x1B, 0x7F, 0x9B, 0x061C, 0x200F, 0x202E, 0x2066})
            QTest::addRow("U+%04X", code)
                << u"a%1z"_s.arg(QChar(code)) << QString::asprintf("a<U+%04X>z", code);
        QTest::newRow("line feed") << u"a\nz"_s << u"a z"_s;
        QTest::newRow("carriage return") << u"a\rz"_s << u"a z"_s;
        const QString printable = u"체중 \u05D0 \U0001F469\u200D\U0001F4BB"_s;
        QTest::newRow("printable") << printable << printable;
    }

    void escapesControlCharacters()
    {
        QFETCH(QString, text);
        QFETCH(QString, expected);
        const QTemporaryDir folder;
        Installation client(folder.path());
        client.setEnvironment(u"LC_ALL"_s, u"C.UTF-8"_s);
        client.addTracker(text);
        const QJsonObject entry =
            client.runCli({u"add"_s, text, u"1"_s, u"--note"_s, text, u"--json"_s}).json();
        QCOMPARE(entry["note"_L1].toString(), text);
        client.setEnvironment(u"COLUMNS"_s, u"400"_s);
        QCOMPARE(client.runCli({u"list"_s}).output.count(expected.toUtf8()), 2);
        QCOMPARE(client.runCli({u"list"_s, u"--plain"_s}).output.count(expected.toUtf8()), 2);
        QCOMPARE(client.runCli({u"today"_s}).output.count(expected.toUtf8()), 1);
        // The further lines of a note are indented, so that they cannot look like fields.
        QByteArray details = client.runCli({u"show"_s, entry["clientEntryId"_L1].toString()}).output;
        QCOMPARE(details.replace("\n      ", " ").count(expected.toUtf8()), 2);
        QVERIFY(client.runCli({u"show"_s, text}).errorOutput.contains(expected.toUtf8()));
    }

    void escapesJsonOutput()
    {
        const QTemporaryDir folder;
        Installation client(folder.path());
        client.setEnvironment(u"LC_ALL"_s, u"C.UTF-8"_s);
        const QString note = u"a"_s + QChar(0x9B) + QChar(0x202E);
        QCOMPARE(client.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, note}).exitCode, 0);
        const QByteArray output = client.runCli({u"list"_s, u"--json"_s}).output;
        QVERIFY2(output.contains("a\\u009b\\u202e"), output);
    }

    void escapesRejectedImportRows()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"entries.csv"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("date,value\n2026-01-13,1\n2026-01-14,2\n2026-01-15,3\n2026-01-16,\x1b[2J\n");
        file.close();
        const ProcessResult result = Installation(folder.path()).runCli({u"import"_s, file.fileName()});
        QVERIFY(!result.errorOutput.contains('\x1b'));
        QVERIFY2(result.errorOutput.contains("<U+001B>[2J"), result.description());
    }
};

DAYBOOK_TEST(TestTerminalEscaping)

} // namespace daybook::tst_terminalescaping

#include "tst_terminalescaping.moc"
