#include "app/desktop/application.h"

#include "app/profile/accountregistry.h"
#include "models/store/daybookschema.h"
#include "models/store/entryqueries.h"
#include "models/tracker/trackerrecord.h"
#include "sync/databaseinternals.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/abortedattempts.h"
#include "tests/support/accounthelpers.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/storefixture.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"
#include "ui/account/downloaddialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/importdialog.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/errortext.h"

#include <QAbstractButton>
#include <QAction>
#include <QClipboard>
#include <QDeadlineTimer>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressDialog>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QThread>

#include <algorithm>

namespace daybook::tst_application {

/// Tests the whole application in the test process, against a real server.
class TestApplication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void signOutAbortsRequestAndClearsWindow_data();
    void signOutAbortsRequestAndClearsWindow();
    void discardCompletesBeforeExit();
    void stoppedSignOutKeepsChanges();
    void discardDismissesMoveProgress();
    void lateResponseAffectsOnlyItsAccount();
    void movesLocalEntriesInBackground();
    void laterMoveSupersedesEarlierMove();
    void stoppedMoveResumesBeforeSignOut();
    void promptsAgainForNewLocalEntries();
    void staysSignedInIfExportFails();
    void signOutEndsOfflineMode();
    void signOutDialogStartsSync();
    void showsSignOutErrorInDialog();
    void pendingSignOutIgnoresNewAccount();
    void promptsAfterSignInByOtherProcess();
    void startsWhileServerIsDown();
    void trackerPageUpdatesAndSurvivesRestart();
    void importsInBackground();
    void importResultDoesNotReachNextAccount();
    void copyAndPastePreservesFields();
    void spreadsheetImportDownloadsLatestChanges();
    void startsWithInaccessibleSettings();
    void startupWritesNoSettings();

private:
    void signIn(const QString &username)
    {
        driver().signIn(m_server->url(), username, m_password);
        driver().waitForDownload();
    }
    void add(const QString &note) const { addEntry(*m_application, note); }
    ProfilePaths paths() const { return ProfilePaths(m_folder->filePath(QStringLiteral("data"))); }
    Account current() const { return m_application->session()->account(); }
    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    EntryStore &store() const { return m_application->session()->store(); }
    QStringList notes() const { return storedNotes(*m_application); }
    QString allVisibleText() const;

    static constexpr int syncTimeoutMs = 30'000;
    const QString m_password = QStringLiteral("correct horse battery");
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

QString TestApplication::allVisibleText() const
{
    QStringList texts;
    for (const QWidget *widget : window().findChildren<QWidget *>()) {
        texts << widget->toolTip() << widget->accessibleName();
        if (const auto *label = qobject_cast<const QLabel *>(widget))
            texts << label->text();
        else if (const auto *line = qobject_cast<const QLineEdit *>(widget))
            texts << line->text();
        else if (const auto *button = qobject_cast<const QAbstractButton *>(widget))
            texts << button->text();
    }
    const QAbstractItemModel &model = *window().findChild<EntryTableView *>()->model();
    for (int row = 0; row < model.rowCount(); ++row)
        for (int column = 0; column < model.columnCount(); ++column)
            texts << model.index(row, column).data().toString();
    const QAbstractItemModel &pages = *childNamed<QAbstractItemView>(window(), "sidebar")->model();
    for (int row = 0; row < pages.rowCount(); ++row)
        texts << pages.index(row, 0).data().toString();
    return texts.join(QLatin1Char('\n'));
}

void TestApplication::initTestCase()
{
    qputenv("TZ", "UTC");
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
}

void TestApplication::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    m_server = std::make_unique<ServerProcess>(m_folder->filePath(QStringLiteral("server.sqlite")));
    for (const char *name : {"ana", "bob"})
        QVERIFY(m_server->addAccount(QString::fromLatin1(name), m_password));
    QVERIFY(m_server->start());
    m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
}

void TestApplication::cleanup()
{
    m_application.reset();
    const auto store =
        openDatabase(m_folder->filePath(QStringLiteral("data/daybook3.sqlite")), daybookSchema());
    QVERIFY(store && checkIntegrity(**store, daybookSchema()).value().isClean());
}

