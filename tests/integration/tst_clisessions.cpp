#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QSqlDatabase>
#include <QSqlQuery>

#include <memory>

namespace daybook::tst_clisessions {

using namespace Qt::StringLiterals;

/// Tests how daybook-cli starts, reports and revokes sessions, against a real server.
class TestCliSessions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SystemFixture>();
        QVERIFY(m_fixture->isReady());
    }

    void cleanup() { m_fixture.reset(); }

    void signOutRevokesSessionWithExpiredAccessToken()
    {
        QCOMPARE(expireAccessTokens(), 1);
        const ProcessResult result = cli({u"sign-out"_s, u"--json"_s});
        QCOMPARE(result.exitCode, 0);
        QCOMPARE(expireAccessTokens(), 0); // The server has no token pair left.
        QCOMPARE(result.json().value("sessionRevoked"_L1), QJsonValue(true));
        QVERIFY(m_fixture->client.storedSession().isEmpty());
    }

    void signOutReportsFailedRevocation()
    {
        m_fixture->server.kill();
        const ProcessResult result = cli({u"sign-out"_s, u"--json"_s});
        QCOMPARE(result.exitCode, 0);
        QCOMPARE(result.json().value("sessionRevoked"_L1), QJsonValue(false));
        QVERIFY2(result.errorOutput.contains("warning"), result.description());
        QVERIFY(m_fixture->client.storedSession().isEmpty());
    }

    void signOutReportsMissingTokens()
    {
        QVERIFY(QFile::remove(tokenFilePath()));
        const ProcessResult result = cli({u"sign-out"_s, u"--json"_s});
        QCOMPARE(result.exitCode, 0);
        QCOMPARE(result.json().value("sessionRevoked"_L1), QJsonValue(false));
        QVERIFY2(result.errorOutput.contains("warning"), result.description());
    }

    void accountSwitchReportsFailedTokenRemoval()
    {
        const QString path = tokenFilePath();
        QVERIFY(QFile::remove(path) && QDir().mkdir(path)); // QFile::remove() fails on a directory.
        QVERIFY(m_fixture->server.addAccount(u"bob"_s, u"another password"_s));
        const ProcessResult result = m_fixture->signIn(u"bob"_s, "another password");
        QCOMPARE(result.exitCode, 0);
        QVERIFY2(result.errorOutput.contains("Cannot remove " + path.toUtf8()), result.description());
    }

    void statusReportsEndedSession()
    {
        const auto accountValue = [this](QLatin1StringView key) {
            return cli({u"status"_s, u"--json"_s}).json().value("account"_L1).toObject().value(key);
        };
        QCOMPARE(accountValue("signedIn"_L1), QJsonValue(true));
        QCOMPARE(m_fixture->server.run({u"account"_s, u"passwd"_s, u"--username"_s, u"ana"_s},
                                       "another password\n"),
                 0);
        QCOMPARE(m_fixture->sync().exitCode, 5);

        QCOMPARE(accountValue("signedIn"_L1), QJsonValue(false));
        QCOMPARE(accountValue("username"_L1), QJsonValue(u"ana"_s));
        const ProcessResult text = cli({u"status"_s});
        QVERIFY2(text.exitCode == 0 && text.output.contains("sign-in"), text.description());

        QCOMPARE(m_fixture->signIn(u"ana"_s, "another password").exitCode, 0);
        QCOMPARE(accountValue("signedIn"_L1), QJsonValue(true));
    }

    void signsUpWithPrintedInvitation()
    {
        ServerProcess server(m_fixture->path(u"empty.sqlite"_s));
        QVERIFY(server.start());
        const QString link = server.takeOutput().section(u'\n', 1, 1);
        const auto signUp = [&](const QString &username) {
            return cli(
                {u"sign-up"_s, u"--server"_s, link, u"--username"_s, username, u"--keep-session-in-file"_s},
                "another password\n");
        };
        QCOMPARE(signUp(u"bob"_s).exitCode, 0);
        const ProcessResult again = signUp(u"cem"_s);
        QVERIFY2(again.exitCode == 1 && again.errorOutput.contains("already been used"), again.description());
    }

    void signInWarnsThatInvitationCreatesAccount()
    {
        ServerProcess server(m_fixture->path(u"empty.sqlite"_s));
        QVERIFY(server.start());
        const QString link = server.takeOutput().section(u'\n', 1, 1);
        const ProcessResult result =
            cli({u"sign-in"_s, u"--server"_s, link, u"--username"_s, u"bob"_s, u"--keep-session-in-file"_s},
                "another password\n");
        QVERIFY2(result.exitCode == 0 && result.errorOutput.contains("new account"), result.description());
    }

    void resetWithOtherUsernameNamesAccount()
    {
        const QString link = m_fixture->server.passwordResetLink(u"ana"_s);
        const ProcessResult result =
            cli({u"sign-in"_s, u"--server"_s, link, u"--username"_s, u"bob"_s, u"--keep-session-in-file"_s},
                "another password\n");
        QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("password of ana"),
                 result.description());
    }

    void resetsPasswordAndDeletesAccount()
    {
        m_fixture->addEntry(u"1"_s);
        const QString link = m_fixture->server.passwordResetLink(u"ana"_s);
        QCOMPARE(cli({u"sign-in"_s, u"--server"_s, link, u"--keep-session-in-file"_s}, "another password\n")
                     .exitCode,
                 0);
        QCOMPARE(cli({u"delete-account"_s}, "another password\nno\n").exitCode, 2);
        QCOMPARE(cli({u"delete-account"_s, u"--yes"_s}, "wrong\n").exitCode, 1);
        const ProcessResult deleted = cli({u"delete-account"_s, u"--json"_s}, "another password\nana\n");
        QVERIFY2(deleted.exitCode == 0 && deleted.json().value("unsynced"_L1).toInt() > 0,
                 deleted.description());
        QCOMPARE(m_fixture->signIn(u"ana"_s, "another password").exitCode, 5);
    }

    void plainHttpRequiresConsent_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("sign-in") << u"sign-in"_s;
        QTest::newRow("sign-up") << u"sign-up"_s;
    }

    void plainHttpRequiresConsent()
    {
        QFETCH(QString, command);
        ServerProcess server(m_fixture->path(u"open.sqlite"_s), {u"--registration"_s, u"open"_s});
        QVERIFY(server.addAccount(u"bob"_s, u"another password"_s) && server.start());
        // 0.0.0.0 is not a loopback address, but a connection to it reaches this computer.
        const QString origin = u"http://0.0.0.0:%1"_s.arg(server.url().port());
        m_fixture->client.unsetEnvironment(u"http_proxy"_s);
        m_fixture->client.setEnvironment(u"no_proxy"_s, u"0.0.0.0,127.0.0.1"_s);
        QStringList arguments{command,         u"--server"_s, origin,
                              u"--username"_s, u"bob"_s,      u"--keep-session-in-file"_s};

        const ProcessResult rejected = cli(arguments, "another password\n");
        QVERIFY2(rejected.exitCode == 2 && rejected.errorOutput.contains("--allow-plain-http"),
                 rejected.description());

        arguments << u"--allow-plain-http"_s;
        const ProcessResult accepted = cli(arguments, "another password\n");
        QVERIFY2(accepted.exitCode == 0, accepted.description());

        // An account that is signed in needs no further consent.
        QCOMPARE(m_fixture->sync().exitCode, 0);
        QCOMPARE(cli({u"sign-out"_s, u"--server"_s, origin}).exitCode, 0);
    }

private:
    ProcessResult cli(const QStringList &arguments, const QByteArray &input = {}) const
    {
        return m_fixture->client.runCli(arguments, input);
    }

    QString tokenFilePath() const
    {
        const QDir folder(m_fixture->path(u"client/home/config/daybook/sessions"_s));
        return folder.filePath(folder.entryList({u"*.json"_s}).value(0));
    }

    /// Expires all access tokens on the server. Returns the number of token pairs, or -1 on error.
    int expireAccessTokens() const
    {
        const QString name = u"expireAccessTokens"_s;
        const auto removeConnection = qScopeGuard([&name] { QSqlDatabase::removeDatabase(name); });
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, name);
        database.setDatabaseName(m_fixture->path(u"server.sqlite"_s));
        if (!database.open())
            return -1;
        QSqlQuery query(database);
        return query.exec(u"UPDATE token_pairs SET access_expires_at = 0"_s) ? query.numRowsAffected() : -1;
    }

    std::unique_ptr<SystemFixture> m_fixture;
};

DAYBOOK_TEST(TestCliSessions)

} // namespace daybook::tst_clisessions

#include "tst_clisessions.moc"
