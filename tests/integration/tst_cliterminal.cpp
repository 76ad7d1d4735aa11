#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QRegularExpression>

#include <csignal>
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

namespace daybook::tst_cliterminal {

using namespace Qt::StringLiterals;

/// Tests the prompts and the progress output on a pseudoterminal.
class TestCliTerminal : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_terminal = ::posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK);
        QVERIFY(m_terminal >= 0 && ::grantpt(m_terminal) == 0 && ::unlockpt(m_terminal) == 0);
        m_screen.clear();
    }

    void cleanup()
    {
        m_process.reset();
        ::close(m_terminal);
        m_system.reset();
    }

    void signalAtPromptRestoresEcho_data()
    {
        QTest::addColumn<QString>("commandLine");
        QTest::addColumn<int>("signalNumber");
        QTest::newRow("CLI, SIGINT") << u"daybook-cli sign-in --data FOLDER/client/data"_s << SIGINT;
        QTest::newRow("CLI, SIGTERM") << u"daybook-cli sign-in --data FOLDER/client/data"_s << SIGTERM;
        QTest::newRow("server, SIGINT")
            << u"daybook-server account add --username bob --database sqlite://FOLDER/server.sqlite"_s
            << SIGINT;
    }

    void signalAtPromptRestoresEcho()
    {
        QFETCH(QString, commandLine);
        QFETCH(int, signalNumber);
        start(commandLine);
        WAIT_VERIFY(screen().contains("Password"));
        QVERIFY(!isEchoEnabled());
        ::kill(static_cast<pid_t>(m_process->processId()), signalNumber);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        QCOMPARE(m_process->exitStatus(), QProcess::CrashExit);
        QVERIFY(isEchoEnabled());
    }

    void promptNamesAccountAndHidesPassword()
    {
        start(u"daybook-cli sign-in --keep-session-in-file --data FOLDER/client/data"_s);
        WAIT_VERIFY(screen().contains("Password for ana at http://"));
        type("a long password\n");
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        QCOMPARE(m_process->exitCode(), 0);
        QVERIFY2(!screen().contains("long"), m_screen);
        QVERIFY(isEchoEnabled());
    }

    void newPasswordRequiresConfirmation_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("confirmation");
        QTest::addColumn<int>("exitCode");
        QTest::newRow("password") << u"change-password"_s << QByteArray("a new password\n") << 0;
        QTest::newRow("password, typo") << u"change-password"_s << QByteArray("a new pasword\n") << 2;
        QTest::newRow("sign-up, typo")
            << u"sign-up --server http://127.0.0.1:1 --username bob"_s << QByteArray("a new pasword\n") << 5;
    }

    void newPasswordRequiresConfirmation()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, confirmation);
        QFETCH(int, exitCode);
        start(u"daybook-cli --data FOLDER/client/data "_s + command);
        WAIT_VERIFY(screen().contains("assword for "));
        if (command == "change-password"_L1) {
            type("a long password\n");
            WAIT_VERIFY(screen().contains("New password: "));
        }
        type("a new password\n");
        WAIT_VERIFY(screen().contains("Repeat"));
        type(confirmation);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        QCOMPARE(m_process->exitCode(), exitCode);
        QCOMPARE(screen().contains("do not match"), exitCode != 0);
        QCOMPARE(m_system->signIn(u"ana"_s, "a new password").exitCode == 0, exitCode == 0);
    }

    void bareNumberHasDisplayedUnit()
    {
        const Installation &client = m_system->client;
        client.addTracker(u"Weight"_s, {u"--field=Weight:kg"_s});
        QCOMPARE(m_system->add(u"80"_s, {}, u"Weight"_s).exitCode, 0);
        QCOMPARE(client.runCli(u"tracker edit Weight --field Weight:lb"_s.split(u' ')).exitCode, 0);

        start(u"daybook-cli add Weight 176 --json --data FOLDER/client/data"_s);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        const QByteArray entry = m_process->readAllStandardOutput().simplified();
        QVERIFY2(entry.contains(R"("number": 176, "unit": "lb")"), screen() + entry);
    }

    void readsNumberInLocale_data()
    {
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QByteArray>("expected");
        QTest::newRow("comma") << u"de_DE.UTF-8"_s << u"12,5"_s << "Recorded 12.5 "_ba;
        QTest::newRow("point") << u"de_DE.UTF-8"_s << u"12.5"_s << "Recorded 12.5 "_ba;
        QTest::newRow("groups") << u"de_DE.UTF-8"_s << u"1.200,5"_s << "Recorded 1200.5 "_ba;
        QTest::newRow("two meanings") << u"de_DE.UTF-8"_s << u"1.200"_s << "Enter 1200 or 1,200."_ba;
        QTest::newRow("English point") << u"en_US.UTF-8"_s << u"1.200"_s << "Recorded 1.2 "_ba;
        QTest::newRow("English comma") << u"en_US.UTF-8"_s << u"1,200"_s << "without commas"_ba;
    }

    void readsNumberInLocale()
    {
        QFETCH(QString, locale);
        QFETCH(QString, text);
        QFETCH(QByteArray, expected);
        start(u"daybook-cli --data FOLDER/client/data add General "_s + text, locale);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        const QByteArray output = m_process->readAllStandardOutput() + screen();
        QVERIFY2(output.contains(expected), output);
    }

    void asksBeforeUnlikelyChange_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("answers");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QString>("newestEntry"); // A pattern for its JSON form.
        const auto row = [](const char *name, const char *command, const char *answers, int exitCode,
                            const char *entry) {
            QTest::newRow(name) << QString::fromLatin1(command) << QByteArray(answers) << exitCode
                                << QString::fromLatin1(entry);
        };
        row("yes", "add Weight 724", "y\n", 0, "confirmed.:true.*number.:724,");
        row("no", "add Weight 724", "n\n", 1, "number.:5400,");
        row("Enter", "add Weight 724", "\n", 1, "number.:5400,");
        row("other answer", "add Weight 724", "72.4\nYes\n", 0, "number.:724,");
        row("replaced meter", "add Gas 3", "y\n5550\n", 0, "replacedReadings[^}]*:5550,.*values[^}]*:3,");
        row("old meter as before", "add Gas 3", "y\n\n", 0, "replacedReadings[^}]*:5400,.*values[^}]*:3,");
        row("meter not replaced", "add Gas 3", "no\n", 1, "number.:5400,");
        row("first blood pressure", "add Pressure 1200/80", "n\n", 1, "number.:5400,");
        row("distant past", "add Gas 5000 --at 1026-03-04", "n\n", 1, "number.:5400,");
        row("note with a dose", "add Pill --note Food", "y\n", 0, "Food.*number.:1[,}]");
        row("note without a slip", "add Smoking --note Resisted", "n\n", 0, "^(?!.*number).*Resisted");
        row("keep a tracker", "tracker delete Gas", "n\n", 1, "number.:5400,");
        row("delete a tracker", "tracker delete Gas", "y\n", 0, "^{}$");
    }

    void asksBeforeUnlikelyChange()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, answers);
        QFETCH(QString, newestEntry);
        const Installation &client = m_system->client;
        client.addTracker(u"Weight"_s, {u"--template=weight"_s, u"--field=Weight:kg"_s});
        client.addTracker(u"Gas"_s, {u"--template=gas"_s});
        client.addTracker(u"Pressure"_s, {u"--template=blood-pressure"_s});
        client.addTracker(u"Pill"_s, {u"--template=medication"_s});
        client.addTracker(u"Smoking"_s, {u"--template=avoid"_s});
        QCOMPARE(m_system->add(u"5400"_s, {u"--at=yesterday"_s}, u"Gas"_s).exitCode, 0);

        start(u"daybook-cli --data FOLDER/client/data "_s + command);
        WAIT_VERIFY(screen().contains("? [y/N] "));
        type(answers);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        QTEST(m_process->exitCode(), "exitCode");
        QVERIFY2(!screen().contains("warning"), m_screen);
        const QJsonValue newest = client.runCli({u"list"_s, u"--json"_s}).json().value("entries"_L1)[0];
        const QByteArray json = QJsonDocument(newest.toObject()).toJson(QJsonDocument::Compact);
        QVERIFY2(QString::fromUtf8(json).contains(QRegularExpression(newestEntry)), json);
    }

    void asksBeforeImportWithoutDownload()
    {
        m_system->server.kill();
        QVERIFY(overwriteFile(m_system->path(u"in.csv"_s), "date,value\n2026-04-03,1\n"));
        for (const int count : {0, 1}) {
            m_screen.clear();
            start(u"daybook-cli --data FOLDER/client/data import FOLDER/in.csv --accept"_s);
            WAIT_VERIFY(screen().contains("Continue anyway? [y/N] "));
            type(count > 0 ? "y\n" : "\n");
            QVERIFY(m_process->waitForFinished(testTimeoutMs));
            QCOMPARE(m_process->exitCode(), 1 - count);
            const QJsonObject list = m_system->client.runCli({u"list"_s, u"--json"_s}).json();
            QCOMPARE(list.value("entries"_L1).toArray().size(), count);
        }
    }

    void asksBeforeDeletingDamagedFiles()
    {
        const QString path = m_system->client.dataFolder() + "/daybook3-damaged-2026.sqlite"_L1;
        QVERIFY(overwriteFile(path, "an entry of bob"));
        for (const bool isConfirmed : {false, true}) {
            QVERIFY(m_system->signInOn(m_system->client));
            m_screen.clear();
            start(u"daybook-cli --data FOLDER/client/data sign-out --remove-data"_s);
            WAIT_VERIFY(screen().contains("? [y/N] "));
            QVERIFY2(m_screen.contains("other accounts lose"), m_screen);
            type(isConfirmed ? "y\n" : "\n");
            QVERIFY(m_process->waitForFinished(testTimeoutMs));
            QCOMPARE(m_process->exitCode(), 0);
            QCOMPARE(QFile::exists(path), !isConfirmed);
        }
    }

    void showsAndClearsProgress_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("progress");
        QTest::newRow("sync") << u"sync"_s << QByteArray("Syncing: 1 sent, 0 received");
        QTest::newRow("import") << u"import FOLDER/in.csv --accept"_s << QByteArray("Importing: 100%");
        QTest::newRow("export") << u"export FOLDER/out.csv"_s << QByteArray("Exporting: 1 entry");
        QTest::newRow("verify") << u"verify"_s << QByteArray("Checking the database");
    }

    void showsAndClearsProgress()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, progress);
        m_system->addEntry(u"1"_s);
        QVERIFY(overwriteFile(m_system->path(u"in.csv"_s), "date,value\n2026-04-03,1\n2026-04-04,x\n"));
        start(u"daybook-cli --json --data FOLDER/client/data "_s + command);
        QVERIFY(m_process->waitForFinished(testTimeoutMs));
        QVERIFY(QJsonDocument::fromJson(m_process->readAllStandardOutput()).isObject());
        WAIT_VERIFY(screen().endsWith("   \r"));
        QVERIFY2(m_screen.contains(progress), m_screen);
    }

