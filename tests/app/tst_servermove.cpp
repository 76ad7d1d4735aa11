#include "app/desktop/application.h"
#include "app/profile/accountregistry.h"
#include "models/store/daybookschema.h"
#include "sync/account/credentialstore.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/syncstore.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/worker/syncservice.h"
#include "tests/app/prefixproxy.h"
#include "tests/app/server/selfsignedcertificate.h"
#include "tests/app/windowdriver.h"
#include "tests/support/accounthelpers.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QJsonArray>

namespace daybook::tst_servermove {

using namespace Qt::StringLiterals;

const QString ana = u"ana"_s;
const QString password = u"correct horse battery"_s;

/// Runs a `daybook-cli` command with the password on standard input. Warns unless it exits with \p exitCode.
ProcessResult run(const Installation &device, const QString &command, int exitCode = 0)
{
    const ProcessResult result = device.runCli(command.split(u' '), password.toUtf8() + '\n');
    if (result.exitCode != exitCode)
        qWarning().noquote() << command << result.description();
    return result;
}

ProcessResult signIn(const Installation &device, const QString &url, int exitCode = 0)
{
    return run(device, u"sign-in --username ana --keep-session-in-file --server "_s + url, exitCode);
}

QString add(const Installation &device, int value)
{
    return run(device, u"add General %1 --json"_s.arg(value)).json()["clientEntryId"_L1].toString();
}

/// Returns the values of the current account's entries in ascending order, such as "1 4 20".
QString values(const Installation &device)
{
    QStringList result;
    const QJsonArray entries = run(device, u"list --sort value --json"_s).json()["entries"_L1].toArray();
    for (const auto &entry : entries)
        result += QString::number(entryNumber(entry));
    return result.join(u' ');
}

QByteArray accessToken(const Installation &device)
{
    return device.storedSession()["accessToken"_L1].toString().toLatin1();
}

class TestServerMove : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void keepsQueueAndSeparatesTokens();
    void processWithPreviousAddressSendsNothing();
    void uploadsCopyAfterDatabaseLoss_data();
    void uploadsCopyAfterDatabaseLoss();
    void windowChangesAddressToHttps_data();
    void windowChangesAddressToHttps();
    void windowOffersUploadToNewServer();

private:
    ProfilePaths paths() const { return ProfilePaths(m_device->dataFolder()); }
    QString serverUrl() const { return m_server->url().toString(); }
    void startServer(const QString &database, const QStringList &options = {})
    {
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(database), options);
        QVERIFY(m_server->start());
    }
    /// Syncs 1, 2 and 3, and queues the changes that result in 1, 4 and 20.
    void queueChanges() const
    {
        add(*m_device, 1);
        const QString edited = add(*m_device, 2);
        const QString deleted = add(*m_device, 3);
        run(*m_device, u"sync"_s);
        run(*m_device, u"edit %1 20"_s.arg(edited));
        run(*m_device, u"delete "_s + deleted);
        add(*m_device, 4);
    }
    /// Returns the values that a new device receives.
    QString serverValues() const
    {
        const Installation device(m_folder->filePath(u"observer"_s));
        signIn(device, serverUrl());
        run(device, u"sync"_s);
        return values(device);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<PrefixProxy> m_previousAddress;
    std::unique_ptr<Installation> m_device;
};

void TestServerMove::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_device = std::make_unique<Installation>(m_folder->filePath(u"device"_s));
    qputenv("XDG_CONFIG_HOME", m_folder->filePath(u"device/home/config"_s).toUtf8());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    startServer(u"server.sqlite"_s);
    QVERIFY(m_server->addAccount(ana, password));
    m_previousAddress = std::make_unique<PrefixProxy>(m_server->url());
    signIn(*m_device, m_previousAddress->url() + u'/');
}

void TestServerMove::cleanup()
{
    const auto connection = unwrap(openDatabase(paths().databasePath(), daybookSchema()));
    QVERIFY(unwrap(checkIntegrity(*connection, daybookSchema())).isClean());
}

