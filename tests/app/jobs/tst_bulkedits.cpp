#include "app/desktop/application.h"
#include "models/store/daybookschema.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/testhooks.h"
#include "tests/support/testing.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/importdialog.h"
#include "ui/widgets/progressdialog.h"

#include <QAction>
#include <QApplication>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace daybook::tst_bulkedits {

/// Tests imports and bulk edits that run in the background, using the local-only account.
///
/// A change must exceed EditRunner::maxSynchronousEntries to run in the background.
class TestBulkEdits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void undoesImportInOneStep();
    void deletesInBackground();
    void stoppedDeletionCanBeUndone();
    void undoesConcurrentEditFirst();
    void undoesLatestQueuedDeletionFirst();
    void undoesEntryAddedDuringImportFirst();
    void quitDuringBulkEditPromptsAndCancels();
    void quitDuringImportPrompts();
    void quitPromptClosesWhenImportFinishes();

private:
    void startImport(int count);
    void importAndWait(int count);
    void deleteHalfAndAwaitCancellation(int count);
    void add(const QString &note) const { addEntry(*m_application, note); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier);
    void acceptPrompt() const { driver().clickMessageBoxButton(QMessageBox::AcceptRole); }

    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    EntryTableView &table() const { return *window().findChild<EntryTableView *>(); }
    ImportDialog *dialog() const { return window().findChild<ImportDialog *>(); }
    QMessageBox *messageBox() const { return window().findChild<QMessageBox *>(); }
    EntryStore &store() const { return m_application->session()->store(); }
    qint64 entryCount() const { return store().entryIds()->size(); }
    /// Returns the text of the action, or an empty string if the action is disabled.
    QString menuText(const char *actionName) const;

    static constexpr int longTimeoutMs = 30'000;
    /// Keeps background jobs from finishing, so that a test can observe them on a machine of any speed.
    std::atomic<bool> m_holdsJobs = false;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Application> m_application;
};

void TestBulkEdits::initTestCase()
{
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    setFailpointHandler([this](Failpoint point) {
        while (m_holdsJobs && point == Failpoint::SaveCommitted && QThread::currentThread() != thread())
            QThread::msleep(1);
    });
}

void TestBulkEdits::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
    driver().showAllEntries();
}

void TestBulkEdits::cleanup()
{
    m_holdsJobs = false;
    m_application.reset();
    const auto store =
        openDatabase(m_folder->filePath(QStringLiteral("data/daybook3.sqlite")), daybookSchema());
    QVERIFY(store && checkIntegrity(**store, daybookSchema()).value().isClean());
}

/// Writes a file with \p count rows, waits for the preview and starts the import.
void TestBulkEdits::startImport(int count)
{
    QFile file(m_folder->filePath(QStringLiteral("many.csv")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    for (int i = 0; i < count; ++i)
        file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
    file.close();
    m_application->workspace().importExport().importFile(file.fileName());
    auto *button = dialog()->findChild<QPushButton *>(QStringLiteral("importButton"));
    QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), longTimeoutMs);
    button->click();
}

void TestBulkEdits::importAndWait(int count)
{
    startImport(count);
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), longTimeoutMs);
    dialog()->reject();
    WAIT_VERIFY(!dialog());
    WAIT_COMPARE(table().model()->rowCount(), count);
}

/// Starts deleting all \p count entries in a job that cannot finish.
void TestBulkEdits::deleteHalfAndAwaitCancellation(int count)
{
    m_application->workspace().edits().applyEdit(
        count, [count, ids = store().entryIds().value()](RecordStore &target) {
            return target.applyInBatches(MutationKind::Delete, {}, ids, [&](const Record &record) {
                while (record.id == ids[count / 2] && !target.progress().isCanceled())
                    QThread::msleep(1);
                return std::optional<Fields>();
            });
        });
}

void TestBulkEdits::press(Qt::Key key, Qt::KeyboardModifiers modifiers)
{
    // qWaitForWindowActive() also succeeds if a progress dialog is active, and the shortcut is then ignored.
    const auto activate = [this] {
        window().activateWindow(); // The test has no window manager to activate the window.
        return QApplication::activeWindow() == &window();
    };
    WAIT_VERIFY(activate());
    table().setFocus();
    QTest::keyClick(&table(), key, modifiers);
}

QString TestBulkEdits::menuText(const char *actionName) const
{
    const QAction &action = driver().action(actionName);
    return action.isEnabled() ? action.text() : QString();
}

void TestBulkEdits::undoesImportInOneStep()
{
    const int count = testSize(250, 1'200);
    importAndWait(count);
    QCOMPARE(menuText("undoAction"), undoText(MutationKind::BulkInsert));
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(MutationKind::BulkInsert), longTimeoutMs);
    QCOMPARE(entryCount(), 0);
    QCOMPARE(menuText("undoAction"), QString());
    press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(MutationKind::BulkInsert), longTimeoutMs);
    QCOMPARE(entryCount(), count);
    WAIT_COMPARE(table().model()->rowCount(), count);
}

void TestBulkEdits::deletesInBackground()
{
    const int count = testSize(500, 3'000);
    importAndWait(count);
    press(Qt::Key_A, Qt::ControlModifier);
    press(Qt::Key_Delete);
    QVERIFY(messageBox() && messageBox()->text().contains(QLocale().toString(count)));
    m_holdsJobs = true;
    acceptPrompt();
    WAIT_VERIFY(entryCount() < count);
    QCoreApplication::processEvents();
    QCOMPARE(menuText("undoAction"), QString()); // The event loop runs while the job is unfinished.
    m_holdsJobs = false;
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(MutationKind::Delete), longTimeoutMs);
    QCOMPARE(entryCount(), 0);
    WAIT_COMPARE(table().model()->rowCount(), 0);
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(MutationKind::Delete), longTimeoutMs);
    QCOMPARE(entryCount(), count);
}