void TestApplication::signOutAbortsRequestAndClearsWindow_data()
{
    QTest::addColumn<QString>("page");
    QTest::newRow("tracker page") << QStringLiteral("private-tracker");
    QTest::newRow("page with a question about a namesake") << QStringLiteral("PRIVATE-tracker");
    QTest::newRow("all entries") << QString();
}

void TestApplication::signOutAbortsRequestAndClearsWindow()
{
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("private-note"));
    const QString account = accountText(current());
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    driver().addEntry(QStringLiteral("1"), QStringLiteral("private-tracker"));
    QFETCH(const QString, page);
    if (!page.isEmpty() && !page.isLower()) {
        const Tracker namesake = newTracker(testtrackers::simple(qPrintable(page)));
        unwrap(static_cast<RecordStore &>(store()).apply(MutationKind::Add, trackerChanges(namesake)));
        WAIT_VERIFY(window().state().trackers().named(page).size() == 2);
    }
    WAIT_VERIFY(store().settings()->automaticWeekStart && store().queueSummary()->unfinished() == 0);
    m_server->suspend();
    driver().addEntry(QStringLiteral("0"), QStringLiteral("private-tracker"),
                      QStringLiteral("private-second"));
    WAIT_VERIFY(allVisibleText().count(QStringLiteral("private-tracker")) >=
                2); // In the table and the sidebar.
    driver().showTracker(QStringLiteral("private-tracker"));
    childNamed<QLineEdit>(window(), "quickEntryValue")->setText(QStringLiteral("4711"));
    QVERIFY(allVisibleText().contains(account));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, syncTimeoutMs);
    if (page.isEmpty())
        driver().showAllEntries();
    else
        driver().showTracker(page);
    QTest::keyClicks(childNamed<QLineEdit>(window(), "searchEdit"), QStringLiteral("private"));
    WAIT_VERIFY(allVisibleText().contains(QStringLiteral("private-second")));

    driver().signOut();
    for (QLineEdit *line : window().findChildren<QLineEdit *>())
        line->undo();                                             // The next user could press Ctrl+Z.
    const QStringList screenText = allVisibleText().split(u'\n'); // Read before any event is processed.
    for (const QString &text : {QStringLiteral("private"), QStringLiteral("4711"), account})
        QCOMPARE(screenText.filter(text).join(u'|'), QString());
    QVERIFY(!driver().action("undoAction").isEnabled());
    const auto connection = openDatabase(paths().databasePath(), daybookSchema());
    QVERIFY(connection.has_value());
    WAIT_COMPARE(countAbortedAttempts(**connection), 1);
    m_server->resume();
}

/// Otherwise the next start would send the discarded changes.
void TestApplication::discardCompletesBeforeExit()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    constexpr qint64 count = 120; // More than one batch.
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    QCOMPARE(store().queueSummary().value().unfinished(), count);
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    m_application.reset();
    QVERIFY(AccountManager(paths().database()).current()->isLocalOnly());
    QVERIFY(profileSummary(paths())->signedOutAccounts.isEmpty());
}

void TestApplication::stoppedSignOutKeepsChanges()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    add(QStringLiteral("kept"));
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    m_application->window().findChild<QProgressDialog *>()->findChild<QPushButton *>()->click();
    QVERIFY(childNamed<QPushButton>(*driver().dialog<SignOutDialog>(), "signOutButton")->isEnabled());
    m_application.reset();
    const Account account = AccountManager(paths().database()).current().value();
    QCOMPARE(account.username, QStringLiteral("ana"));
    QCOMPARE(AccountManager::unsyncedRecords(paths().database(account.id))->size(), 1);
}

void TestApplication::discardDismissesMoveProgress()
{
    add(QStringLiteral("local"));
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    add(QStringLiteral("unsynced"));
    const auto otherConnection = openDatabase(paths().databasePath(), daybookSchema());
    const auto writeLock = Transaction::begin(**otherConnection); // Keeps the move from finishing.
    driver().clickMessageBoxButton(QMessageBox::AcceptRole);
    auto *moveProgress = window().findChild<QProgressDialog *>();
    QVERIFY(moveProgress);
    moveProgress->show();
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    QVERIFY(!driver().dialog<QProgressDialog>());
}