void TestServerMove::keepsQueueAndSeparatesTokens()
{
    queueChanges();
    const QByteArray previousToken = accessToken(*m_device);
    const PrefixProxy newAddress(m_server->url());
    QVERIFY(signIn(*m_device, newAddress.url(), 2).errorOutput.contains("set-server"));
    QCOMPARE(accessToken(*m_device), previousToken);

    QVERIFY(run(*m_device, u"set-server %1/foo"_s.arg(serverUrl()), 1).errorOutput.contains("/foo"));
    const ProcessResult moved = run(*m_device, u"set-server "_s + newAddress.url());
    QVERIFY(moved.output.contains(m_previousAddress->url().toUtf8()));
    QCOMPARE(run(*m_device, u"sync --json"_s).json()["sent"_L1].toInt(), 3);
    QCOMPARE(serverValues(), u"1 4 20"_s);
    const QByteArray newToken = accessToken(*m_device);
    QVERIFY(newAddress.requests().contains(newToken));
    run(*m_device, u"sign-out"_s);
    QVERIFY(m_device->storedSession().isEmpty());
    QVERIFY(!newAddress.requests().contains(previousToken));
    QVERIFY(!m_previousAddress->requests().contains(newToken));
}

void TestServerMove::processWithPreviousAddressSendsNothing()
{
    add(*m_device, 1);
    const Account previous = unwrap(AccountManager(paths().database()).current());
    CredentialScope scope{paths().path(), previous.serverOrigin, previous.serverAccountId};
    scope.memory->setTokens(TokenPair{u"previous-access"_s, u"previous-refresh"_s});
    SystemClock clock;
    SystemRandom random;
    const auto openedBefore = unwrap(
        SyncStore::open({paths().databasePath(), daybookSchema(), previous.id, &clock, &random}, u"owner"_s));
    QVERIFY(unwrap(openedBefore->nextReadyAt()));
    const PrefixProxy newAddress(m_server->url());
    run(*m_device, u"set-server "_s + newAddress.url());
    QVERIFY(!unwrap(openedBefore->nextReadyAt()));

    SyncService openedAfter(
        {paths().database(previous.id), [scope] { return std::make_unique<CredentialStore>(scope); }});
    openedAfter.start();
    WAIT_COMPARE(openedAfter.status().connection, ServiceStatus::Connection::SignInNeeded);
    QVERIFY(!newAddress.requests().contains("previous-"));
}

void TestServerMove::uploadsCopyAfterDatabaseLoss_data()
{
    QTest::addColumn<bool>("hasNewAddress");
    QTest::addColumn<bool>("isSignedOut");
    QTest::newRow("same address") << false << false;
    QTest::newRow("new address") << true << false;
    QTest::newRow("signed out") << false << true;
}

void TestServerMove::uploadsCopyAfterDatabaseLoss()
{
    QFETCH(bool, hasNewAddress);
    QFETCH(bool, isSignedOut);
    const Installation other(m_folder->filePath(u"other"_s));
    const QString id = add(*m_device, 70);
    run(*m_device, u"sync"_s);
    signIn(other, m_previousAddress->url());
    run(other, u"sync"_s);
    run(*m_device, u"edit %1 71"_s.arg(id));
    run(*m_device, u"sync"_s);
    const QString lostId = unwrap(AccountManager(paths().database()).current()).serverAccountId;
    if (isSignedOut)
        run(*m_device, u"sign-out"_s);
    QCOMPARE(m_server->run(u"account remove --username ana --yes"_s.split(u' ')), 0);
    QVERIFY(m_server->addAccount(ana, password));
    signIn(other, m_previousAddress->url());
    run(other, u"adopt --yes"_s);
    run(other, u"sync"_s);

    const QString url = hasNewAddress ? serverUrl() : m_previousAddress->url();
    run(*m_device, u"set-server "_s + url, 1);
    QVERIFY(signIn(*m_device, url).output.contains(" adopt"));
    QCOMPARE(unwrap(profileSummary(paths())).hasReplacedEntries, !hasNewAddress && !isSignedOut);
    QString adopt = u"adopt --json --yes"_s;
    if (hasNewAddress || isSignedOut) {
        QCOMPARE(run(*m_device, adopt).json()["adopted"_L1].toInt(), 0);
        const QJsonObject status = run(*m_device, u"status --json"_s).json();
        QCOMPARE(status["signedOutAccounts"_L1][0]["entries"_L1].toInt(), 1);
        adopt += " --account-id "_L1 + lostId;
    }
    run(*m_device, u"sync"_s);
    if (isSignedOut) { // The pending edit must not reduce the copy to a revision.
        run(*m_device, u"edit %1 72"_s.arg(id));
        QCOMPARE(run(*m_device, adopt).json()["postponed"_L1].toInt(), 1);
        run(*m_device, u"sync"_s);
    }
    QCOMPARE(run(*m_device, adopt).json()["adopted"_L1].toInt(), 1);
    run(*m_device, u"sync"_s, 4); // The entry is in conflict.
    run(*m_device, u"resolve %1 --keep mine"_s.arg(id));
    run(*m_device, u"sync"_s);
    QCOMPARE(values(*m_device), u"71"_s);
}

