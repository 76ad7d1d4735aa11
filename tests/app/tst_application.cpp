#include "app/application.h"

#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/abortedattempts.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/account/signoutdialog.h"
#include "ui/chart/trendchart.h"
#include "ui/chart/trendpanel.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/filterbar.h"
#include "ui/importexport/importdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/inlinemessage.h"

#include <QAbstractButton>
#include <QAction>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>

namespace daybook::tst_application {

/// The window with all that is behind it, against a real server, in the test's own process.
class TestApplication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void signOutAbortsRequestAndClearsWindow();
    void whatIsGivenUpStaysSoWhereTheProgramEnds();
    void aReplyThatComesLateChangesItsOwnAccountOnly();
    void earlierEntriesMoveWhileTheWindowGoesOn();
    void whoeverCameNextTakesAllEarlierEntries();
    void whatComesAfterEarlierEntriesMovedIsAskedAbout();
    void nothingIsSignedOutWhereTheExportFails();
    void workingOfflineEndsWithSigningOut();
    void whoCannotSignOutIsToldWhereTheyAsked();
    void whoeverCameMeanwhileStaysSignedIn();
    void whoeverSignsInWithAnotherProgramIsAskedAsWell();
    void aStartWithoutAServerGoesOn();
    void theChartFollowsWhatIsSavedAndIsThereAgain();
    void aFileComesInWhileTheWindowIsUsed();
    void copiedRowsComeBackWhole();
    void startsWithoutItsSettings();
    void aStartWritesNoSettings();

private:
    void signIn(const QString &username) { driver().signIn(m_server->url(), username, m_password); }
    void add(const QString &note) const { addEntry(*m_application, note); }
    DataFolder data() const { return DataFolder(m_folder->filePath(QStringLiteral("data"))); }
    Account current() const { return m_application->sessions().session()->account(); }
    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    AccountStore &store() const { return m_application->sessions().session()->store(); }
    QStringList notes() const { return notesIn(*m_application); }
    QString everythingOnTheScreen() const;

    static constexpr int patience = 30'000;
    const QString m_password = QStringLiteral("correct horse battery");
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

QString TestApplication::everythingOnTheScreen() const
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
    const QAbstractItemModel &list = *window().findChild<EntryTable *>()->model();
    for (int row = 0; row < list.rowCount(); ++row)
        for (int column = 0; column < list.columnCount(); ++column)
            texts << list.index(row, column).data().toString();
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
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // no keychain
    m_server = std::make_unique<ServerProcess>(m_folder->filePath(QStringLiteral("server.sqlite")));
    for (const char *name : {"ana", "bob"})
        QVERIFY(m_server->addAccount(QString::fromLatin1(name), m_password));
    QVERIFY(m_server->start());
    m_application = std::make_unique<Application>(DataFolder(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
}

void TestApplication::cleanup()
{
    m_application.reset();
    const auto store = Connection::open(m_folder->filePath(QStringLiteral("data/daybook.sqlite")));
    QVERIFY(store && audit(**store).value().clean());
}

void TestApplication::signOutAbortsRequestAndClearsWindow()
{
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("private-note"));
    QTest::keyClicks(window().findChild<FilterBar *>()->findChild<QLineEdit *>(), QStringLiteral("private"));
    const QString account = accountText(current());
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
    m_server->suspend();
    add(QStringLiteral("private-second"));
    childNamed<QLineEdit>(window(), "quickEntryValue")->setText(QStringLiteral("4711"));
    QVERIFY(driver().showsText(account));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, patience);
    WAIT_VERIFY(everythingOnTheScreen().contains(QStringLiteral("private-second")));

    driver().signOut();
    for (QLineEdit *line : window().findChildren<QLineEdit *>())
        line->undo();                             // whoever comes next may press Ctrl+Z
    const QString left = everythingOnTheScreen(); // before anything else happens
    for (const QString &text : {QStringLiteral("private"), QStringLiteral("4711"), account})
        QVERIFY2(!left.contains(text), qPrintable(left));
    QVERIFY(!driver().action("undoAction").isEnabled());
    const auto connection = Connection::open(data().databasePath());
    QVERIFY(connection.ok());
    WAIT_COMPARE(countAbortedAttempts(**connection), 1);
    m_server->resume();
}

