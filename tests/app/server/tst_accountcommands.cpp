#include "tests/app/server/phonehelpers.h"
#include "tests/support/childprocess.h"
#include "tests/support/programs.h"
#include "tests/support/testing.h"

#include <QRegularExpression>

namespace daybook::server::tst_accountcommands {

using namespace Qt::StringLiterals;

/// Runs the `account`, `session` and `restore` commands of daybook-server on the database of a service.
class TestAccountCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->clock.setNow(SystemClock().now());
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
        m_bob = signUp(*m_fixture, u"bob"_s);
        const QByteArray request = encodeApiTokenRequest({u"scale\n\x1b[2J"_s, AccessScope::ReadOnly});
        const ServerResponse response =
            m_fixture->send(authenticated(jsonRequest("POST", "/v1/tokens", request), m_ann));
        const NewApiToken token = decodeNewApiToken(response.body).value();
        m_token = {m_ann.accountId, token.secret.toLatin1(), {}};
        m_tokenId = token.credential.id;
    }

    void listsAccountsAndSessions()
    {
        QCOMPARE(run(u"account disable --username BOB"_s), 0);
        QCOMPARE(run(u"account quota 1500MB --username bob"_s), 0);
        QCOMPARE(run(u"account quota 1,5GB --username bob"_s), 2);
        QCOMPARE(run(u"account list"_s), 0);
        QCOMPARE(tableRows(),
                 QStringList({u"USERNAME STATUS DEVICES TOKENS CREATED LAST-USED USAGE QUOTA NAME"_s,
                              u"ann enabled 1 1 TIME TIME 0B default ann"_s,
                              u"bob disabled 1 0 TIME TIME 0B 1.5GB bob"_s}));
        QCOMPARE(run(u"session list --username ann"_s), 0);
        QCOMPARE(tableRows(), QStringList({u"ID USERNAME KIND CREATED CREATED-BY LAST-USED EXPIRES NAME"_s,
                                           u"ID ann device TIME - TIME TIME"_s,
                                           u"ID ann read TIME ID - - scale <U+001B>[2J"_s}));
        QVERIFY(m_output.contains(m_tokenId));
    }

    void listsAndRevokesLinks()
    {
        const Pairing pairing = createPairing(*m_fixture, m_bob);
        QCOMPARE(run(u"invite --username bob"_s), 0);
        QCOMPARE(run(u"invite"_s), 0);
        QCOMPARE(run(u"session list"_s), 0);
        QCOMPARE(tableRows().mid(4),
                 QStringList({u"ID bob pairing TIME ID - TIME phone"_s, u"ID bob reset TIME - - TIME"_s,
                              u"ID - invitation TIME - - TIME"_s}));
        QVERIFY(!m_output.contains(pairing.code));
        for (const QStringList lines = m_output.trimmed().split(u'\n').mid(4); const QString &line : lines)
            QCOMPARE(run("session revoke "_L1 + line.section(u' ', 0, 0)), 0);
        QCOMPARE(run(u"session list"_s), 0);
        QCOMPARE(tableRows().size(), 4);
    }

    void changesAccess_data()
    {
        QTest::addColumn<QString>("commands"); // Separated by semicolons.
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QString>("statuses"); // For Ann's device, Ann's API token and Bob's device.
        const auto addRow = [](const char *commands, int exitCode, const char *statuses) {
            QTest::newRow(commands) << QString::fromLatin1(commands) << exitCode
                                    << QString::fromLatin1(statuses);
        };
        addRow("account disable --username ann", 0, "403 403 200");
        addRow("account disable --username ann;account enable --username ann", 0, "200 200 200");
        addRow("account disable --username carl", 1, "200 200 200");
        addRow("account disable", 2, "200 200 200");
        addRow("session revoke TOKEN", 0, "200 401 200");
        addRow("session revoke --username ann", 0, "401 401 200");
        addRow("session revoke --all", 0, "401 401 401");
        addRow("session revoke 0123456789abcdef", 1, "200 200 200");
        addRow("session revoke --username carl", 1, "200 200 200");
        addRow("session revoke --username=", 2, "200 200 200");
        addRow("session revoke --username ann --all", 2, "200 200 200");
        addRow("session list --username carl", 1, "200 200 200");
        addRow("backup BACKUP;restore BACKUP", 0, "401 401 401");
        addRow("restored", 0, "401 401 401");
    }

    void changesAccess()
    {
        QFETCH(QString, commands);
        QFETCH(const int, exitCode);
        QFETCH(const QString, statuses);
        m_fixture->stop();
        commands.replace("TOKEN"_L1, m_tokenId)
            .replace("BACKUP"_L1, m_fixture->databasePath() + ".backup"_L1);
        for (const QString &command : commands.split(u';'))
            QCOMPARE(run(command), exitCode);
        m_fixture->start();
        QStringList actual;
        for (const TestAccount &caller : {m_ann, m_token, m_bob})
            actual.append(QString::number(
                m_fixture->send(authenticated(jsonRequest("GET", "/v1/changes", {}), caller)).status));
        QCOMPARE(actual.join(u' '), statuses);
    }

    void namesAffectedCredentials_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("password reset") << u"account passwd --username ann"_s;
        QTest::newRow("sign-out") << u"session revoke DEVICE"_s;
    }

    void namesAffectedCredentials()
    {
        QFETCH(QString, command);
        const auto request = jsonRequest("POST", "/v1/tokens", encodeApiTokenRequest({u"sensor"_s}));
        const Credential sensor =
            decodeNewApiToken(m_fixture->send(authenticated(request, m_ann)).body).value().credential;
        pairPhone(*m_fixture, createPairing(*m_fixture, m_ann));
        QCOMPARE(run(command.replace("DEVICE"_L1, sensor.deviceId), "another secret\n"), 0);
        QVERIFY(m_output.contains("Revoked the phone 'phone'"_L1));
        QVERIFY(m_output.contains("Revoked the read-only token 'scale <U+001B>[2J'"_L1));
        QVERIFY(m_output.contains("session revoke "_L1 + sensor.id));
        QCOMPARE(run("session revoke "_L1 + sensor.id), 0);
    }

    void addNamesDatabaseAndAcceptsCrlf()
    {
        QCOMPARE(run(u"account add --username carl"_s, "a long secret\r\n"), 0);
        QVERIFY(m_output.contains("Database: "_L1 + m_fixture->databasePath()));
        QVERIFY(!signIn(*m_fixture, u"carl"_s, u"a long secret"_s).accessToken.isEmpty());

        const QString other = m_fixture->databasePath() + ".other"_L1;
        QCOMPARE(run("account add --username carl --database sqlite://"_L1 + other, "a long secret\n"), 0);
        QVERIFY(m_output.contains("Created the new database "_L1 + other));
    }

