#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"

#include <QMenu>
#include <QMenuBar>
#include <QSet>
#include <QToolBar>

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
        window().setViewState(m_fixture->crowdedState());
        QTest::keyClick(&window(), Qt::Key_3, Qt::ControlModifier);
        m_fixture->select(0);
        window().requestFailed({ErrorKind::StoreBusy, {}});
    }
    void cleanup() { m_fixture.reset(); }

    void tabOrderFollowsReadingOrder()
    {
        m_fixture->valueEdit().setFocus();
        QPoint last;
        for (int i = 0; i < 5; ++i) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            const QPoint position = QApplication::focusWidget()->mapTo(&window(), QPoint());
            QVERIFY2(position.x() > last.x(),
                     qPrintable(QString::fromLatin1(QApplication::focusWidget()->metaObject()->className())));
            last = position;
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(QApplication::focusWidget()->mapTo(&window(), QPoint()).y() > last.y());
    }

    void toolBarActionsAndShortcutsAreInMenus()
    {
        QSet<QAction *> inMenus;
        for (const QMenu *menu : window().menuBar()->findChildren<QMenu *>()) {
            const QList<QAction *> actions = menu->actions();
            inMenus += QSet<QAction *>(actions.begin(), actions.end());
        }
        const QList<QAction *> tools = window().findChild<QToolBar *>()->actions();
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
            if (shortcut.isEmpty())
                continue;
            QVERIFY2(!shortcuts.contains(shortcut), qPrintable(shortcut));
            shortcuts.insert(shortcut);
        }
        QVERIFY(shortcuts.size() > 15);
    }

    void contextMenuHasEntryActions()
    {
        const QList<QAction *> actions = m_fixture->table().actions();
        for (const char *name :
             {"editAction", "removeAction", "retryAction", "discardAction", "copyDetailsAction"})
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

    void toolBarHidesTextWhenNarrow()
    {
        const auto *bar = window().findChild<QToolBar *>();
        QCOMPARE(bar->toolButtonStyle(), Qt::ToolButtonTextBesideIcon);
        window().resize(640, 480);
        WAIT_COMPARE(bar->toolButtonStyle(), Qt::ToolButtonIconOnly);
    }

private:
    MainWindow &window() const { return m_fixture->window; }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestMainWindowUsability)

} // namespace daybook::tst_mainwindowusability

#include "tst_mainwindowusability.moc"
