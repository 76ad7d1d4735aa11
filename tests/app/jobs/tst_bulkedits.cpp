#include "app/application.h"

#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/testing.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/importdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/mainwindowactions.h"

#include <QAction>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace daybook::tst_bulkedits {

/// What is done with so many entries at once that the window must not wait for it, in the window with all
/// that is behind it. Nobody is signed in.
/// Each change must exceed BulkWork::manyEntries to run in the background.
class TestManyEntries : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init();
    void cleanup();
    void anImportIsTakenBackInOneStep();
    void thousandsAreDeletedWhileTheWindowIsUsed();
    void whatIsDoneMeanwhileIsTakenBackFirst();
    void whatFollowedIsTakenBackFirst();
    void whatIsTypedDuringAnImportIsTakenBackFirst();
    void quittingInTheMiddleAsksAndLeavesTheRest();
    void quittingDuringAnImportAsks();
    void theQuestionGoesWithItsReason();

private:
    void import(int count);
    void finishImport(int count);
    void add(const QString &note) const { addEntry(*m_application, note); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier);
    void agree() const { driver().answer(QMessageBox::AcceptRole); }

    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    EntryTable &table() const { return *window().findChild<EntryTable *>(); }
    ImportDialog *dialog() const { return window().findChild<ImportDialog *>(); }
    QMessageBox *question() const { return window().findChild<QMessageBox *>(); }
    AccountStore &store() const { return m_application->sessions().session()->store(); }
    qint64 entries() const { return store().measure({}, {}, 1'000'000)->count; }
    /// As the menu has it; empty where it cannot be chosen.
    QString menuText(const char *actionName) const;

    static constexpr int patience = 30'000;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Application> m_application;
};

void TestManyEntries::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    m_application = std::make_unique<Application>(DataFolder(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
}

void TestManyEntries::cleanup()
{
    m_application.reset();
    const auto store = Connection::open(m_folder->filePath(QStringLiteral("data/daybook.sqlite")));
    QVERIFY(store && audit(**store).value().clean());
}

/// Has that many rows looked through and begins to add them.
void TestManyEntries::import(int count)
{
    QFile file(m_folder->filePath(QStringLiteral("many.csv")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    for (int i = 0; i < count; ++i)
        file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
    file.close();
    window().files().importFrom(file.fileName());
    auto *button = dialog()->findChild<QPushButton *>(QStringLiteral("import"));
    QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), patience);
    button->click();
}

void TestManyEntries::finishImport(int count)
{
    import(count);
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), patience);
    dialog()->reject();
    WAIT_VERIFY(!dialog());
    WAIT_COMPARE(table().model()->rowCount(), count);
}

void TestManyEntries::press(Qt::Key key, Qt::KeyboardModifiers modifiers)
{
    window().activateWindow(); // which nobody does where there is no window manager
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    table().setFocus();
    QTest::keyClick(&table(), key, modifiers);
}

QString TestManyEntries::menuText(const char *actionName) const
{
    const QAction &action = driver().action(actionName);
    return action.isEnabled() ? action.text() : QString();
}

void TestManyEntries::anImportIsTakenBackInOneStep()
{
    const int count = testSize(250, 1'200);
    finishImport(count);
    QCOMPARE(menuText("undoAction"), undoText(IntentKind::Import));
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(IntentKind::Import), patience);
    QCOMPARE(entries(), 0);
    QCOMPARE(menuText("undoAction"), QString());
    press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(IntentKind::Import), patience);
    QCOMPARE(entries(), count);
    WAIT_COMPARE(table().model()->rowCount(), count);
}

void TestManyEntries::thousandsAreDeletedWhileTheWindowIsUsed()
{
    const int count = testSize(500, 3'000);
    finishImport(count);
    press(Qt::Key_A, Qt::ControlModifier);
    press(Qt::Key_Delete);
    QVERIFY(question() && question()->text().contains(QLocale().toString(count)));
    QSet<qint64> seen; // by a window that is alive meanwhile
    QTimer look;
    connect(&look, &QTimer::timeout, this, [&] { seen.insert(entries()); });
    look.start(1);
    agree();
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(IntentKind::Delete), patience);
    look.stop();
    QVERIFY2(seen.size() >= testSize(3, 5), qPrintable(QString::number(seen.size())));
    QCOMPARE(entries(), 0);
    WAIT_COMPARE(table().model()->rowCount(), 0);
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(IntentKind::Delete), patience);
    QCOMPARE(entries(), count);
}

