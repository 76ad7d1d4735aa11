#include "app/desktop/application.h"
#include "models/store/daybookschema.h"
#include "sync/network/networktransport.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/server/echoserver.h"
#include "tests/app/server/selfsignedcertificate.h"
#include "tests/app/windowdriver.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/mainwindow/syncstatusbar.h"

#include <QAction>
#include <QFile>
#include <QMessageBox>
#include <QSettings>
#include <QSignalSpy>
#include <QSslConfiguration>

namespace daybook::tst_certificates {

/// no data is sent to a server with an unverified certificate until the user trusts it.
class TestCertificates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_CONFIG_HOME", m_folder.path().toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    }
    void sendsNothingUntilCertificateIsTrusted_data();
    void sendsNothingUntilCertificateIsTrusted();
    void keepsCertificateThatVersion2HasPinned();
    void authorityOutlastsRenewalForOneServer();
    void linkKeyOverridesAuthorities();
    void windowPromptsOncePerCertificate();
    void cliRequiresMatchingFingerprint();

private:
    static QProcessEnvironment backdatedEnvironment()
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("LD_PRELOAD"), QStringLiteral(DAYBOOK_FAKETIME));
        environment.insert(QStringLiteral("FAKETIME"), QStringLiteral("-10d"));
        return environment;
    }
    static server::HttpOptions options(const server::SelfSignedCertificate &certificate)
    {
        return {.tlsCertificate = certificate.certificatePath(), .tlsKey = certificate.keyPath()};
    }
    /// Sends a request that carries a credential and waits for the result.
    static TransportReply sendRequest(const QUrl &url, const TrustedCertificates &trusted)
    {
        NetworkTransport transport(trusted);
        return sendRequest(url, transport);
    }
    static TransportReply sendRequest(const QUrl &url, NetworkTransport &transport)
    {
        std::optional<TransportReply> reply;
        const auto call = transport.send(
            {"POST", url, {{"Authorization", "Bearer secret"}, {"Content-Type", "text/plain"}}, "body"},
            [&reply](const TransportReply &response) { reply = response; });
        return QTest::qWaitFor([&reply] { return reply.has_value(); }, testTimeoutMs) ? *reply
                                                                                      : TransportReply();
    }

    QTemporaryDir m_folder;
};

void TestCertificates::sendsNothingUntilCertificateIsTrusted_data()
{
    QTest::addColumn<QString>("address");
    QTest::addColumn<QProcessEnvironment>("environment");
    const auto now = QProcessEnvironment::systemEnvironment();
    QTest::newRow("self-signed") << QStringLiteral("127.0.0.1") << now;
    QTest::newRow("expired") << QStringLiteral("127.0.0.1") << backdatedEnvironment();
    QTest::newRow("wrong name") << QStringLiteral("127.0.0.2") << now;
}

void TestCertificates::sendsNothingUntilCertificateIsTrusted()
{
    QFETCH(QString, address);
    QFETCH(QProcessEnvironment, environment);
    const TrustedCertificates trustedCertificates(
        m_folder.filePath(QString::fromLatin1(QTest::currentDataTag())));
    const server::EchoServer server(options(server::SelfSignedCertificate(address, environment)));
    TransportReply reply = sendRequest(server.url(), trustedCertificates);
    QCOMPARE(reply.completion, TransportReply::Completion::NotConnected);
    QVERIFY(reply.untrustedCertificate && reply.untrustedCertificate->fingerprint.size() == 32 &&
            !reply.untrustedCertificate->hasChanged);
    QVERIFY(server.receivedRequests().isEmpty());

    QVERIFY(trustedCertificates.trust(*reply.untrustedCertificate));
    reply = sendRequest(server.url(), trustedCertificates);
    QCOMPARE(reply.completion, TransportReply::Completion::Complete);
    QCOMPARE(server.receivedRequests().size(), 1);

    const server::EchoServer otherServer(options(server::SelfSignedCertificate()));
    ServerCertificate previous = *sendRequest(otherServer.url(), trustedCertificates).untrustedCertificate;
    previous.fingerprint = QByteArray(32, 'a'); // Simulates a previously trusted certificate.
    QVERIFY(trustedCertificates.trust(previous));
    reply = sendRequest(otherServer.url(), trustedCertificates);
    QVERIFY(reply.untrustedCertificate && reply.untrustedCertificate->hasChanged);
    QVERIFY(otherServer.receivedRequests().isEmpty());
}