void TestApplication::lateResponseAffectsOnlyItsAccount()
{
    signIn(QStringLiteral("ana"));
    m_server->suspend();
    add(QStringLiteral("of ana"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, syncTimeoutMs);
    driver().signOut();
    m_server->resume(); // The server now processes the request that it received.
    signIn(QStringLiteral("bob"));
    add(QStringLiteral("of bob"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    QCOMPARE(notes(), QStringList{QStringLiteral("of bob")});
    signIn(QStringLiteral("ana")); // Switches accounts without signing out first.
    QCOMPARE(notes(), QStringList{QStringLiteral("of ana")});
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
}

void TestApplication::movesLocalEntriesInBackground()
{
    const int count = testSize(400, 1200);
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    signIn(QStringLiteral("ana"));
    auto *messageBox = window().findChild<QMessageBox *>();
    QVERIFY(messageBox && messageBox->text().contains(QLocale().toString(count)));
    const auto entries = [this] { return store().entryIds().value().size(); };
    {
        const auto otherConnection = openDatabase(paths().databasePath(), daybookSchema());
        const auto writeLock = Transaction::begin(**otherConnection);
        driver().clickMessageBoxButton(QMessageBox::AcceptRole); // Must not block on the write lock.
        // The event loop runs while the move waits. A move on this thread would time out, and move nothing.
        QTest::qWait(100);
        QCOMPARE(entries(), 0);
    }
    add(QStringLiteral("meanwhile"));
    QTRY_COMPARE_WITH_TIMEOUT(entries(), count + 1, syncTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    driver().signOut();
    QVERIFY(notes().isEmpty());
}

void TestApplication::laterMoveSupersedesEarlierMove()
{
    constexpr int count = 200; // Several batches.
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    signIn(QStringLiteral("ana"));
    const Account ana = current();
    signIn(QStringLiteral("bob"));
    AccountTransferJob job(paths());
    QSignalSpy movedSpy(&job, &AccountTransferJob::entriesMoved);
    const QList<AccountId> sources = unwrap(profileSummary(paths())).sources;
    job.moveLocalEntries(ana.id, sources);
    job.moveLocalEntries(current().id, sources);
    QTRY_COMPARE_WITH_TIMEOUT(profileSummary(paths()).value().localEntryCount, 0, syncTimeoutMs);
    WAIT_VERIFY(movedSpy.size() >= 2);
}

void TestApplication::stoppedMoveResumesBeforeSignOut()
{
    constexpr int count = 700; // The tracker moves first.
    const auto local = unwrap(EntryStore::open(store().handle()));
    Tracker tracker = testtrackers::simple("Weight");
    tracker.fields[0].unit = QStringLiteral("kg");
    unwrap(local->saveTracker(tracker));
    unwrap(
        local->addEntries(QList<CheckedEntry>(count, testtrackers::checked(fieldsWith(0, {}, tracker.id)))));
    signIn(QStringLiteral("ana"));
    driver().clickMessageBoxButton(QMessageBox::RejectRole);
    unwrap(moveLocalEntries(paths(), current().id, {local->account().id},
                            {.shouldCancel = [this] { return !notes().isEmpty(); }}));
    for (const EntryStore *account : {local.get(), &store()})
        QVERIFY(!unwrap(account->entryIds()).isEmpty());
    QCOMPARE(unwrap(store().trackers()).forId(tracker.id).fields.first().unit, QStringLiteral("kg"));

    driver().trigger("signOutAction");
    QVERIFY(!window().findChild<SignOutDialog *>());
    WAIT_COMPARE(unwrap(profileSummary(paths())).localRecordCount, 0);
    QCOMPARE(unwrap(store().entryIds()).size(), count);
    QCOMPARE(unwrap(trackerRecords(store())).size(), 1);
}

void TestApplication::promptsAgainForNewLocalEntries()
{
    const auto messageBox = [this] { return driver().dialog<QMessageBox>("localEntriesMessageBox"); };
    add(QStringLiteral("first"));
    add(QStringLiteral("second"));
    signIn(QStringLiteral("ana"));
    QVERIFY(messageBox() && messageBox()->text().contains(u'2'));
    driver().clickMessageBoxButton(QMessageBox::DestructiveRole); // Keep the entries out of the account.
    driver().signOut();
    signIn(QStringLiteral("ana"));
    QVERIFY(!messageBox());
    driver().moveLocalEntries();
    QTRY_COMPARE_WITH_TIMEOUT(notes().size(), 2, syncTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, syncTimeoutMs);
    WAIT_VERIFY(!driver().action("moveLocalEntriesAction").isVisible());
    driver().signOut();
    add(QStringLiteral("third"));
    signIn(QStringLiteral("ana"));
    QVERIFY(messageBox() && messageBox()->text().contains(u'1'));
}

void TestApplication::signOutEndsOfflineMode()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    driver().signOut();
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("to be synced"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, syncTimeoutMs);
}

void TestApplication::showsSignOutErrorInDialog()
{
    signIn(QStringLiteral("ana"));
    m_server->suspend();
    add(QStringLiteral("unsynced"));
    driver().trigger("signOutAction");
    auto *dialog = window().findChild<SignOutDialog *>();
    QVERIFY(dialog);
    auto *submit = childNamed<QPushButton>(*dialog, "signOutButton");
    {
        const auto otherConnection = openDatabase(paths().databasePath(), daybookSchema());
        const auto writeLock = Transaction::begin(**otherConnection);
        submit->click();
        QCOMPARE(dialog->findChild<InlineMessage *>()->text(), errorText({ErrorKind::StoreBusy, {}}));
    }
    m_server->resume();
    QVERIFY(submit->isEnabled());
    submit->click();
    QVERIFY(current().isLocalOnly());
}

void TestApplication::staysSignedInIfExportFails()
{
    signIn(QStringLiteral("ana"));
    m_server->kill();
    add(QStringLiteral("precious"));
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("no/such/folder.csv")));
    WAIT_VERIFY(allVisibleText().contains(QStringLiteral("folder.csv")));
    QCOMPARE(notes(), QStringList{QStringLiteral("precious")});
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    WAIT_VERIFY(m_application->session()->account().isLocalOnly());
    QFile file(m_folder->filePath(QStringLiteral("left.csv")));
    QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().contains("precious"));
}

