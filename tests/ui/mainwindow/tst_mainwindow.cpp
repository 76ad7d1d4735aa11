#include "models/tracker/trackerrecord.h"
#include "ui/mainwindow/mainwindow.h"

#include "sync/internal/texts/faulttext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/inspector/faultbanner.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/presentation/errortext.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>

#include <algorithm>

namespace daybook::tst_mainwindow {

using namespace std::chrono_literals;

class TestMainWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init() { createWindow(1000); }
    void cleanup() { m_fixture.reset(); }

    void deletesSeveralEntriesOnlyWhenConfirmed()
    {
        QSignalSpy deleteSpy(&m_fixture->entryActions, &EntryActions::deleteRequested);
        m_fixture->select(1);
        QTest::keyClick(&table(), Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(&table(), Qt::Key_Delete);
        m_fixture->clickMessageBoxButton(QDialogButtonBox::RejectRole);
        QCOMPARE(deleteSpy.size(), 0);
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(m_fixture->messageBox()->text().contains(u'2'));
        m_fixture->clickMessageBoxButton(QDialogButtonBox::AcceptRole);
        QCOMPARE(deleteSpy.size(), 1);
        const auto ids = deleteSpy.first().first().value<QList<RecordId>>();
        QVERIFY(ids == (QList{SyntheticEntrySource::idAt(1), SyntheticEntrySource::idAt(2)}));
    }

    void selectsNextEntryAfterDeletion()
    {
        auto &source = static_cast<SyntheticEntrySource &>(*m_fixture->source);
        connect(&m_fixture->entryActions, &EntryActions::deleteRequested, &window(),
                [&](const QList<RecordId> &ids) {
                    source.remove(ids.first());
                    m_fixture->model.recordsChanged(ids);
                });
        m_fixture->select(1);
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(!m_fixture->messageBox());
        QTest::simulateEvent(&table(), true, Qt::Key_Delete, {}, {},
                             true); // A held key deletes nothing more.
        QCOMPARE(table().selectedCount(), 1);
        QCOMPARE(table().selectedEntries().first().id, SyntheticEntrySource::idAt(2));
        QCOMPARE(m_fixture->detailsEntryId, std::optional(SyntheticEntrySource::idAt(2)));
    }

    void deleteKeyInLineEditKeepsEntry()
    {
        const QSignalSpy deleteSpy(&m_fixture->entryActions, &EntryActions::deleteRequested);
        m_fixture->showTracker();
        m_fixture->select(1);
        valueEdit().setFocus();
        valueEdit().setText(QStringLiteral("12"));
        valueEdit().setCursorPosition(0);
        QTest::keyClick(&valueEdit(), Qt::Key_Delete);
        QCOMPARE(valueEdit().text(), QStringLiteral("2"));
        QVERIFY(deleteSpy.isEmpty());
    }

    void rejectsDeletionAboveLimit()
    {
        createWindow(20'000);
        WAIT_COMPARE(m_fixture->model.rowCount(), 20'000);
        table().setFocus();
        table().selectAll();
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(!m_fixture->messageBox());
        QVERIFY(message()->isVisible());
        QVERIFY(message()->text().contains(QStringLiteral("20,000")));
    }

    void undoAndRedoTextsNameLastChange()
    {
        QSignalSpy undoSpy(&m_fixture->action("undoAction"), &QAction::triggered);
        QSignalSpy redoSpy(&m_fixture->action("redoAction"), &QAction::triggered);
        const QAction &undo = m_fixture->action("undoAction");
        const QAction &redo = m_fixture->action("redoAction");
        QVERIFY(!undo.isEnabled() && !redo.isEnabled());
        QCOMPARE(undo.text(), undoText({}));
        QCOMPARE(redo.text(), redoText({}));
        ViewState viewState = WindowFixture::signedInState();
        viewState.undo = {MutationKind::Delete, MutationKind::Edit};
        window().state().setStatus(viewState);
        QVERIFY(undo.isEnabled() && redo.isEnabled());
        QCOMPARE(undo.text(), undoText(MutationKind::Delete));
        QCOMPARE(redo.text(), redoText(MutationKind::Edit));
        table().setFocus();
        QTest::keyClick(&table(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(undoSpy.size(), 1);
        QTest::keyClick(&table(), Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(redoSpy.size(), 1);
        QTest::keyClick(&table(), Qt::Key_Y, Qt::ControlModifier);
        QCOMPARE(redoSpy.size(), 2);
        viewState.undo = {MutationKind::Add, {}};
        window().state().setStatus(viewState);
        QVERIFY(undo.isEnabled() && !redo.isEnabled());
        QCOMPARE(undo.text(), undoText(MutationKind::Add));
        QCOMPARE(redo.text(), redoText({}));
    }

    void undoAndRedoTextsAreDistinct()
    {
        QStringList texts{undoText({}), redoText({})};
        for (const auto kind :
             {MutationKind::Add, MutationKind::Edit, MutationKind::Delete, MutationKind::BulkInsert})
            texts << undoText(kind) << redoText(kind);
        for (const QString &collection : {trackerCollection().name, settingCollection().name})
            texts << undoText(MutationKind::Edit, collection) << redoText(MutationKind::Edit, collection);
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void textUndoNeverChangesEntries()
    {
        const QSignalSpy undoSpy(&m_fixture->action("undoAction"), &QAction::triggered);
        const QSignalSpy redoSpy(&m_fixture->action("redoAction"), &QAction::triggered);
        ViewState viewState = WindowFixture::signedInState();
        viewState.undo = {MutationKind::Add, MutationKind::Delete};
        window().state().setStatus(viewState);
        m_fixture->showTracker();
        QTest::keyClicks(&valueEdit(), QStringLiteral("45"));
        QTest::keyClick(&valueEdit(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(valueEdit().text(), QString());

        for (const Destination &page : {window().pages().currentPage(), Destination()}) {
            window().pages().activatePage(page);
            WAIT_VERIFY(!visibleChildren<QLineEdit>(window()).isEmpty());
            for (QLineEdit *edit : visibleChildren<QLineEdit>(window())) {
                edit->setFocus();
                for (const QAction *action :
                     {&m_fixture->action("redoAction"), &m_fixture->action("undoAction")}) {
                    QTest::keySequence(window().focusWidget(), action->shortcut());
                    QTest::keySequence(window().focusWidget(), action->shortcut());
                }
                QVERIFY2(undoSpy.isEmpty() && redoSpy.isEmpty(), qPrintable(edit->objectName()));
            }
        }
    }

    void backgroundChangesKeepInputAndSelection()
    {
        m_fixture->showTracker();
        WAIT_COMPARE(m_fixture->model.rowCount(), 1000);
        m_fixture->select(500);
        table().scrollTo(table().currentIndex(), QAbstractItemView::PositionAtTop);
        const int top = table().visualRect(table().currentIndex()).top();
        valueEdit().setFocus();
        const QString typed = QStringLiteral("7212");
        for (int i = 0; i < 200; ++i) {
            if (i % 50 == 0)
                QTest::keyClicks(&valueEdit(), typed.mid(i / 50, 1));
            Entry changed = SyntheticEntrySource::entry(i % 2 == 0 ? 0 : 500);
            if (i % 2 == 0) {
                changed.id = RecordId(QUuid::createUuid());
                changed.fields.recordedAt =
                    OffsetDateTime{changed.fields.recordedAt.time()->instant + std::chrono::minutes(i + 1)};
            }
            changed.sync.state = i % 4 < 2 ? SyncState::Sending : SyncState::Synced;
            m_fixture->putEntry(static_cast<SyntheticEntrySource &>(*m_fixture->source), changed);
            ViewState viewState = WindowFixture::signedInState();
            viewState.service.isBusy = i % 2 == 0;
            viewState.entryCounts.notSynced = 200 - i;
            viewState.service.lastErrorCode = i % 3 == 0 ? QStringLiteral("NO_REPLY") : QString();
            window().state().setStatus(viewState);
            m_fixture->setTrackers({SyntheticEntrySource::tracker().name, QStringLiteral("c%1").arg(i)});
        }
        QVERIFY(valueEdit().hasFocus());
        QCOMPARE(valueEdit().text(), typed);
        QCOMPARE(table().currentIndex().row(), 600);
        QVERIFY(table().selectionModel()->isRowSelected(600));
        QCOMPARE(table().visualRect(table().currentIndex()).top(), top);
    }

    void faultBannerListsAndClearsFaults()
    {
        QSignalSpy faultsSpy(&window().banners(), &BannerArea::inspectorResetRequested);
        auto *banner = window().findChild<FaultBanner *>();
        QVERIFY(!banner->isVisible());
        ViewState viewState = WindowFixture::signedInState();
        viewState.faults = m_fixture->crowdedState().faults;
        window().state().setStatus(viewState);
        QVERIFY(banner->isVisible());
        for (const Fault &fault : std::as_const(viewState.faults))
            QVERIFY(banner->findChild<QLabel *>()->text().contains(faultDescription(fault)));
        banner->findChild<QAbstractButton *>()->click();
        QCOMPARE(faultsSpy.size(), 1);
        QVERIFY(banner->isVisible()); // The banner stays until the view state changes.
        window().state().setStatus(WindowFixture::signedInState());
        QVERIFY(!banner->isVisible());
    }

    void inspectorActionFollowsDock()
    {
        window().resize(1280, 800);
        QTest::keyClick(&window(), Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        WAIT_VERIFY(window().inspector().isVisible() && !window().inspector().isFloating());
        QCOMPARE(window().size(), QSize(1280, 800));
        window().inspector().close();
        QVERIFY(!m_fixture->action("syncInspectorAction").isChecked());
    }

    void accountSwitchResetsWindow()
    {
        m_fixture->select(4);
        QTest::keyClick(&table(), Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(m_fixture->messageBox());
        window().message().showSyncError({ErrorKind::DiskFull, {}});
        window().pages().activatePage({Destination::Page::NotSynced});
        m_fixture->select(4);
        auto *search = childNamed<QLineEdit>(window(), "searchEdit");
        search->setText(QStringLiteral("note"));

        SyntheticEntrySource other(3);
        EntryTableModel model(other, m_fixture->clock);
        window().setEntryModel(&model);
        WAIT_VERIFY(!m_fixture->messageBox());
        QCOMPARE(table().model()->rowCount(), 3);
        QCOMPARE(table().selectedCount(), 0);
        QVERIFY(!m_fixture->detailsEntryId);
        QVERIFY(!window().findChild<SyncDetailsPanel *>()->detailsText().contains(
            SyntheticEntrySource::idAt(4).toString()));
        QVERIFY(!message()->isVisible());
        QCOMPARE(search->text(), QString());
        QVERIFY(model.filter() == EntryFilter());
        QCOMPARE(window().pages().currentPage(), Destination());
        window().setEntryModel(nullptr);
        QCOMPARE(table().model()->rowCount(), 0);
    }

    void accountSwitchClearsInputUnlessLocalOnly()
    {
        window().state().setStatus({}); // No account.
        m_fixture->showTracker();
        valueEdit().setText(QStringLiteral("72"));
        window().setEntryModel(&m_fixture->model);
        m_fixture->showTracker();
        QCOMPARE(valueEdit().text(), QStringLiteral("72"));
        window().state().setStatus(WindowFixture::signedInState());
        window().setEntryModel(nullptr);
        m_fixture->showTracker();
        QCOMPARE(valueEdit().text(), QString());
    }

    void syncActionsFollowViewState()
    {
        QSignalSpy syncSpy(&m_fixture->action("syncNowAction"), &QAction::triggered);
        QSignalSpy offlineSpy(&m_fixture->action("workOfflineAction"), &QAction::triggered);
        window().state().setStatus({});
        QTest::keyClick(&window(), Qt::Key_F5);
        QCOMPARE(syncSpy.size(), 0); // There is no account to sync.
        window().state().setStatus(WindowFixture::signedInState());
        QTest::keyClick(&window(), Qt::Key_F5);
        QCOMPARE(syncSpy.size(), 1);
        QTest::keyClick(&window(), Qt::Key_O, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(offlineSpy.value(0).value(0).toBool(), true);
        ViewState viewState = WindowFixture::signedInState();
        viewState.service.connection = ServiceStatus::Connection::WorkingOffline;
        window().state().setStatus(viewState);
        QCOMPARE(offlineSpy.size(), 1); // The setter does not emit the signal.
        QVERIFY(m_fixture->action("workOfflineAction").isChecked());
        m_fixture->showTracker();
        table().setFocus();
        QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
        QVERIFY(valueEdit().hasFocus());
    }

    void showsOtherErrorsInline()
    {
        window().message().showError({ErrorKind::StoreBusy, {}});
        QVERIFY(message()->isVisible());
        QVERIFY(!QApplication::activeModalWidget());
        m_fixture->action("syncDetailsAction").trigger(); // Any action clears the message.
        QVERIFY(!message()->isVisible());
        window().message().showSyncError({ErrorKind::DiskFull, {}});
        QCOMPARE(message()->text(), syncErrorText({ErrorKind::DiskFull, {}}));
        ViewState viewState = WindowFixture::signedInState();
        viewState.service.connection = ServiceStatus::Connection::Paused;
        window().state().setStatus(viewState);
        m_fixture->action("syncDetailsAction").trigger();
        QVERIFY(message()->isVisible());
        window().state().setStatus(WindowFixture::signedInState()); // Syncing resumes.
        QVERIFY(!message()->isVisible());
    }

    /// The details are cleared, for example, when Retry Now removes the entry from Not Synced.
    void focusReturnsToTableWhenDetailsAreCleared()
    {
        m_fixture->action("syncDetailsAction").trigger();
        m_fixture->select(4);
        auto *panel = window().findChild<SyncDetailsPanel *>();
        const auto buttons = panel->findChildren<QPushButton *>();
        const auto copy = std::find_if(buttons.begin(), buttons.end(),
                                       [](const QPushButton *button) { return button->isVisible(); });
        QVERIFY(copy != buttons.end());
        (*copy)->setFocus();
        window().browser().setDetails({});
        QVERIFY(table().hasFocus());
    }

private:
    void createWindow(int entries)
    {
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<SyntheticEntrySource>(entries));
    }

    MainWindow &window() const { return m_fixture->window; }
    EntryTableView &table() const { return m_fixture->table(); }
    QLineEdit &valueEdit() const { return m_fixture->valueEdit(); }
    InlineMessage *message() const { return &m_fixture->message(); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestMainWindow)

} // namespace daybook::tst_mainwindow

#include "tst_mainwindow.moc"