void TestCertificates::keepsCertificateThatVersion2HasPinned()
{
    const server::SelfSignedCertificate certificate;
    const server::EchoServer server(options(certificate));
    const QString path = m_folder.filePath(QStringLiteral("version2.ini"));
    const auto sendWithPin = [&](const QByteArray &hash) {
        QSettings(path, QSettings::IniFormat)
            .setValue(server.url().authority(), QString::fromLatin1(hash.toHex()));
        return sendRequest(server.url(), TrustedCertificates(path));
    };
    QVERIFY(sendWithPin(QByteArray(32, 'a')).untrustedCertificate);
    QVERIFY(server.receivedRequests().isEmpty());
    const QSslCertificate pinned = QSslCertificate::fromPath(certificate.certificatePath()).value(0);
    QCOMPARE(sendWithPin(pinned.digest(QCryptographicHash::Sha256)).completion,
             TransportReply::Completion::Complete);
}

void TestCertificates::authorityOutlastsRenewalForOneServer()
{
    const server::SelfSignedCertificate authority(QStringLiteral("127.0.0.9"));
    const server::SelfSignedCertificate first;
    const server::SelfSignedCertificate renewed;
    first.signWith(authority);
    renewed.signWith(authority);
    const TrustedCertificates trusted(m_folder.filePath(QStringLiteral("authority")));
    NetworkTransport transport(
        trusted); // Like that of the sync thread, it exists before the user's decision.
    std::optional<server::EchoServer> server(options(first));
    const QUrl url = server->url();
    QVERIFY(sendRequest(url, transport).untrustedCertificate);
    QVERIFY(trusted.trustAuthority(url.authority(),
                                   QSslCertificate::fromPath(authority.certificatePath()).first()));
    QCOMPARE(sendRequest(url, transport).completion, TransportReply::Completion::Complete);

    server::HttpOptions renewedOptions = options(renewed);
    const server::EchoServer otherServer(renewedOptions);
    QVERIFY(sendRequest(otherServer.url(), trusted).untrustedCertificate);
    renewedOptions.port = quint16(url.port());
    server.emplace(renewedOptions);
    QCOMPARE(sendRequest(url, trusted).completion, TransportReply::Completion::Complete);
}

void TestCertificates::linkKeyOverridesAuthorities()
{
    const server::SelfSignedCertificate certificate;
    const server::EchoServer server(options(certificate));
    const auto send = [&](const TrustedCertificates &trusted) {
        NetworkTransport transport(trusted, [&certificate](QNetworkRequest &request) {
            QSslConfiguration configuration = request.sslConfiguration();
            configuration.addCaCertificates(certificate.certificatePath());
            request.setSslConfiguration(configuration);
        });
        return sendRequest(server.url(), transport).completion;
    };
    QCOMPARE(send(TrustedCertificates::only(QByteArray(32, 'a'))), TransportReply::Completion::NotConnected);
    QVERIFY(server.receivedRequests().isEmpty());
    QCOMPARE(send(TrustedCertificates()), TransportReply::Completion::Complete);
    QCOMPARE(send(TrustedCertificates::only(certificate.keyFingerprint())),
             TransportReply::Completion::Complete);
}

