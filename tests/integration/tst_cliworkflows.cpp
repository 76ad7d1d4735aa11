#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_cliworkflows {

using namespace Qt::StringLiterals;

/// Tests the information and defaults that daybook-cli provides for syncing and signing in.
class TestCliWorkflows : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
    }

    void cleanup() { m_system.reset(); }

    void syncReportsSentAndReceived()
    {
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        for (const QString &value : {u"1"_s, u"2"_s, u"3"_s})
            m_system->addEntry(value);
        const ProcessResult text = m_system->sync();
        QVERIFY2(text.output.startsWith("sent: 3, received: 0\n"), text.description());
        QCOMPARE(text.errorOutput, QByteArray()); // A pipe receives no progress.

        QCOMPARE(laptop.runCli({u"add"_s, u"General"_s, u"4"_s}).exitCode, 0);
        const QJsonObject json = laptop.runCli({u"sync"_s, u"--json"_s}).json();
        QCOMPARE(json["sent"_L1], QJsonValue(1));
        QCOMPARE(json["received"_L1], QJsonValue(3));
    }

    void showsBothSidesOfConflict_data()
    {
        QTest::addColumn<QStringList>("remoteCommand");
        QTest::addColumn<QJsonValue>("remoteValue");
        QTest::addColumn<QByteArray>("remoteText");
        QTest::newRow("edited") << QStringList{u"edit"_s, u"71.5"_s} << QJsonValue(71.5)
                                << QByteArray("71.5  General");
        QTest::newRow("deleted") << QStringList{u"delete"_s} << QJsonValue(QJsonValue::Undefined)
                                 << QByteArray("deleted");
    }

    void showsBothSidesOfConflict()
    {
        QFETCH(QStringList, remoteCommand);
        QFETCH(QByteArray, remoteText);
        const QString id = m_system->addEntry(u"70"_s);
        QCOMPARE(m_system->sync().exitCode, 0);
        const Installation laptop(m_system->path(u"laptop"_s));
        QVERIFY(m_system->signInOn(laptop));
        for (const QStringList &command :
             {QStringList{u"sync"_s}, QStringList{remoteCommand.first(), id} + remoteCommand.mid(1),
              QStringList{u"sync"_s}})
            QCOMPARE(laptop.runCli(command).exitCode, 0);
        QCOMPARE(run(u"edit %1 72"_s.arg(id)).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 4);

        const QJsonValue conflict = run(u"show --json "_s + id).json().value("conflict"_L1);
        QCOMPARE(conflict["base"_L1][u"values"][u"value"][u"number"], QJsonValue(70));
        QCOMPARE(conflict["mine"_L1][u"values"][u"value"][u"number"], QJsonValue(72));
        QTEST(conflict["theirs"_L1][u"values"][u"value"][u"number"], "remoteValue");
        const QByteArray text = run(u"show "_s + id).output;
        QVERIFY2(text.mid(text.indexOf("theirs (server):")).split('\n').first().endsWith(remoteText), text);
    }

    void retriesAllRejectedChanges_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("retriedCount");
        QTest::newRow("all") << QString() << 3;
        QTest::newRow("one cause") << u"--cause FORBIDDEN"_s << 2;
        QTest::newRow("unknown cause") << u"--cause OTHER"_s << 0;
    }

    void retriesAllRejectedChanges()
    {
        QFETCH(QString, options);
        QFETCH(int, retriedCount);
        for (const QString &fault : {u"status=403"_s, u"status=403"_s, u"status=422"_s}) {
            m_system->addEntry(u"1"_s);
            QCOMPARE(m_system->sync({u"--fault"_s, fault}).exitCode, 4);
        }
        QCOMPARE(run(u"retry --all --json "_s + options).json().value("retried"_L1),
                 QJsonValue(retriedCount));
        QCOMPARE(m_system->sync().exitCode, retriedCount == 3 ? 0 : 4);
        QCOMPARE(m_system->serverEntries().size(), retriedCount);
    }

    void addWarnsOnlyAfterSignOut()
    {
        QCOMPARE(Installation(m_system->path(u"new"_s)).runCli({u"add"_s, u"General"_s, u"1"_s}).errorOutput,
                 QByteArray());
        QCOMPARE(run(u"add General 1"_s).errorOutput, QByteArray());
        QCOMPARE(run(u"sign-out"_s).exitCode, 0);
        const ProcessResult text = run(u"add General 1"_s);
        QVERIFY2(text.exitCode == 0 && text.errorOutput.contains("signed out"), text.description());
        const QJsonObject json = QJsonDocument::fromJson(run(u"add General 1 --json"_s).errorOutput).object();
        QVERIFY(stringField(json["warning"_L1], "message").contains("adopt"_L1));
    }

    void signInRemembersServerAndUser_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QByteArray>("password");
        QTest::addColumn<QString>("username"); // Empty if the sign-in fails.
        const QByteArray anaPassword = "a long password";
        const QByteArray bobPassword = "another password";
        QTest::newRow("same user") << QString() << anaPassword << u"ana"_s;
        QTest::newRow("same server") << u"--server URL"_s << anaPassword << u"ana"_s;
        QTest::newRow("CRLF") << QString() << QByteArray(anaPassword + '\r') << u"ana"_s;
        QTest::newRow("other user") << u"--username bob"_s << bobPassword << u"bob"_s;
        QTest::newRow("password of another user") << QString() << bobPassword << QString();
        QTest::newRow("no password") << QString() << QByteArray() << QString();
    }

    void signInRemembersServerAndUser()
    {
        QFETCH(QString, options);
        QFETCH(QByteArray, password);
        QFETCH(QString, username);
        QVERIFY(m_system->server.addAccount(u"bob"_s, u"another password"_s));
        const QString anaEntry = m_system->addEntry(u"1"_s);
        QCOMPARE(run(u"sign-out"_s).exitCode, 0);

        options.replace("URL"_L1, m_system->server.url().toString());
        const ProcessResult result =
            run(u"sign-in --json --keep-session-in-file "_s + options, password + '\n');
        QCOMPARE(result.exitCode, username.isEmpty() ? 5 : 0);
        QCOMPARE(stringField(result.json(), "username"), username);
        const bool isAna = username == "ana"_L1;
        QCOMPARE(run(u"list --plain"_s).output.contains(anaEntry.toUtf8()), isAna);
        QCOMPARE(run(u"history "_s + anaEntry.right(7)).exitCode, isAna ? 0 : 1);
    }

    void signInDoesNotSuggestUserOfAnotherServer()
    {
        const ProcessResult result = run(u"sign-in --server http://127.0.0.1:1"_s, "a long password\n");
        QVERIFY2(result.exitCode == 2 && result.errorOutput.contains("--username"), result.description());
    }

private:
    ProcessResult run(const QString &line, const QByteArray &input = {}) const
    {
        return m_system->client.runCli(line.split(u' ', Qt::SkipEmptyParts), input);
    }

    std::unique_ptr<SystemFixture> m_system;
};

DAYBOOK_TEST(TestCliWorkflows)

} // namespace daybook::tst_cliworkflows

#include "tst_cliworkflows.moc"
