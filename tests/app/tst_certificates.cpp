#include "app/application.h"

#include "sync/client/network/networktransport.h"
#include "sync/sql/connection.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/app/windowdriver.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "tests/sync/server/echoserver.h"
#include "tests/sync/server/selfsignedcertificate.h"
#include "ui/mainwindow/syncstatusbar.h"

#include <QAction>
#include <QFile>
#include <QMessageBox>
#include <QSettings>
#include <QSignalSpy>

namespace daybook::tst_certificates {

/// a server whose certificate nobody vouches for gets nothing before the person trusts it.
class TestCertificates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_CONFIG_HOME", m_folder.path().toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // no keychain
    }
    void nothingIsSentBeforeItIsTrusted_data();
    void nothingIsSentBeforeItIsTrusted();
    void theWindowAsksOnceAndGoesOn();
    void theCommandLineWantsTheFingerprint();

private:
    static QProcessEnvironment longAgo()
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("LD_PRELOAD"), QStringLiteral(DAYBOOK_FAKETIME));
        environment.insert(QStringLiteral("FAKETIME"), QStringLiteral("-10d"));
        return environment;
    }
    static HttpOptions options(const Certificate &certificate)
    {
        return {.tlsCertificate = certificate.certificate(), .tlsKey = certificate.key()};
    }
    /// The end of one request with a credential in it.
    static TransportReply ask(const QUrl &url, const TrustedCertificates &trusted)
    {
        NetworkTransport transport(trusted);
        std::optional<TransportReply> reply;
        const auto call = transport.send(
            {"POST", url, {{"Authorization", "Bearer secret"}, {"Content-Type", "text/plain"}}, "body"},
            [&reply](const TransportReply &end) { reply = end; });
        return QTest::qWaitFor([&reply] { return reply.has_value(); }, testTimeoutMs) ? *reply
                                                                                      : TransportReply();
    }

    QTemporaryDir m_folder;
};

void TestCertificates::nothingIsSentBeforeItIsTrusted_data()
{
    QTest::addColumn<QString>("address");
    QTest::addColumn<QProcessEnvironment>("environment");
    const auto now = QProcessEnvironment::systemEnvironment();
    QTest::newRow("self-signed") << QStringLiteral("127.0.0.1") << now;
    QTest::newRow("expired") << QStringLiteral("127.0.0.1") << longAgo();
    QTest::newRow("wrong name") << QStringLiteral("127.0.0.2") << now;
}

void TestCertificates::nothingIsSentBeforeItIsTrusted()
{
    QFETCH(QString, address);
    QFETCH(QProcessEnvironment, environment);
    const TrustedCertificates trusted(m_folder.filePath(QString::fromLatin1(QTest::currentDataTag())));
    const EchoServer server(options(Certificate(address, environment)));
    TransportReply reply = ask(server.url(), trusted);
    QCOMPARE(reply.end, TransportReply::End::NotConnected);
    QVERIFY(reply.untrusted && reply.untrusted->fingerprint.size() == 32 && !reply.untrusted->hasChanged);
    QVERIFY(server.seen().isEmpty());

    QVERIFY(trusted.trust(*reply.untrusted));
    reply = ask(server.url(), trusted);
    QCOMPARE(reply.end, TransportReply::End::Complete);
    QCOMPARE(server.seen().size(), 1);

    const EchoServer another(options(Certificate()));
    ServerCertificate known = *ask(another.url(), trusted).untrusted;
    known.fingerprint = QByteArray(32, 'a'); // what this server had until now
    QVERIFY(trusted.trust(known));
    reply = ask(another.url(), trusted);
    QVERIFY(reply.untrusted && reply.untrusted->hasChanged);
    QVERIFY(another.seen().isEmpty());
}