private:
    /// Starts \p commandLine with standard input and standard error on the terminal.
    void start(const QString &commandLine, const QString &locale = u"C.UTF-8"_s)
    {
        const QStringList words =
            commandLine.split(u' ').replaceInStrings(u"FOLDER/"_s, m_system->path({}) + u'/');
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"XDG_CONFIG_HOME"_s, m_system->path(u"client/home/config"_s));
        environment.insert(u"LC_ALL"_s, locale);
        environment.remove(u"DBUS_SESSION_BUS_ADDRESS"_s); // Disables the keychain.
        m_process = std::make_unique<QProcess>();
        m_process->setProcessEnvironment(environment);
        m_process->setStandardInputFile(QString::fromLatin1(::ptsname(m_terminal)));
        m_process->setStandardErrorFile(QString::fromLatin1(::ptsname(m_terminal)));
        // A shell without job control starts background jobs, and thus this test, with SIGINT ignored.
        m_process->setChildProcessModifier([] { std::signal(SIGINT, SIG_DFL); });
        m_process->start(programFolder() + u'/' + words.first(), words.mid(1));
    }

    void type(const QByteArray &text) const
    {
        QCOMPARE(::write(m_terminal, text.constData(), static_cast<size_t>(text.size())), text.size());
    }

    /// Returns all output that the terminal has received so far.
    const QByteArray &screen()
    {
        for (char byte = 0; ::read(m_terminal, &byte, 1) == 1;)
            m_screen += byte;
        return m_screen;
    }

    bool isEchoEnabled() const
    {
        termios settings = {};
        return ::tcgetattr(m_terminal, &settings) == 0 && (settings.c_lflag & ECHO) != 0;
    }

    std::unique_ptr<SystemFixture> m_system;
    std::unique_ptr<QProcess> m_process;
    int m_terminal = -1; ///< the master side of the pseudoterminal
    QByteArray m_screen;
};

DAYBOOK_TEST(TestCliTerminal)

} // namespace daybook::tst_cliterminal

#include "tst_cliterminal.moc"
