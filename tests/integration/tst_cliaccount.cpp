#include "tests/integration/systemfixture.h"
#include "tests/support/childprocess.h"
#include "tests/support/testing.h"

#include <QSysInfo>

namespace daybook::tst_cliaccount {

using namespace Qt::StringLiterals;

/// Tests the password, device and token commands, and a disabled account, against a real server.
class TestCliAccount : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
    }

    void cleanup() { m_system.reset(); }

    void passwordChangeSignsOutOtherDevices()
    {
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        const ProcessResult changed = cli("change-password", "a long password\na new password\n");
        QVERIFY2(changed.exitCode == 0, changed.description());
        QCOMPARE(m_system->sync().exitCode, 0);
        const ProcessResult ended = laptop.runCli({u"device"_s, u"list"_s});
        QVERIFY2(ended.exitCode == 5 && ended.errorOutput.contains("session has ended"), ended.description());
        QVERIFY(!m_system->signInOn(laptop));
        QCOMPARE(m_system->signIn(u"ana"_s, "a new password").exitCode, 0);
    }

    void signsOutAnotherDevice()
    {
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        const QJsonArray devices = cli("device list --json").json().value("devices"_L1).toArray();
        QCOMPARE(devices.size(), 2);
        for (const QJsonValue &device : devices) {
            QCOMPARE(stringField(device, "name"), QSysInfo::machineHostName());
            const ProcessResult result = cli("device sign-out " + stringField(device, "id").toLatin1());
            QVERIFY2(result.exitCode == (device["current"_L1].toBool() ? 2 : 0), result.description());
        }
        QCOMPARE(laptop.runCli({u"sync"_s}).exitCode, 5);
        const QByteArray remaining = cli("device list").output;
        QVERIFY2(remaining.count('\n') == 1 && remaining.contains("[this device]"), remaining);
    }

    void reportsCredentialsOfLostDevice_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("password") << "change-password --json"_ba;
        QTest::newRow("sign-out") << "device sign-out DEVICE --json"_ba;
    }

    void reportsCredentialsOfLostDevice()
    {
        QFETCH(QByteArray, command);
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        const ProcessResult reader = laptop.runCli(u"token create Reader --scope read"_s.split(u' '));
        const ProcessResult sensor = laptop.runCli(u"token create Sensor --scope add"_s.split(u' '));
        const QJsonValue listed = cli("token list --json").json().value("tokens"_L1)[0];
        const ProcessResult own = cli("token create Own --scope read");
        const QJsonObject pairing =
            laptop.runCli(u"device add-phone --name Kitchen --json"_s.split(u' ')).json();
        const QByteArray body = "{\"code\":\"" + stringField(pairing, "code").toLatin1() + "\",\"nonce\":\"" +
                                QByteArray(32, 'n') + "\"}";
        QCOMPARE(httpStatus("curl " + m_system->server.url().toEncoded() + "/v1/phone/session --json '" +
                            body + '\''),
                 201);

        command.replace("DEVICE", stringField(listed, "deviceId").toLatin1());
        const QJsonObject result = cli(command, "a long password\na new password\n").json();
        QCOMPARE(runPrintedCommand(reader), 401);
        QCOMPARE(runPrintedCommand(sensor), 201);
        QCOMPARE(runPrintedCommand(own), 200);
        QCOMPARE(stringField(result.value("revokedTokens"_L1)[0], "name"), u"Reader"_s);
        QCOMPARE(stringField(result.value("revokedPhones"_L1)[0], "name"), u"Kitchen"_s);
        const QJsonArray kept = result.value("keptTokens"_L1).toArray();
        QCOMPARE(kept.size(), 1);
        QCOMPARE(stringField(kept[0], "name"), u"Sensor"_s);
        QCOMPARE(stringField(kept[0], "deviceName"), QSysInfo::machineHostName());
    }

    void printedCommandAddsOneReadingUntilTokenIsRevoked()
    {
        const ProcessResult created = cli("token create Scale --scope add");
        QVERIFY2(created.output.startsWith("daybook_") && created.output.count('\n') == 1,
                 created.description());
        QVERIFY(!created.errorOutput.contains(created.output.trimmed()));
        QCOMPARE(runPrintedCommand(created), 201);
        QCOMPARE(runPrintedCommand(created), 201);
        QCOMPARE(m_system->sync().exitCode, 0);
        const QJsonArray entries = cli("list --json").json().value("entries"_L1).toArray();
        QCOMPARE(entries.size(), 1);
        QCOMPARE(stringField(entries[0], "tracker"), u"Weight"_s);
        QCOMPARE(entryNumber(entries[0]), 72.4);

        const ProcessResult duplicate = cli("token create Scale --scope read");
        QVERIFY2(duplicate.exitCode == 1 && duplicate.errorOutput.contains("rejected the token name"),
                 duplicate.description());
        QCOMPARE(cli("token revoke Scale").exitCode, 0);
        QCOMPARE(runPrintedCommand(created), 401);
    }

    void printedCommandReadsUntilTokenIsRevokedById()
    {
        const ProcessResult created = cli("token create Dashboard --scope read");
        QCOMPARE(runPrintedCommand(created), 200);
        const ProcessResult listed = cli("token list --json");
        QVERIFY(!listed.output.contains(created.output.trimmed()));
        const QJsonValue token = listed.json().value("tokens"_L1)[0];
        QCOMPARE(stringField(token, "scope"), u"read"_s);
        QCOMPARE(cli("token revoke " + stringField(token, "id").toLatin1()).exitCode, 0);
        QCOMPARE(runPrintedCommand(created), 401);
    }

    void disabledAccountKeepsQueueAndResumes()
    {
        const auto isDisabled = [this] {
            return cli("status --json").json().value("account"_L1)["disabled"_L1];
        };
        QCOMPARE(m_system->server.run({u"account"_s, u"disable"_s, u"--username"_s, u"ana"_s}), 0);
        QCOMPARE(m_system->sync().exitCode, 1);
        const QString id = m_system->addEntry(u"1"_s);
        const std::pair<const char *, int> commands[] = {
            {"sync", 3}, {"status", 0}, {"sign-in", 1}, {"token list", 1}, {"verify --remote", 1}};
        for (const auto &[command, exitCode] : commands) {
            const ProcessResult result = cli(command, "a long password\n");
            QVERIFY2(result.exitCode == exitCode && result.description().contains("account is disabled. Ask"),
                     command + result.description());
        }
        QCOMPARE(isDisabled(), QJsonValue(true));
        QCOMPARE(m_system->syncState(id), u"waiting"_s);

        QCOMPARE(m_system->server.run({u"account"_s, u"enable"_s, u"--username"_s, u"ana"_s}), 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QVERIFY(m_system->serverEntries().contains(id));
        QCOMPARE(isDisabled(), QJsonValue(false));
    }

    void explainsErrors_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<QByteArray>("input");
        QTest::addColumn<int>("exitCode");
        const auto row = [](const char *message, const char *command, const char *input, int exitCode) {
            QTest::newRow(message) << QByteArray(command) << QByteArray(input) << exitCode;
        };
        row("current password is incorrect", "change-password", "wrong\na new password\n", 1);
        row("must have at least", "change-password", "a long password\nshort\n", 1);
        row("No new password was given", "change-password", "a long password\n", 2);
        row("administrator to reset it", "sign-in", "wrong\n", 5);
        row("No device has the id", "device sign-out current", "", 1);
        row("No API token has the name", "token revoke Scale", "", 1);
        row("--scope is required", "token create Scale", "", 2);
    }

    void explainsErrors()
    {
        QFETCH(QByteArray, command);
        QFETCH(QByteArray, input);
        const ProcessResult result = cli(command, input);
        QTEST(result.exitCode, "exitCode");
        QVERIFY2(result.errorOutput.contains(QTest::currentDataTag()), result.description());
        QCOMPARE(m_system->sync().exitCode, 0);
    }

private:
    ProcessResult cli(const QByteArray &commandLine, const QByteArray &input = {}) const
    {
        return m_system->client.runCli(QString::fromLatin1(commandLine).split(u' '), input);
    }

    /// Runs the curl command that `token create` has printed, and returns the HTTP status.
    static int runPrintedCommand(const ProcessResult &created)
    {
        const QByteArray command = created.errorOutput.mid(created.errorOutput.indexOf("curl ")).trimmed();
        return httpStatus("TOKEN=" + created.output + command);
    }

    /// Runs the curl \p command in a shell, and returns the status of the response.
    static int httpStatus(const QByteArray &command)
    {
        ChildProcess shell;
        shell.start(u"sh"_s,
                    {u"-c"_s, QString::fromUtf8(command + " --noproxy '*' -o /dev/null -w '%{http_code}'")});
        return shell.waitForFinished(testTimeoutMs) ? shell.readAllStandardOutput().toInt() : 0;
    }

    std::unique_ptr<SystemFixture> m_system;
};

DAYBOOK_TEST(TestCliAccount)

} // namespace daybook::tst_cliaccount

#include "tst_cliaccount.moc"