void TestApplication::pendingSignOutIgnoresNewAccount()
{
    add(QStringLiteral("early"));
    signIn(QStringLiteral("bob"));
    const Account bob = current();
    signIn(QStringLiteral("ana"));
    m_server->kill();
    add(QStringLiteral("of ana"));
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    // Another process switches accounts before the export is reported.
    QVERIFY(setCurrentAccount(paths().database(), bob));
    QVERIFY(m_application->database().reload());
    driver().moveLocalEntries();
    // The server is down, so the move starts without a download. It is queued behind the export.
    driver().dialog<DownloadDialog>()->accept();
    QTRY_COMPARE_WITH_TIMEOUT(notes(), QStringList{QStringLiteral("early")}, syncTimeoutMs);
    QCoreApplication::processEvents();
    QCOMPARE(current().username, QStringLiteral("bob"));
    QVERIFY(QFile::exists(m_folder->filePath(QStringLiteral("left.csv"))));
}

void TestApplication::promptsAfterSignInByOtherProcess()
{
    signIn(QStringLiteral("ana"));
    const Account ana = current();
    driver().signOut();
    add(QStringLiteral("early"));
    QVERIFY(setCurrentAccount(paths().database(), ana));
    Q_EMIT m_application->singleInstance().dataChanged();
    const QPointer<QMessageBox> messageBox = driver().dialog<QMessageBox>("localEntriesMessageBox");
    QVERIFY(messageBox && messageBox->text().contains(u'1'));
    messageBox->reject();
    WAIT_VERIFY(!messageBox);
    Q_EMIT m_application->singleInstance().dataChanged(); // Later notifications must not prompt again.
    QVERIFY(!window().findChild<QMessageBox *>());
}

void TestApplication::signOutDialogStartsSync()
{
    signIn(QStringLiteral("ana"));
    WAIT_VERIFY(m_application->database().internals().status().isPullComplete);
    // The sync service is not notified of a change through another connection.
    QVERIFY(EntryStore::open(store().handle()).value()->addEntry(testtrackers::checked(fieldsWith(0))));
    QCOMPARE(store().queueSummary().value().unfinished(), 1);
    driver().trigger("signOutAction");
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    const auto details = store().details(store().entryIds().value().first());
    QCOMPARE(details.value().operations.last().attempts.last().trigger, AttemptTrigger::Manual);
}

