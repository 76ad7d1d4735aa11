#include "models/entry/fieldtext.h"
#include "models/items/entrycolumns.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/entries/columnlayout.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QSignalSpy>

namespace daybook::tst_desktopintegration {

using Columns = EntryTableModel::Column;

/// Tests saved window state, notifications, the tray icon and the clipboard.
class TestDesktopIntegration : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }
    void init() { createWindow(); }
    void cleanup() { m_fixture.reset(); }

    void restoresSavedUiState()
    {
        QHeaderView *header = table().horizontalHeader();
        header->moveSection(header->visualIndex(Columns::Note), 0);
        header->resizeSection(Columns::TrackerName, 77);
        for (QAction *action : childNamed<QMenu>(window(), "columnsMenu")->actions()) {
            if (action->isCheckable() && action->data().toInt() == Columns::Day)
                action->trigger();
        }
        m_fixture->action("syncDetailsAction").trigger();
        window().resize(770, 500);
        const QVariantMap state = window().saveUiState();
        createWindow();
        window().restoreUiState(state);
        window().setEntryModel(nullptr); // Simulate an account switch, which recreates the header sections.
        window().setEntryModel(&m_fixture->model);
        header = table().horizontalHeader();
        QCOMPARE(window().size(), QSize(770, 500));
        QCOMPARE(header->visualIndex(Columns::Note), 0);
        QCOMPARE(header->sectionSize(Columns::TrackerName), 77);
        QVERIFY(table().isColumnHidden(Columns::Day) && !table().isColumnHidden(Columns::Time));
        QVERIFY(!m_fixture->action("syncDetailsAction").isChecked());
        QCOMPARE(window().saveUiState().value(QStringLiteral("columns")),
                 state.value(QStringLiteral("columns")));
    }

    void movesColumnsByKeyboard()
    {
        const QHeaderView *header = table().horizontalHeader();
        const int valuePosition = header->visualIndex(Columns::Value);
        for (QAction *action : table().columnLayout().actions()) {
            if (action->data().toInt() == Columns::FirstExtraColumn)
                action->setChecked(false);
        }
        const auto mnemonicOf = [this](const char *menu) {
            return QKeySequence::mnemonic(childNamed<QMenu>(window(), menu)->title())[0].key();
        };
        QTest::keyClick(&window(), mnemonicOf("viewMenu"), Qt::AltModifier);
        for (const Qt::Key key : {mnemonicOf("columnsMenu"), mnemonicOf("moveLeftMenu")}) {
            QVERIFY(QApplication::activePopupWidget());
            QTest::keyClick(QApplication::activePopupWidget(), key);
        }
        auto *columns = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(columns);
        while (columns->activeAction()->text() != EntryColumns().title(Columns::Note))
            QTest::keyClick(columns, Qt::Key_Down);
        QTest::keyClick(columns, Qt::Key_Return);
        // The hidden Label column between them is skipped.
        QCOMPARE(header->visualIndex(Columns::Note), valuePosition);
        QVERIFY(!QApplication::activePopupWidget());
    }

    void restoredGeometryFitsScreen()
    {
        window().setGeometry(3000, 2000, 5000, 4000);
        const QVariantMap state = window().saveUiState();
        createWindow();
        window().restoreUiState(state);
        QVERIFY(window().screen()->availableGeometry().contains(window().geometry()));
    }

    void showAndActivateKeepsMaximizedState()
    {
        window().setWindowState(Qt::WindowMaximized | Qt::WindowMinimized);
        window().showAndActivate();
        QVERIFY(window().isVisible() && window().isMaximized() && !window().isMinimized());
        window().hide();
        window().showAndActivate();
        QVERIFY(window().isVisible() && window().isMaximized());
    }

    void ignoresInvalidSavedState_data()
    {
        QTest::addColumn<QVariant>("columns");
        QTest::newRow("text") << QVariant(QStringLiteral("?"));
        QTest::newRow("too few columns") << QVariant(QStringList{QStringLiteral("1 0 0")});
        QTest::newRow("duplicate column") << QVariant(QStringList(6, QStringLiteral("1 0 0")));
        QTest::newRow("unknown column") << QVariant(QStringList(6, QStringLiteral("77 0 0")));
        QTest::newRow("empty strings") << QVariant(QStringList(6, QString()));
    }

    void ignoresInvalidSavedState()
    {
        QFETCH(QVariant, columns);
        window().resize(700, 500);
        const QVariantMap before = window().saveUiState();
        window().restoreUiState({{QStringLiteral("columns"), columns},
                                 {QStringLiteral("place"), QByteArray("?")},
                                 {QStringLiteral("why-share"), QStringLiteral("?")}});
        QCOMPARE(window().saveUiState(), before);
    }

    void notifiesOncePerCauseWhileInactive()
    {
        QSignalSpy notificationSpy(&window().desktop().notificationPolicy(),
                                   &NotificationPolicy::notificationChanged);
        ViewState viewState = WindowFixture::signedInState();
        viewState.queue.permanentFailed = 1;
        window().state().setStatus(viewState); // The window is active.
        QCOMPARE(notificationSpy.size(), 0);
        hideAllWindows();
        for (const int conflicts : {1, 2, 3}) {
            viewState.queue.conflict = conflicts;
            viewState.queue.pending = conflicts; // Pending changes cause no notification.
            window().state().setStatus(viewState);
        }
        QCOMPARE(notificationSpy.size(), 1);
        QCOMPARE(notificationSpy.first().first().value<Notification>(), Notification::Conflict);
        viewState.service.connection = ServiceStatus::Connection::SignInNeeded;
        window().state().setStatus(viewState);
        QCOMPARE(notificationSpy.size(), 2);
        viewState.queue.conflict = 0;
        window().state().setStatus(viewState);
        QCOMPARE(notificationSpy.size(), 3);
        QVERIFY(notificationSpy.last().first().value<Notification>() == Notification::Conflict &&
                notificationSpy.last()[1] == QString());

        QWidget other;
        other.show(); // Activating any window withdraws the notifications.
        other.activateWindow();
        WAIT_COMPARE(notificationSpy.size(), 4);
        QVERIFY(notificationSpy.last().first().value<Notification>() == Notification::SignInAgain &&
                notificationSpy.last()[1] == QString());
        window().restoreUiState({{QStringLiteral("notifies"), false}});
        other.hide();
        hideAllWindows();
        viewState.queue.conflict = 1;
        window().state().setStatus(viewState);
        QCOMPARE(notificationSpy.size(), 4);
    }

    void trayToolTipMatchesStatusBar()
    {
        ViewState viewState = WindowFixture::signedInState();
        const auto *icon = window().findChild<TrayIcon *>();
        const auto toolTipLines = [&] {
            window().state().setStatus(viewState);
            return icon->toolTip().split(QLatin1Char('\n')).mid(1);
        };
        const auto status = [this](const char *name) {
            return childNamed<QLabel>(*window().findChild<SyncStatusBar *>(), name)->text();
        };
        const QStringList synced = toolTipLines();
        QCOMPARE(synced.size(), 2);
        QCOMPARE(synced.first(), status("connectionLabel"));
        viewState.queue.pending = 2;
        const QStringList pending = toolTipLines();
        QCOMPARE(pending, (QStringList{synced.first(), status("queueLabel")}));
        QVERIFY(pending.last().contains(u'2') && pending.last() != synced.last());
        viewState.service.connection = ServiceStatus::Connection::SignInNeeded;
        viewState.queue = {};
        viewState.queue.conflict = viewState.entryCounts.conflicts = 1;
        const QStringList expired = toolTipLines();
        QCOMPARE(expired, (QStringList{status("connectionLabel"), status("attentionLabel")}));
        QVERIFY(expired.first() != synced.first() && expired.last().contains(u'1'));
    }

    /// The test platform has no tray, so a hidden window could not be reopened.
    void closeMinimizesWithoutTray()
    {
        QSignalSpy closedSpy(&window(), &MainWindow::closed);
        QSignalSpy uiStateSpy(&window(), &MainWindow::uiStateChanged);
        window().restoreUiState({{QStringLiteral("keeps-running"), true}});
        window().close();
        QVERIFY(closedSpy.isEmpty() && window().isVisible() && window().isMinimized());

        uiStateSpy.clear();
        window().restoreUiState({{QStringLiteral("keeps-running"), false}});
        window().close();
        QVERIFY(closedSpy.size() == 1 && uiStateSpy.size() == 1 && !window().isVisible());
    }

    void copiesEntriesAsTabSeparatedRows()
    {
        Entry entry = SyntheticEntrySource::entry(1);
        const Instant time = fromEpochMilliseconds(1'780'000'020'000);
        m_fixture->setTrackers({QStringLiteral("Weight")});
        entry.fields = {testtrackers::idOf("Weight"),
                        OffsetDateTime{time},
                        {{QStringLiteral("value"), testtrackers::quantity("72.5")}},
                        QStringLiteral("two\nlines, \"quoted\"")};
        m_fixture->putEntry(static_cast<ListEntrySource &>(*m_fixture->source), entry);
        entry.id = SyntheticEntrySource::idAt(2);
        entry.fields.recordedAt = OffsetDateTime{time, std::chrono::hours(9)};
        entry.fields.note = QStringLiteral("=1+1");
        m_fixture->putEntry(static_cast<ListEntrySource &>(*m_fixture->source), entry);
        WAIT_COMPARE(table().model()->rowCount(), 2);
        table().setFocus();
        QTest::keyClick(&table(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&table(), Qt::Key_C, Qt::ControlModifier);
        const QStringList rows = QGuiApplication::clipboard()->text().split(QStringLiteral("\r\n"));
        QCOMPARE(rows.size(), 4);
        QCOMPARE(rows[0],
                 QStringLiteral("%1\t%2\t%3\tValue\t%4\tUTC offset")
                     .arg(fieldTitle(QStringLiteral("date")), fieldTitle(QStringLiteral("time")),
                          fieldTitle(QStringLiteral("tracker")), fieldTitle(QStringLiteral("note"))));
        QVERIFY(rows.contains(
            QStringLiteral("2026-05-28\t20:27:00\tWeight\t72.5\t\"two\nlines, \"\"quoted\"\"\"\t")));
        QVERIFY(rows.contains(QStringLiteral("2026-05-29\t05:27:00\tWeight\t72.5\t'=1+1\tUTC+09:00")));
    }

private:
    void createWindow()
    {
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>());
    }
    void hideAllWindows()
    {
        window().hide();
        QVERIFY(!QApplication::activeWindow());
    }
    MainWindow &window() const { return m_fixture->window; }
    EntryTableView &table() const { return m_fixture->table(); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestDesktopIntegration)

} // namespace daybook::tst_desktopintegration

#include "tst_desktopintegration.moc"