void TestServerMove::windowChangesAddressToHttps_data()
{
    QTest::addColumn<bool>("usesSignIn");
    QTest::newRow("change address") << false;
    QTest::newRow("sign in") << true;
}

void TestServerMove::windowChangesAddressToHttps()
{
    QFETCH(bool, usesSignIn);
    add(*m_device, 1);
    const QByteArray previousToken = accessToken(*m_device);
    const server::SelfSignedCertificate certificate;
    startServer(u"server.sqlite"_s,
                {u"--tls-cert"_s, certificate.certificatePath(), u"--tls-key"_s, certificate.keyPath()});
    Application application(paths());
    QVERIFY(application.start());
    const WindowDriver driver(application);
    const auto session = [&application] { return application.session(); };
    const AccountId account = session()->account().id;

    if (usesSignIn) {
        driver.submitSignIn(m_server->url(), ana, password);
    } else {
        driver.trigger("changeServerAction");
        const auto *form = driver.dialog<SignInDialog>();
        QVERIFY(form);
        childNamed<QLineEdit>(*form, "serverEdit")->setText(serverUrl());
        childNamed<QLineEdit>(*form, "passwordEdit")->setText(password);
        driver.click(*form, "signInButton");
    }
    // The first message box is about the certificate. A sign-in also asks about the address.
    for (int i = 0; i < (usesSignIn ? 2 : 1); ++i) {
        WAIT_VERIFY(driver.dialog<QMessageBox>());
        QCOMPARE(session()->account().serverOrigin, m_previousAddress->url());
        driver.clickMessageBoxButton(QMessageBox::AcceptRole);
    }
    WAIT_COMPARE(session()->account().serverOrigin, serverUrl());
    QCOMPARE(session()->account().id, account);
    WAIT_COMPARE(unwrap(session()->store().queueSummary()).unfinished(), 0);
    QCOMPARE(values(*m_device), u"1"_s);
    QVERIFY(!accessToken(*m_device).isEmpty() && accessToken(*m_device) != previousToken);
}

void TestServerMove::windowOffersUploadToNewServer()
{
    add(*m_device, 1);
    run(*m_device, u"sync"_s);
    startServer(u"empty.sqlite"_s);
    QVERIFY(m_server->addAccount(ana, password));
    Application application(paths());
    QVERIFY(application.start());
    const WindowDriver driver(application);
    driver.signIn(m_server->url(), ana, password);
    QCOMPARE(values(*m_device), QString());
    driver.clickMessageBoxButton(QMessageBox::AcceptRole);
    WAIT_COMPARE(values(*m_device), u"1"_s);
    WAIT_COMPARE(unwrap(application.session()->store().queueSummary()).unfinished(), 0);
    QCOMPARE(serverValues(), u"1"_s);
}

DAYBOOK_TEST(TestServerMove)

} // namespace daybook::tst_servermove

#include "tst_servermove.moc"