void TestManyEntries::whatIsDoneMeanwhileIsTakenBackFirst()
{
    const int count = testSize(250, 1'000);
    finishImport(count);
    press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(menuText("undoAction"), QString()); // until it is done
    add(QStringLiteral("meanwhile"));
    QCOMPARE(menuText("undoAction"), undoText(IntentKind::Add));
    QTRY_COMPARE_WITH_TIMEOUT(entries(), 1, patience);
    WAIT_COMPARE(menuText("redoAction"), QString()); // a new intent ends what could be done again
    press(Qt::Key_Z, Qt::ControlModifier);
    WAIT_COMPARE(entries(), 0);
}

void TestManyEntries::whatFollowedIsTakenBackFirst()
{
    const int count = testSize(420, 1'000);
    finishImport(count);
    QList<ClientEntryId> ids;
    for (const Entry &entry : *store().entriesAfter({}, {}, count))
        ids.append(entry.id);
    {
        // The write lock keeps the first deletion pending, so the rows do not move before the second one.
        const auto other = Connection::open(m_folder->filePath(QStringLiteral("data/daybook.sqlite")));
        QVERIFY(other);
        const auto lock = Transaction::begin(**other);
        QVERIFY(lock);
        const QAbstractItemModel &model = *table().model();
        for (const int first : {0, count / 2}) {
            const QItemSelection half(model.index(first, 0), model.index(first + count / 2 - 1, 0));
            table().selectionModel()->select(half,
                                             QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            driver().deleteSelectedEntries();
        }
    }
    QTRY_COMPARE_WITH_TIMEOUT(menuText("undoAction"), undoText(IntentKind::Delete), patience);
    QCOMPARE(entries(), 0);
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(menuText("redoAction"), redoText(IntentKind::Delete), patience);
    QCOMPARE(entries(), count / 2);
    QVERIFY(store().entry(ids.last()).ok());
}

void TestManyEntries::whatIsTypedDuringAnImportIsTakenBackFirst()
{
    const int count = testSize(250, 3'000);
    import(count);
    add(QStringLiteral("meanwhile"));
    QVERIFY(dialog()->isImporting());
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), patience);
    dialog()->reject();
    WAIT_VERIFY(!dialog());
    QCOMPARE(menuText("undoAction"), undoText(IntentKind::Add));
    press(Qt::Key_Z, Qt::ControlModifier);
    WAIT_COMPARE(entries(), count);
    QCOMPARE(menuText("undoAction"), undoText(IntentKind::Import));
}

void TestManyEntries::quittingInTheMiddleAsksAndLeavesTheRest()
{
    constexpr int count = 1'000;
    finishImport(count);
    press(Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(!window().close());
    QVERIFY(question());
    QTRY_VERIFY_WITH_TIMEOUT(entries() < count, patience);
    m_application.reset();
    m_application = std::make_unique<Application>(DataFolder(m_folder->filePath(QStringLiteral("data"))));
    QVERIFY(m_application->start());
    QVERIFY(entries() > 0);
}

void TestManyEntries::quittingDuringAnImportAsks()
{
    QSignalSpy closed(&window(), &MainWindow::closed);
    import(testSize(1'500, 20'000));
    QVERIFY(!window().close());
    QVERIFY(question() && question()->text().contains(window().files().leftHalfDone()));
    question()->reject();
    WAIT_VERIFY(!question());
    QVERIFY(dialog()->isImporting() && closed.isEmpty());
    window().close();
    agree();
    QCOMPARE(closed.size(), 1);
}

void TestManyEntries::theQuestionGoesWithItsReason()
{
    import(testSize(250, 3'000));
    window().close();
    QVERIFY(question());
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isImporting(), patience);
    WAIT_VERIFY(!question());
    QVERIFY(window().isVisible());
}

DAYBOOK_TEST(TestManyEntries)

} // namespace daybook::tst_bulkedits

#include "tst_bulkedits.moc"