void TestApplication::startsWhileServerIsDown()
{
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("before"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    m_server->kill();
    m_application.reset();
    m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
    QCOMPARE(notes(), QStringList{QStringLiteral("before")});
    add(QStringLiteral("offline"));
    QVERIFY(m_server->start());
    driver().trigger("syncNowAction");
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
}

void TestApplication::importsInBackground()
{
    signIn(QStringLiteral("ana"));
    QFile file(m_folder->filePath(QStringLiteral("bank.csv")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    constexpr int count = 400;
    for (int i = 0; i < count; ++i)
        file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
    file.close();
    m_application->workspace().importExport().importFile(file.fileName());
    WAIT_VERIFY(driver().dialog<ImportDialog>()); // It follows the first download.
    auto *dialog = window().findChild<ImportDialog *>();
    const auto button = [dialog] { return dialog->findChild<QPushButton *>(QStringLiteral("importButton")); };
    WAIT_VERIFY(button()->isEnabled());
    const auto *summary = childNamed<QLabel>(*dialog, "summaryLabel");
    const QString preview = summary->text();
    button()->click();
    add(QStringLiteral("meanwhile"));
    WAIT_COMPARE(notes().size(), count + 1);
    WAIT_VERIFY(!dialog->isImporting());
    QVERIFY(summary->text() != preview && summary->text().contains(QLocale().toString(count)));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, syncTimeoutMs);
    const auto importedEntries = store().entries({}, {}, count);
    for (const Entry &entry : *importedEntries) {
        const auto details = store().details(entry.id);
        for (const OperationDetails &operation : details->operations)
            for (const Attempt &attempt : operation.attempts)
                QVERIFY(attempt.trigger != AttemptTrigger::ExternalChange); // No other process was involved.
    }

    m_application->workspace().importExport().importFile(
        QString()); // Switching accounts must close an open import dialog.
    signIn(QStringLiteral("bob"));
    WAIT_VERIFY(window().findChildren<ImportDialog *>().isEmpty());
}

void TestApplication::importResultDoesNotReachNextAccount()
{
    signIn(QStringLiteral("ana"));
    WAIT_VERIFY(store().hasPulled().value());
    const auto previewFile = [this](const QByteArray &rows) -> QPushButton * {
        const QString path = m_folder->filePath(QStringLiteral("rows.csv"));
        if (!overwriteFile(path, rows))
            return nullptr;
        m_application->workspace().importExport().importFile(path);
        auto *button = childNamed<QPushButton>(*driver().dialog<ImportDialog>(), "importButton");
        return QTest::qWaitFor([button] { return button->isEnabled(); }, testTimeoutMs) ? button : nullptr;
    };
    QPushButton *button = previewFile("2026-04-03;1;of ana\n");
    QVERIFY(button);
    button->click();
    // Wait without processing events, so that the result is still undelivered at sign-out.
    for (const QDeadlineTimer deadline(testTimeoutMs); notes().isEmpty() && !deadline.hasExpired();)
        QThread::msleep(1);
    QCOMPARE(notes(), QStringList{QStringLiteral("of ana")});
    QVERIFY(m_application->database().internals().signOut());
    QVERIFY(current().isLocalOnly());

    QVERIFY(previewFile("2026-04-04;2;local\n")); // Queued behind the import.
    QVERIFY(notes().isEmpty());
    QVERIFY(!driver().action("undoAction").isEnabled());
}

void TestApplication::copyAndPastePreservesFields()
{
    const QStringList texts = {QStringLiteral("two\nlines,\ttab and \"quotes\""), QStringLiteral("=1+1"),
                               QStringLiteral("세 번째")};
    for (const QString &text : texts)
        add(text);
    auto *table = window().findChild<EntryTableView *>();
    WAIT_COMPARE(table->model()->rowCount(), 3);
    const auto before = store().entries({}, {}, 10);
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    table->setFocus();
    QTest::keyClick(table, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(table, Qt::Key_C, Qt::ControlModifier);
    driver().deleteSelectedEntries();
    QVERIFY(notes().isEmpty());

    driver().trigger("pasteEntriesAction");
    auto *import =
        window().findChild<ImportDialog *>()->findChild<QPushButton *>(QStringLiteral("importButton"));
    WAIT_VERIFY(import->isEnabled());
    QVERIFY(notes().isEmpty());
    import->click();
    WAIT_COMPARE(notes().size(), 3);
    const auto after = store().entries({}, {}, 10);
    for (const Entry &entry : *before)
        QVERIFY2(std::any_of(after->begin(), after->end(),
                             [&entry](const Entry &other) { return other.fields == entry.fields; }),
                 qPrintable(entry.fields.note));
}

void TestApplication::spreadsheetImportDownloadsLatestChanges()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    const Installation other(m_folder->filePath(QStringLiteral("other")));
    const QString sheet = m_folder->filePath(QStringLiteral("sheet.csv"));
    for (const QString &command : {QStringLiteral("sign-in --keep-session-in-file --username ana --server ") +
                                       m_server->url().toString(),
                                   QStringLiteral("add General 72 --note copied"), QStringLiteral("sync"),
                                   QStringLiteral("export --spreadsheet ") + sheet})
        QCOMPARE(other.runCli(command.split(u' '), m_password.toUtf8() + '\n').exitCode, 0);
    QGuiApplication::clipboard()->setText(QString::fromUtf8(fileContents(sheet)));

    driver().trigger("pasteEntriesAction");
    WAIT_VERIFY(driver().dialog<DownloadDialog>());
    WAIT_VERIFY(childNamed<QPushButton>(*driver().dialog<DownloadDialog>(), "continueButton")->isVisible());
    QVERIFY(!driver().dialog<ImportDialog>());
    driver().setWorkingOffline(false);
    WAIT_VERIFY(driver().dialog<ImportDialog>());
    QCOMPARE(notes(), QStringList{QStringLiteral("copied")});
}

/// The settings file can be neither read nor written.
void TestApplication::startsWithInaccessibleSettings()
{
    m_application.reset();
    const QString settings = paths().path() + QStringLiteral("/settings.ini");
    QFile::remove(settings);
    QVERIFY(QDir().mkdir(settings));
    m_application = std::make_unique<Application>(paths());
    QVERIFY(m_application->start());
    add(QStringLiteral("all the same"));
    window().close();
    QCOMPARE(notes().size(), 1);
}

/// A write would delay startup by an fsync.
void TestApplication::startupWritesNoSettings()
{
    QCoreApplication::processEvents(); // QSettings writes from the event loop.
    QVERIFY(!QFile::exists(paths().path() + QStringLiteral("/settings.ini")));
}

void TestApplication::trackerPageUpdatesAndSurvivesRestart()
{
    const QString key = QStringLiteral("Secret habit");
    const auto average = [this] {
        const auto *tile = window().findChild<QWidget *>(QStringLiteral("averageTile"));
        return tile ? visibleText(*tile, "figureValue") : QString();
    };
    driver().addEntry(QStringLiteral("7.5"), key);
    WAIT_VERIFY(allVisibleText().count(key) >= 2); // In the table and the sidebar.
    window().pages().activatePage(Destination::forTracker(driver().trackerId(key)));
    WAIT_VERIFY(window().findChild<QWidget *>(QStringLiteral("latestTile")));
    childNamed<QLineEdit>(window(), "quickEntryValue")->setText(QStringLiteral("9.5"));
    WindowDriver::click(window(), "quickEntrySaveButton");
    WAIT_COMPARE(average(), QStringLiteral("8.5"));

    window().close();
    m_application.reset();
    QFile settings(paths().path() + QStringLiteral("/settings.ini"));
    QVERIFY(settings.open(QIODevice::ReadOnly) && !settings.readAll().contains("Secret"));
    m_application = std::make_unique<Application>(paths());
    QVERIFY(m_application->start());
    QCOMPARE(window().pages().currentPage(), Destination::forTracker(driver().trackerId(key)));
    WAIT_COMPARE(average(), QStringLiteral("8.5"));
}

DAYBOOK_TEST(TestApplication)

} // namespace daybook::tst_application

#include "tst_application.moc"