void TestCertificates::theWindowAsksOnceAndGoesOn()
{
    const Certificate first;
    ServerProcess server(
        m_folder.filePath(QStringLiteral("server.sqlite")),
        {QStringLiteral("--tls-cert"), first.certificate(), QStringLiteral("--tls-key"), first.key()});
    const QString password = QStringLiteral("correct horse battery");
    QVERIFY(server.addAccount(QStringLiteral("ana"), password) && server.start());
    const DataFolder folder(m_folder.filePath(QStringLiteral("data")));
    Application application(folder);
    QVERIFY(application.start());
    MainWindow &window = application.window();
    const auto question = [&window] { return window.findChild<QMessageBox *>(); };
    const WindowDriver driver(application);
    const auto trust = [&driver] { driver.answer(QMessageBox::AcceptRole); };
    const auto record = [&driver] { driver.addEntry(QStringLiteral("0")); };
    const auto unsynced = [&application] {
        return application.sessions().session()->store().queueSummary()->unfinished();
    };

    driver.submitSignIn(server.url(), QStringLiteral("ana"), password);
    WAIT_VERIFY(question());
    const QString unknownCertificateText = question()->text();
    trust();
    WAIT_COMPARE(application.sessions().session()->account().username, QStringLiteral("ana"));
    record();
    WAIT_COMPARE(unsynced(), 0);

    // Whoever answers there now has another one.
    server.kill();
    const Certificate second;
    for (const auto &[from, to] :
         {std::pair(second.certificate(), first.certificate()), std::pair(second.key(), first.key())})
        QVERIFY(QFile::remove(to) && QFile::copy(from, to));
    QVERIFY(server.start());
    record();
    driver.trigger("syncNowAction");
    WAIT_VERIFY(driver.action("certificateAction").isVisible());
    WindowFacts facts = application.sessions().session()->facts();
    QVERIFY(facts.untrusted && facts.untrusted->hasChanged);
    const QString untrustedStatus = stateText(facts).section(u'\n', 0, 0);
    QVERIFY(driver.showsText(untrustedStatus));
    facts.untrusted.reset();
    QVERIFY(stateText(facts).section(u'\n', 0, 0) != untrustedStatus);
    QSignalSpy ended(application.sessions().session()->service(), &SyncService::idle);
    for (int i = 0; i < 10; ++i) {
        record();
        ended.clear();
        driver.trigger("syncNowAction");
        WAIT_VERIFY(!ended.isEmpty());
    }
    QVERIFY(!question());
    QCOMPARE(unsynced(), 11);

    driver.trigger("certificateAction");
    QVERIFY(question() && question()->text() != unknownCertificateText);
    trust();
    QTRY_COMPARE_WITH_TIMEOUT(unsynced(), 0, 30'000);
    WAIT_VERIFY(!driver.showsText(untrustedStatus));
    QVERIFY(!driver.action("certificateAction").isVisible());
    const auto store = Connection::open(folder.databasePath());
    QVERIFY(store && audit(**store).value().clean());
}

void TestCertificates::theCommandLineWantsTheFingerprint()
{
    const Certificate own;
    ServerProcess server(
        m_folder.filePath(QStringLiteral("other.sqlite")),
        {QStringLiteral("--tls-cert"), own.certificate(), QStringLiteral("--tls-key"), own.key()});
    QVERIFY(server.addAccount(QStringLiteral("ana"), QStringLiteral("correct horse battery")) &&
            server.start());
    const Installation here(m_folder.filePath(QStringLiteral("here")));
    QStringList command = {QStringLiteral("sign-in"), QStringLiteral("--server"),
                           server.url().toString(),   QStringLiteral("--username"),
                           QStringLiteral("ana"),     QStringLiteral("--keep-session-in-file"),
                           QStringLiteral("--trust"), QStringLiteral("AB:CD")};
    const ProgramEnd refused = here.cli(command, "correct horse battery\n");
    QCOMPARE(refused.exitCode, 1);
    const QByteArray told = refused.errors.mid(refused.errors.indexOf("--trust ") + 8);
    command.last() = QString::fromLatin1(told.left(32 * 3 - 1));
    const ProgramEnd trusted = here.cli(command, "correct horse battery\n");
    QVERIFY2(trusted.exitCode == 0, trusted.description());
    const ProgramEnd synced = here.cli({QStringLiteral("sync")});
    QVERIFY2(synced.exitCode == 0, synced.description());
}

DAYBOOK_TEST(TestCertificates)

} // namespace daybook::tst_certificates

#include "tst_certificates.moc"