/// Else the next start would send what somebody has just given up.
void TestApplication::whatIsGivenUpStaysSoWhereTheProgramEnds()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    constexpr qint64 count = 120; // more than one piece
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    QCOMPARE(store().queueSummary().value().unfinished(), count);
    driver().discardAndSignOut();
    m_application.reset();
    QVERIFY(currentAccount(data())->isLocalOnly());
    QVERIFY(leftHere(data())->kept.isEmpty());
}

void TestApplication::aReplyThatComesLateChangesItsOwnAccountOnly()
{
    signIn(QStringLiteral("ana"));
    m_server->suspend();
    add(QStringLiteral("of ana"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, patience);
    driver().signOut();
    m_server->resume(); // now it acts on what it got
    signIn(QStringLiteral("bob"));
    add(QStringLiteral("of bob"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
    QCOMPARE(notes(), QStringList{QStringLiteral("of bob")});
    signIn(QStringLiteral("ana")); // straight from the other one
    QCOMPARE(notes(), QStringList{QStringLiteral("of ana")});
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
}

void TestApplication::earlierEntriesMoveWhileTheWindowGoesOn()
{
    constexpr int count = 400;
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    signIn(QStringLiteral("ana"));
    auto *question = window().findChild<QMessageBox *>();
    QVERIFY(question && question->text().contains(QLocale().toString(count)));
    const auto entries = [this] { return store().measure({}, {}, 2 * count).value().count; };
    {
        const auto other = Connection::open(data().databasePath());
        const auto nobodyWrites = Transaction::begin(**other);
        driver().answer(QMessageBox::AcceptRole); // does not wait until they have moved
        QCOMPARE(entries(), 0);
    }
    QSet<qint64> seen; // by a window that is alive meanwhile
    QTimer look;
    connect(&look, &QTimer::timeout, this, [&] { seen.insert(entries()); });
    look.start(1);
    add(QStringLiteral("meanwhile"));
    QTRY_COMPARE_WITH_TIMEOUT(entries(), count + 1, patience);
    look.stop();
    QVERIFY2(seen.size() >= testSize(3, 5), qPrintable(QString::number(seen.size())));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
    driver().signOut();
    QVERIFY(notes().isEmpty());
}

void TestApplication::whoeverCameNextTakesAllEarlierEntries()
{
    constexpr int count = 200; // several pieces
    for (int i = 0; i < count; ++i)
        add(QString::number(i));
    signIn(QStringLiteral("ana"));
    const Account ana = current();
    signIn(QStringLiteral("bob"));
    HandoverWork work(data());
    QSignalSpy adopted(&work, &HandoverWork::adopted);
    work.adoptLocalEntries(ana.id);
    work.adoptLocalEntries(current().id);
    QTRY_COMPARE_WITH_TIMEOUT(leftHere(data()).value().localEntries, 0, patience);
    WAIT_VERIFY(adopted.size() >= 2);
}

void TestApplication::whatComesAfterEarlierEntriesMovedIsAskedAbout()
{
    const auto question = [this] { return driver().dialog<QMessageBox>("localEntriesMessageBox"); };
    add(QStringLiteral("first"));
    add(QStringLiteral("second"));
    signIn(QStringLiteral("ana"));
    QVERIFY(question() && question()->text().contains(u'2'));
    driver().answer(QMessageBox::DestructiveRole); // Keep the entries out of the account.
    driver().signOut();
    signIn(QStringLiteral("ana"));
    QVERIFY(!question());
    driver().adoptLocalEntries();
    QTRY_COMPARE_WITH_TIMEOUT(notes().size(), 2, patience);
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, patience);
    WAIT_VERIFY(!driver().action("adoptEntriesAction").isVisible());
    driver().signOut();
    add(QStringLiteral("third"));
    signIn(QStringLiteral("ana"));
    QVERIFY(question() && question()->text().contains(u'1'));
}

void TestApplication::workingOfflineEndsWithSigningOut()
{
    signIn(QStringLiteral("ana"));
    driver().setWorkingOffline(true);
    driver().signOut();
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("to be synced"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, patience);
}

void TestApplication::whoCannotSignOutIsToldWhereTheyAsked()
{
    signIn(QStringLiteral("ana"));
    m_server->suspend();
    add(QStringLiteral("unsynced"));
    driver().trigger("signOutAction");
    auto *dialog = window().findChild<SignOutDialog *>();
    QVERIFY(dialog);
    auto *submit = childNamed<QPushButton>(*dialog, "signOutButton");
    {
        const auto other = Connection::open(data().databasePath());
        const auto writing = Transaction::begin(**other);
        submit->click();
        QCOMPARE(dialog->findChild<MessageLine *>()->text(), errorText({ErrorKind::StoreBusy, {}}));
    }
    m_server->resume();
    QVERIFY(submit->isEnabled());
    submit->click();
    QVERIFY(current().isLocalOnly());
}

void TestApplication::nothingIsSignedOutWhereTheExportFails()
{
    signIn(QStringLiteral("ana"));
    m_server->kill();
    add(QStringLiteral("precious"));
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("no/such/folder.csv")));
    WAIT_VERIFY(everythingOnTheScreen().contains(QStringLiteral("folder.csv")));
    QCOMPARE(notes(), QStringList{QStringLiteral("precious")});
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    WAIT_VERIFY(m_application->sessions().session()->account().isLocalOnly());
    QFile file(m_folder->filePath(QStringLiteral("left.csv")));
    QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().contains("precious"));
}