void TestBulkEdits::stoppedDeletionCanBeUndone()
{
    constexpr int count = 1'000;
    importAndWait(count);
    const QSignalSpy failures(m_application->session(), &AccountSession::storeFailed);
    deleteHalfAndAwaitCancellation(count);
    const QPointer<ProgressDialog> progress = window().findChild<ProgressDialog *>();
    QVERIFY(progress);
    QTRY_VERIFY_WITH_TIMEOUT(progress->findChild<QProgressBar *>()->value() > 0, longTimeoutMs);
    progress->findChild<QPushButton *>()->click();
    QTRY_VERIFY_WITH_TIMEOUT(!progress, longTimeoutMs);
    QVERIFY(entryCount() > 0 && entryCount() < count);
    QVERIFY(failures.isEmpty() && !window().message().text().isEmpty());
    driver().trigger("undoAction");
    QTRY_COMPARE_WITH_TIMEOUT(entryCount(), count, longTimeoutMs);
}

void TestBulkEdits::undoesConcurrentEditFirst()
{
    const int count = testSize(250, 1'000);
    importAndWait(count);
    press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(menuText("undoAction"), QString()); // Disabled while the job runs.
    add(QStringLiteral("meanwhile"));
    QCOMPARE(menuText("undoAction"), undoText(MutationKind::Add));
    QTRY_COMPARE_WITH_TIMEOUT(entryCount(), 1, longTimeoutMs);
    WAIT_VERIFY(!window().findChild<ProgressDialog *>()); // The job has returned its undo history.
    WAIT_COMPARE(menuText("redoAction"), QString());      // A new mutation clears the redo stack.
    press(Qt::Key_Z, Qt::ControlModifier);
    WAIT_COMPARE(entryCount(), 0);
}

void TestBulkEdits::undoesLatestQueuedDeletionFirst()
{
    const int count = testSize(420, 1'000);
    importAndWait(count);
    QList<RecordId> ids;
    for (const Entry &entry : *store().entries({}, {}, count))
        ids.append(entry.id);
    {
        // The write lock keeps the first deletion pending, so the rows do not move before the second one.
        const auto otherConnection =
            openDatabase(m_folder->filePath(QStringLiteral("data/daybook3.sqlite")), daybookSchema());
        QVERIFY(otherConnection);
        const auto lock = Transaction::begin(**otherConnection);
        QVERIFY(lock);
        const QAbstractItemModel &model = *table().model();
        for (const int first : {0, count / 2}) {
            const QItemSelection halfSelection(model.index(first, 0), model.index(first + count / 2 - 1, 0));
            table().selectionModel()->select(halfSelection,
                                             QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            driver().deleteSelectedEntries();
        }
    }
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(MutationKind::Delete), longTimeoutMs);
    QCOMPARE(entryCount(), 0);
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(MutationKind::Delete), longTimeoutMs);
    QCOMPARE(entryCount(), count / 2);
    QVERIFY(store().entry(ids.last()).has_value());
}

void TestBulkEdits::undoesEntryAddedDuringImportFirst()
{
    const int count = testSize(250, 3'000);
    m_holdsJobs = true;
    startImport(count);
    add(QStringLiteral("meanwhile"));
    QVERIFY(dialog()->isImporting());
    m_holdsJobs = false;
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), longTimeoutMs);
    dialog()->reject();
    WAIT_VERIFY(!dialog());
    QCOMPARE(menuText("undoAction"), undoText(MutationKind::Add));
    press(Qt::Key_Z, Qt::ControlModifier);
    WAIT_COMPARE(entryCount(), count);
    QCOMPARE(menuText("undoAction"), undoText(MutationKind::BulkInsert));
}

void TestBulkEdits::quitDuringBulkEditPromptsAndCancels()
{
    constexpr int count = 1'000;
    importAndWait(count);
    deleteHalfAndAwaitCancellation(count);
    QVERIFY(!window().close());
    QVERIFY(messageBox());
    QTRY_VERIFY_WITH_TIMEOUT(entryCount() < count, longTimeoutMs);
    m_application.reset();
    m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
    QVERIFY(entryCount() > 0);
}

void TestBulkEdits::quitDuringImportPrompts()
{
    QSignalSpy closedSpy(&window(), &MainWindow::closed);
    m_holdsJobs = true;
    startImport(testSize(1'500, 20'000));
    QVERIFY(!window().close());
    QVERIFY(messageBox() &&
            messageBox()->text().contains(m_application->workspace().importExport().pendingWorkWarning()));
    messageBox()->reject();
    WAIT_VERIFY(!messageBox());
    QVERIFY(dialog()->isImporting() && closedSpy.isEmpty());
    window().close();
    acceptPrompt();
    QCOMPARE(closedSpy.size(), 1);
}

void TestBulkEdits::quitPromptClosesWhenImportFinishes()
{
    startImport(testSize(250, 3'000));
    window().close();
    QVERIFY(messageBox());
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), longTimeoutMs);
    WAIT_VERIFY(!messageBox());
    QVERIFY(window().isVisible());
}

DAYBOOK_TEST(TestBulkEdits)

} // namespace daybook::tst_bulkedits

#include "tst_bulkedits.moc"