void TestCertificates::windowPromptsOncePerCertificate()
{
    const server::SelfSignedCertificate first;
    ServerProcess server(m_folder.filePath(QStringLiteral("server.sqlite")),
                         {QStringLiteral("--tls-cert"), first.certificatePath(), QStringLiteral("--tls-key"),
                          first.keyPath()});
    const QString password = QStringLiteral("correct horse battery");
    QVERIFY(server.addAccount(QStringLiteral("ana"), password) && server.start());
    const ProfilePaths folder(m_folder.filePath(QStringLiteral("data")));
    Application application(folder);
    QVERIFY(application.start());
    MainWindow &window = application.window();
    const auto messageBox = [&window] { return window.findChild<QMessageBox *>(); };
    const WindowDriver driver(application);
    const auto trust = [&driver] { driver.clickMessageBoxButton(QMessageBox::AcceptRole); };
    const auto addTestEntry = [&driver] { driver.addEntry(QStringLiteral("0")); };
    const auto unsyncedCount = [&application] {
        return application.session()->store().queueSummary()->unfinished();
    };

    driver.submitSignIn(server.url(), QStringLiteral("ana"), password);
    WAIT_VERIFY(messageBox());
    const QString unknownCertificateText = messageBox()->text();
    trust();
    WAIT_COMPARE(application.session()->account().username, QStringLiteral("ana"));
    addTestEntry();
    WAIT_COMPARE(unsyncedCount(), 0);

    // Restart the server with a different certificate.
    server.kill();
    const server::SelfSignedCertificate second;
    for (const auto &[from, to] : {std::pair(second.certificatePath(), first.certificatePath()),
                                   std::pair(second.keyPath(), first.keyPath())})
        QVERIFY(QFile::remove(to) && QFile::copy(from, to));
    QVERIFY(server.start());
    addTestEntry();
    driver.trigger("syncNowAction");
    WAIT_VERIFY(driver.action("certificateAction").isVisible());
    ViewState state = application.session()->viewState();
    QVERIFY(state.service.untrustedCertificate && state.service.untrustedCertificate->hasChanged);
    const QString untrustedStatus = statusSummary(state).section(u'\n', 0, 0);
    QVERIFY(driver.showsText(untrustedStatus));
    state.service.untrustedCertificate.reset();
    QVERIFY(statusSummary(state).section(u'\n', 0, 0) != untrustedStatus);
    QSignalSpy idleSpy(&application.database(), &Database::idle);
    for (int i = 0; i < 10; ++i) {
        addTestEntry();
        idleSpy.clear();
        driver.trigger("syncNowAction");
        WAIT_VERIFY(!idleSpy.isEmpty());
    }
    QVERIFY(!messageBox());
    QCOMPARE(unsyncedCount(), 11);

    driver.trigger("certificateAction");
    QVERIFY(messageBox() && messageBox()->text() != unknownCertificateText);
    trust();
    QTRY_COMPARE_WITH_TIMEOUT(unsyncedCount(), 0, 30'000);
    WAIT_VERIFY(!driver.showsText(untrustedStatus));
    QVERIFY(!driver.action("certificateAction").isVisible());
    const auto store = openDatabase(folder.databasePath(), daybookSchema());
    QVERIFY(store && checkIntegrity(**store, daybookSchema()).value().isClean());
}

void TestCertificates::cliRequiresMatchingFingerprint()
{
    const server::SelfSignedCertificate certificate;
    ServerProcess server(m_folder.filePath(QStringLiteral("other.sqlite")),
                         {QStringLiteral("--tls-cert"), certificate.certificatePath(),
                          QStringLiteral("--tls-key"), certificate.keyPath()});
    QVERIFY(server.addAccount(QStringLiteral("ana"), QStringLiteral("correct horse battery")) &&
            server.start());
    const Installation installation(m_folder.filePath(QStringLiteral("here")));
    QStringList command = {QStringLiteral("sign-in"), QStringLiteral("--server"),
                           server.url().toString(),   QStringLiteral("--username"),
                           QStringLiteral("ana"),     QStringLiteral("--keep-session-in-file"),
                           QStringLiteral("--trust"), QStringLiteral("AB:CD")};
    const ProcessResult rejectedResult = installation.runCli(command, "correct horse battery\n");
    QCOMPARE(rejectedResult.exitCode, 1);
    const QByteArray fingerprint =
        rejectedResult.errorOutput.mid(rejectedResult.errorOutput.indexOf("--trust ") + 8);
    command.last() = QString::fromLatin1(fingerprint.left(32 * 3 - 1));
    const ProcessResult trustedResult = installation.runCli(command, "correct horse battery\n");
    QVERIFY2(trustedResult.exitCode == 0, trustedResult.description());
    const ProcessResult syncResult = installation.runCli({QStringLiteral("sync")});
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
}

DAYBOOK_TEST(TestCertificates)

} // namespace daybook::tst_certificates

#include "tst_certificates.moc"