void TestApplication::whoeverCameMeanwhileStaysSignedIn()
{
    add(QStringLiteral("early"));
    signIn(QStringLiteral("bob"));
    const Account bob = current();
    signIn(QStringLiteral("ana"));
    m_server->kill();
    add(QStringLiteral("of ana"));
    driver().exportAndSignOut(m_folder->filePath(QStringLiteral("left.csv")));
    QVERIFY(makeCurrent(data(), bob)); // by another program, before the window hears that it is done
    QVERIFY(m_application->sessions().followCurrent());
    driver().adoptLocalEntries(); // done after it
    QTRY_COMPARE_WITH_TIMEOUT(notes(), QStringList{QStringLiteral("early")}, patience);
    QCoreApplication::processEvents();
    QCOMPARE(current().username, QStringLiteral("bob"));
    QVERIFY(QFile::exists(m_folder->filePath(QStringLiteral("left.csv"))));
}

void TestApplication::whoeverSignsInWithAnotherProgramIsAskedAsWell()
{
    signIn(QStringLiteral("ana"));
    const Account ana = current();
    driver().signOut();
    add(QStringLiteral("early"));
    QVERIFY(makeCurrent(data(), ana));
    Q_EMIT m_application->instanceLink().nudged();
    const QPointer<QMessageBox> question = driver().dialog<QMessageBox>("localEntriesMessageBox");
    QVERIFY(question && question->text().contains(u'1'));
    question->reject();
    WAIT_VERIFY(!question);
    Q_EMIT m_application->instanceLink().nudged(); // by all that it does from now on
    QVERIFY(!window().findChild<QMessageBox *>());
}

