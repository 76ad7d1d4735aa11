#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/chart/trackerchart.h"
#include "ui/trackers/trackeractions.h"

#include <QMenu>
#include <QMenuBar>
#include <QSet>
#include <QSignalSpy>
#include <QToolButton>

namespace daybook::tst_mainwindowusability {

/// Tests the keyboard access and minimum size of the main window. See tst_accessibility for the rules that
/// apply to all windows.
class TestMainWindowUsability : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init()
    {
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<SyntheticEntrySource>(30));
        window().state().setStatus(m_fixture->crowdedState());
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        m_fixture->select(0);
        window().message().showError({ErrorKind::StoreBusy, {}});
    }
    void cleanup() { m_fixture.reset(); }

    void tabOrderFollowsReadingOrder()
    {
        showTracker();
        auto *sidebar = childNamed<QWidget>(window(), "sidebar");
        sidebar->setFocus();
        QRect last;
        for (int i = 0; i < 30 && !m_fixture->table().hasFocus(); ++i) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            const QWidget *widget = QApplication::focusWidget();
            const QRect current(widget->mapTo(&window(), QPoint()), widget->size());
            QVERIFY2(current.top() > last.bottom() ||
                         (current.x() > last.x() && current.bottom() > last.top()),
                     qPrintable(QLatin1StringView(widget->metaObject()->className()) + widget->objectName()));
            last = current;
        }
        QVERIFY(m_fixture->table().hasFocus());
    }

    void menuBarHasFewItems_data()
    {
        QTest::addColumn<bool>("hasAccount");
        QTest::addColumn<int>("count");
        QTest::newRow("with an account") << true << 47;
        QTest::newRow("without an account") << false << 38;
    }

    /// Counts the visible items, enabled or not. A submenu is one item, and a separator is none.
    void menuBarHasFewItems()
    {
        QFETCH(const bool, hasAccount);
        window().state().setStatus(hasAccount ? WindowFixture::signedInState() : ViewState());
        int count = 0;
        for (const QAction *menu : window().menuBar()->actions()) {
            for (const QAction *action : menu->menu()->actions())
                count += int{menu->isVisible() && action->isVisible() && !action->isSeparator()};
        }
        QTEST(count, "count");
    }

    /// The actions of the entry page have buttons in its header.
    void buttonActionsAndShortcutsAreInMenus()
    {
        const QList<QAction *> onPage = m_fixture->table().actions() + window().pages().entryPage().actions();
        QSet<QAction *> inMenus(onPage.begin(), onPage.end());
        for (const QMenu *menu : window().menuBar()->findChildren<QMenu *>()) {
            const QList<QAction *> actions = menu->actions();
            inMenus += QSet<QAction *>(actions.begin(), actions.end());
        }
        QList<QAction *> tools;
        for (const QToolButton *button : window().findChildren<QToolButton *>()) {
            if (!qobject_cast<QLineEdit *>(button->parent()))
                tools += button->defaultAction();
        }
        for (QAction *action : window().findChildren<QAction *>()) {
            const bool isTool = tools.contains(action) && !action->text().isEmpty();
            if (isTool || !action->shortcut().isEmpty())
                QVERIFY2(inMenus.contains(action), qPrintable(action->text()));
        }
    }

    void shortcutsAreUnique()
    {
        QSet<QString> shortcuts;
        for (const QAction *action : window().findChildren<QAction *>()) {
            const QString shortcut = action->shortcut().toString();
            // Rename has the shortcut of Edit, which takes precedence in the table.
            if (shortcut.isEmpty() || action == childNamed<QAction>(window(), "renameTrackerAction"))
                continue;
            QVERIFY2(!shortcuts.contains(shortcut), qPrintable(shortcut));
            shortcuts.insert(shortcut);
        }
        QVERIFY(shortcuts.size() > 15);
    }

    void f2RenamesTrackerUnlessTableHasFocus()
    {
        showTracker();
        QSignalSpy renameSpy(childNamed<QAction>(window(), "renameTrackerAction"), &QAction::triggered);
        QSignalSpy editSpy(&m_fixture->action("editAction"), &QAction::triggered);
        m_fixture->valueEdit().setFocus();
        QTest::keyClick(&m_fixture->valueEdit(), Qt::Key_F2);
        QCOMPARE(renameSpy.size(), 1);
        window().trackerActions().closeDialogs();
        m_fixture->activate();
        m_fixture->select(0);
        QTest::keyClick(&m_fixture->table(), Qt::Key_F2);
        QVERIFY(childNamed<QLineEdit>(window(), "rowValueEdit")->hasFocus());
        QTest::keyClick(window().focusWidget(), Qt::Key_F2);
        QCOMPARE(editSpy.size(), 0);
        QCOMPARE(renameSpy.size(), 1);
    }

    void sortOrderDoesNotApplyToNextPage()
    {
        m_fixture->table().sortByColumn(EntryTableModel::Value, Qt::AscendingOrder);
        showTracker();
        QCOMPARE(m_fixture->model.order(), EntryOrder());
    }

    void contextMenuHasEntryActions()
    {
        const QList<QAction *> actions = m_fixture->table().actions();
        for (const char *name :
             {"editAction", "moveToTrackerAction", "changeLabelAction", "correctUnitAction", "removeAction",
              "undoDeletionAction", "resolveConflictAction", "sendAsNewAction", "retryAction",
              "discardAction", "copyDetailsAction"})
            QVERIFY(actions.contains(&m_fixture->action(name)));
        QCOMPARE(m_fixture->table().contextMenuPolicy(), Qt::ActionsContextMenu);
    }

    void fitsSmallScreen()
    {
        const QSize smallest = window().minimumSizeHint();
        QVERIFY2(smallest.width() <= 640 && smallest.height() <= 480,
                 qPrintable(QStringLiteral("%1x%2").arg(smallest.width()).arg(smallest.height())));
        window().resize(640, 480);
        QCoreApplication::processEvents();
        QCOMPARE(window().size(), QSize(640, 480));
        QVERIFY(m_fixture->table().viewport()->height() > 0);
    }

    void smallTrackerPageShowsTableOrChart()
    {
        showTracker();
        window().resize(640, 480);
        QCoreApplication::processEvents();
        const auto *chart = window().findChild<TrackerChart *>();
        const EntryTableView &table = m_fixture->table();
        WAIT_VERIFY(table.viewport()->height() >= 4 * table.rowHeight(0));
        QVERIFY(table.isVisible() && m_fixture->valueEdit().isVisible() && !chart->isVisible());
        childNamed<QAbstractButton>(window(), "chartButton")->click();
        QVERIFY(chart->isVisible() && !table.isVisible());
        window().resize(1200, 900);
        WAIT_VERIFY(chart->isVisible() && table.isVisible());
    }

    void collapsedSidebarOpensAsOverlay()
    {
        auto *sidebar = childNamed<QWidget>(window(), "sidebar");
        auto *button = childNamed<QAbstractButton>(window(), "sidebarButton");
        QVERIFY(sidebar->isVisible() && !button->isVisible());
        window().resize(640, 480);
        WAIT_VERIFY(!sidebar->isVisible() && button->isVisible());
        button->click();
        QVERIFY(sidebar->hasFocus());
        QTest::keyClick(sidebar, Qt::Key_Escape);
        QVERIFY(!sidebar->isVisible() && m_fixture->table().hasFocus());
        QTest::keyClick(&window(), Qt::Key_F9);
        QTest::keyClick(sidebar, Qt::Key_Up);
        QCOMPARE(window().pages().currentPage().page, Destination::Page::AllEntries);
        QVERIFY(sidebar->isVisible());
        QTest::keyClick(sidebar, Qt::Key_Return);
        QVERIFY(!sidebar->isVisible());
    }

private:
    void showTracker()
    {
        window().state().setStatus(WindowFixture::signedInState());
        m_fixture->message().clear();
        m_fixture->showTracker();
        QCoreApplication::processEvents();
    }

    MainWindow &window() const { return m_fixture->window; }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestMainWindowUsability)

} // namespace daybook::tst_mainwindowusability

#include "tst_mainwindowusability.moc"
