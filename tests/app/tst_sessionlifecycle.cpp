#include "app/desktop/application.h"
#include "app/profile/accountregistry.h"
#include "app/profile/journaldrafts.h"
#include "sync/databaseinternals.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/accounthelpers.h"
#include "tests/support/files.h"
#include "tests/support/filesearch.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/account/removedatadialog.h"

#include <QSignalSpy>
#include <QTcpServer>
#include <QTemporaryDir>

#include <memory>

namespace daybook::tst_sessionlifecycle {

using namespace Qt::StringLiterals;

/// Tests offline mode and sign-out in the application, against a real server.
class TestSessionLifecycle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(u"server.sqlite"_s));
        QVERIFY(m_server->addAccount(u"ana"_s, m_password) && m_server->start());
        QVERIFY(restart());
        QVERIFY(signIn());
        WAIT_COMPARE(viewState().service.connection, ServiceStatus::Connection::Online);
    }

    void cleanup()
    {
        m_application.reset();
        m_server.reset();
    }

    void offlineModeSurvivesRestart()
    {
        setWorkingOffline(true);
        WAIT_COMPARE(viewState().service.connection, ServiceStatus::Connection::WorkingOffline);
        addEntry(*m_application, u"unsent"_s);
        m_application.reset();
        m_server->kill();
        QTcpServer listener;
        QVERIFY(listener.listen(QHostAddress::LocalHost, static_cast<quint16>(m_server->url().port())));

        QVERIFY(restart());
        WAIT_VERIFY(listener.hasPendingConnections() ||
                    viewState().service.connection == ServiceStatus::Connection::WorkingOffline);
        QCOMPARE(viewState().queue.pending, 1);
        m_application.reset();
        QVERIFY(!listener.hasPendingConnections() && !listener.waitForNewConnection(0));

        listener.close();
        QVERIFY(m_server->start());
        QVERIFY(restart());
        setWorkingOffline(false);
        WAIT_COMPARE(viewState().queue.unfinished(), 0);
        QVERIFY(restart());
        WAIT_COMPARE(viewState().service.connection, ServiceStatus::Connection::Online);
    }

    void offlineModeDefersInterruptedSignOut()
    {
        setWorkingOffline(true);
        const Account signedOut = viewState().account;
        Account other = signedOut;
        other.username = other.serverAccountId = u"other"_s;
        m_application.reset();
        // Simulates a process that was killed while it switched accounts.
        QVERIFY(setCurrentAccount(dataFolder().database(), other));

        QVERIFY(restart());
        // A running sign-out would remove the tokens within two iterations of the event loop.
        for (int i = 0; i < 3; ++i)
            QVERIFY(*awaitResult(m_application->database().internals().accounts().hasSession(signedOut)));
        QCOMPARE(AccountManager(dataFolder().database()).pendingSignOuts().value().size(), 1);
        setWorkingOffline(false);
        WAIT_VERIFY(AccountManager(dataFolder().database()).pendingSignOuts().value().isEmpty());
    }

    void signOutResetsStoredOfflineMode()
    {
        setWorkingOffline(true);
        QVERIFY(m_application->database().internals().signOut());
        QVERIFY(signIn());
        QVERIFY(restart());
        WAIT_COMPARE(viewState().service.connection, ServiceStatus::Connection::Online);
    }

    void signOutWarnsOnlyIfRevocationFails_data()
    {
        QTest::addColumn<bool>("isServerDown");
        QTest::newRow("server up") << false;
        QTest::newRow("server down") << true;
    }

    void signOutWarnsOnlyIfRevocationFails()
    {
        QFETCH(bool, isServerDown);
        if (isServerDown)
            m_server->kill();
        const QSignalSpy ended(&m_application->database().internals().accounts(),
                               &AccountManager::sessionEnded);
        QVERIFY(m_application->database().internals().signOut());
        QVERIFY(viewState().account.isLocalOnly());
        WAIT_COMPARE(ended.size(), 1);
        const auto *message = childNamed<InlineMessage>(m_application->window(), "windowMessage");
        QCOMPARE(message->isVisible(), isServerDown);
    }

    void removalAsksOnlyIfComparisonFails_data() { signOutWarnsOnlyIfRevocationFails_data(); }

    void removalAsksOnlyIfComparisonFails()
    {
        QFETCH(bool, isServerDown);
        addEntry(*m_application, u"confidential"_s);
        WAIT_COMPARE(viewState().queue.unfinished(), 0);
        if (isServerDown)
            m_server->kill();
        const WindowDriver driver(*m_application);
        driver.trigger("signOutAction");
        childNamed<QAbstractButton>(*driver.dialog<SignOutDialog>(), "removeRadioButton")->click();
        childNamed<QAbstractButton>(*driver.dialog<SignOutDialog>(), "signOutButton")->click();
        const auto *dialog = driver.dialog<RemoveDataDialog>();
        QVERIFY(dialog);
        if (isServerDown) {
            auto *removeButton = childNamed<QAbstractButton>(*dialog, "removeButton");
            WAIT_VERIFY(removeButton->isVisible());
            QVERIFY(!removeButton->isEnabled() && viewState().account.signedIn);
            childNamed<QLineEdit>(*dialog, "confirmationEdit")->setText(u"ana"_s);
            removeButton->click();
        }
        WAIT_VERIFY(childNamed<QAbstractButton>(*dialog, "closeButton")->isVisible());
        QVERIFY(viewState().account.isLocalOnly());
        QCOMPARE(filesContaining(dataFolder().path(), "confidential"), QStringList());
    }

    void removalAsksBeforeDeletingJournalDraft()
    {
        const JournalDrafts drafts(dataFolder(), viewState().account.id);
        const RecordId journalId = testtrackers::idOf("journal");
        QVERIFY(drafts.setText(journalId, u"unfinished"_s));
        const WindowDriver driver(*m_application);
        driver.trigger("signOutAction");
        WindowDriver::click(*driver.dialog<SignOutDialog>(), "removeRadioButton");
        WindowDriver::click(*driver.dialog<SignOutDialog>(), "signOutButton");
        const auto *dialog = driver.dialog<RemoveDataDialog>();
        QVERIFY(dialog);
        WAIT_VERIFY(childNamed<QAbstractButton>(*dialog, "removeButton")->isVisible());
        QVERIFY(driver.showsText(RemoveDataDialog::tr("The removal includes the draft of a journal entry.")));
        QCOMPARE(drafts.text(journalId), u"unfinished"_s);

        childNamed<QLineEdit>(*dialog, "confirmationEdit")->setText(u"ana"_s);
        WindowDriver::click(*dialog, "removeButton");
        WAIT_VERIFY(childNamed<QAbstractButton>(*dialog, "closeButton")->isVisible());
        QVERIFY(drafts.isEmpty());
    }

    void removalAsksBeforeDeletingDamagedFiles_data()
    {
        QTest::addColumn<bool>("isResumed");
        QTest::addColumn<bool>("isConfirmed");
        QTest::newRow("declined") << false << false;
        QTest::newRow("confirmed after a restart") << true << true;
    }

    void removalAsksBeforeDeletingDamagedFiles()
    {
        QFETCH(bool, isResumed);
        QFETCH(bool, isConfirmed);
        const QString path = dataFolder().path() + "/daybook3-damaged-2026.sqlite"_L1;
        QVERIFY(overwriteFile(path, "an entry of bob"));
        if (isResumed) {
            const AccountId id = viewState().account.id;
            m_application.reset();
            QVERIFY(AccountManager(dataFolder().database()).scheduleRemoval(id, true) && restart());
        }
        const WindowDriver driver(*m_application);
        if (!isResumed) {
            WAIT_COMPARE(viewState().queue.unfinished(), 0);
            driver.trigger("signOutAction");
            WindowDriver::click(*driver.dialog<SignOutDialog>(), "removeRadioButton");
            WindowDriver::click(*driver.dialog<SignOutDialog>(), "signOutButton");
        }
        WAIT_VERIFY(driver.dialog<RemoveDataDialog>());
        auto *dialog = driver.dialog<RemoveDataDialog>();
        WAIT_VERIFY(childNamed<QAbstractButton>(*dialog, "deleteDamagedButton")->isVisible());
        QVERIFY(QFile::exists(path));
        if (isConfirmed)
            WindowDriver::click(*dialog, "deleteDamagedButton");
        else
            QTest::keyClick(dialog, Qt::Key_Return);
        WAIT_COMPARE(QFile::exists(path), !isConfirmed);
        m_application.reset(); // Waits for all jobs.
        QCOMPARE(QFile::exists(path), !isConfirmed);
    }

    void resumesRemovalAtStart()
    {
        addEntry(*m_application, u"confidential"_s);
        const AccountId id = viewState().account.id;
        m_application.reset();
        QVERIFY(AccountManager(dataFolder().database()).scheduleRemoval(id, true));
        QVERIFY(restart());
        WAIT_VERIFY(AccountManager(dataFolder().database()).pendingSignOuts().value().isEmpty());
        m_application.reset(); // Waits for the removal.
        QCOMPARE(filesContaining(dataFolder().path(), "confidential"), QStringList());
    }

private:
    ProfilePaths dataFolder() const { return ProfilePaths(m_folder->filePath(u"data"_s)); }
    ViewState viewState() const { return m_application->session()->viewState(); }
    void setWorkingOffline(bool offline)
    {
        Q_EMIT m_application->window().windowActions().workOffline->triggered(offline);
    }

    bool restart()
    {
        m_application.reset();
        m_application = std::make_unique<Application>(dataFolder());
        return m_application->start().has_value();
    }

    bool signIn()
    {
        const SignInInput request{m_server->url().toString(), u"ana"_s, m_password, true};
        return awaitResult(m_application->database().internals().accounts().signIn(request)).has_value();
    }

    const QString m_password = u"correct horse battery"_s;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestSessionLifecycle)

} // namespace daybook::tst_sessionlifecycle

#include "tst_sessionlifecycle.moc"