void TestApplication::aStartWithoutAServerGoesOn()
{
    signIn(QStringLiteral("ana"));
    add(QStringLiteral("before"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
    m_server->kill();
    m_application.reset();
    m_application = std::make_unique<Application>(DataFolder(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
    QCOMPARE(notes(), QStringList{QStringLiteral("before")});
    add(QStringLiteral("offline"));
    QVERIFY(m_server->start());
    driver().trigger("syncNowAction");
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
}

void TestApplication::aFileComesInWhileTheWindowIsUsed()
{
    signIn(QStringLiteral("ana"));
    QFile file(m_folder->filePath(QStringLiteral("bank.csv")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    constexpr int count = 400;
    for (int i = 0; i < count; ++i)
        file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
    file.close();
    window().files().importFrom(file.fileName());
    auto *dialog = window().findChild<ImportDialog *>();
    const auto button = [dialog] { return dialog->findChild<QPushButton *>(QStringLiteral("import")); };
    WAIT_VERIFY(button()->isEnabled());
    const auto *summary = childNamed<QLabel>(*dialog, "summaryLabel");
    const QString preview = summary->text();
    button()->click();
    add(QStringLiteral("meanwhile"));
    WAIT_COMPARE(notes().size(), count + 1);
    WAIT_VERIFY(!dialog->isImporting());
    QVERIFY(summary->text() != preview && summary->text().contains(QLocale().toString(count)));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary()->unfinished(), 0, patience); // the server has them, too
    const auto imported = store().entriesAfter({}, {}, count);
    for (const Entry &entry : *imported) {
        const auto details = store().details(entry.id);
        for (const OperationDetails &operation : details->operations)
            for (const Attempt &attempt : operation.attempts)
                QVERIFY(attempt.trigger != AttemptTrigger::Nudge); // no other program had to do with it
    }

    window().files().importFrom(QString()); // one after the other
    signIn(QStringLiteral("bob"));
    WAIT_VERIFY(window().findChildren<ImportDialog *>().isEmpty());
}

void TestApplication::copiedRowsComeBackWhole()
{
    const QStringList texts = {QStringLiteral("two\nlines,\ttab and \"quotes\""), QStringLiteral("=1+1"),
                               QStringLiteral("세 번째")};
    for (const QString &text : texts)
        add(text);
    auto *list = window().findChild<EntryTable *>();
    WAIT_COMPARE(list->model()->rowCount(), 3);
    const auto before = store().entriesAfter({}, {}, 10);
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    list->setFocus();
    QTest::keyClick(list, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(list, Qt::Key_C, Qt::ControlModifier);
    driver().deleteSelectedEntries();
    QVERIFY(notes().isEmpty());

    driver().trigger("pasteEntriesAction");
    auto *import = window().findChild<ImportDialog *>()->findChild<QPushButton *>(QStringLiteral("import"));
    WAIT_VERIFY(import->isEnabled());
    QVERIFY(notes().isEmpty());
    import->click();
    WAIT_COMPARE(notes().size(), 3);
    const auto after = store().entriesAfter({}, {}, 10);
    for (const Entry &entry : *before)
        QVERIFY2(std::any_of(after->begin(), after->end(),
                             [&entry](const Entry &other) { return other.fields == entry.fields; }),
                 qPrintable(entry.fields.note));
}

/// Neither to be read nor to be written.
void TestApplication::startsWithoutItsSettings()
{
    m_application.reset();
    const QString settings = data().path() + QStringLiteral("/settings.ini");
    QFile::remove(settings);
    QVERIFY(QDir().mkdir(settings));
    m_application = std::make_unique<Application>(data());
    QVERIFY(m_application->start());
    add(QStringLiteral("all the same"));
    window().close();
    QCOMPARE(notes().size(), 1);
}

/// The window would wait for the disk.
void TestApplication::aStartWritesNoSettings()
{
    QCoreApplication::processEvents(); // which is when they are written
    QVERIFY(!QFile::exists(data().path() + QStringLiteral("/settings.ini")));
}

void TestApplication::theChartFollowsWhatIsSavedAndIsThereAgain()
{
    const auto summary = [this] { return window().findChild<TrendChart *>()->summary(); };
    constexpr int longestRest = 60'000 + patience; // of the chart, where it was slow once
    window().setChart(true, TrendSpan::Week);
    driver().addEntry(QStringLiteral("7.5"));
    QTRY_VERIFY_WITH_TIMEOUT(summary().contains(QStringLiteral("7.5")), longestRest);
    driver().addEntry(QStringLiteral("9.5"));
    QTRY_VERIFY_WITH_TIMEOUT(summary().contains(QStringLiteral("9.5")), longestRest);
    const QString twoValues = summary();
    QVERIFY(twoValues.contains(u'2') && twoValues.contains(QStringLiteral("7.5")));

    m_application.reset();
    m_application = std::make_unique<Application>(data());
    QVERIFY(m_application->start());
    const auto *panel = window().findChild<TrendPanel *>();
    QVERIFY(panel->isVisible());
    QCOMPARE(panel->span(), TrendSpan::Week);
    WAIT_COMPARE(summary(), twoValues);
}

DAYBOOK_TEST(TestApplication)

} // namespace daybook::tst_application

#include "tst_application.moc"