private:
    /// Stores the standard output in m_output and returns the exit code.
    int run(const QString &command, const QByteArray &input = {})
    {
        ChildProcess process;
        process.start(serverProgram(), QStringList("--database=sqlite://"_L1 + m_fixture->databasePath()) +
                                           command.split(u' '));
        process.write(input);
        process.closeWriteChannel();
        const bool hasExited =
            process.waitForFinished(testTimeoutMs) && process.exitStatus() == QProcess::NormalExit;
        m_output = QString::fromUtf8(process.readAllStandardOutput());
        return hasExited ? process.exitCode() : -1;
    }

    /// Returns the lines of m_output with single spaces, and with placeholders for times and IDs.
    QStringList tableRows() const
    {
        return m_output.trimmed()
            .replace(QRegularExpression(u"[0-9-]{10}T[0-9:]{8}Z"_s), u"TIME"_s)
            .replace(QRegularExpression(u"[0-9a-f]{16}"_s), u"ID"_s)
            .replace(QRegularExpression(u" +"_s), u" "_s)
            .split(u'\n');
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
    TestAccount m_bob;
    TestAccount m_token;
    QString m_tokenId;
    QString m_output;
};

DAYBOOK_TEST(TestAccountCommands)

} // namespace daybook::server::tst_accountcommands

#include "tst_accountcommands.moc"
