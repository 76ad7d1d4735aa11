#include "ui/entries/entrybrowser.h"

#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/failuresummary.h"
#include "ui/pages/periodselector.h"
#include "ui/presentation/syncblocker.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QInputMethodEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSplitter>
#include <QStackedWidget>

namespace daybook::tst_entrybrowser {

using namespace std::chrono_literals;

class TestEntryBrowser : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init() { createWindow({1000, 640}); }
    void cleanup() { m_fixture.reset(); }

    void filtersBySyncState()
    {
        ViewState viewState = WindowFixture::signedInState();
        viewState.failureGroups = {{QStringLiteral("VALIDATION_FAILED"), 1}};
        window().state().setStatus(viewState);
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(loadedRowCount(), 3);
        QCOMPARE(m_fixture->model.ids(),
                 (QList{entry(2).id, entry(1).id, entry(0).id})); // Problems come first.
        QVERIFY(window().findChild<FailureSummary *>()->isVisible());
        childNamed<QWidget>(window(), "sidebar")->setFocus();
        QTest::keyClick(QApplication::focusWidget(),
                        Qt::Key_Tab); // The failure summary follows in the tab order.
        QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("showCauseButton"));
        QTest::keyClick(&window(), Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(loadedRowCount(), 20);
        QCOMPARE(m_fixture->model.order(), EntryOrder());
        QVERIFY(!window().findChild<FailureSummary *>()->isVisible());
    }

    void resolveButtonOpensConflict_data()
    {
        QTest::addColumn<QString>("search");
        QTest::addColumn<bool>("areSettingsSynced");
        QTest::newRow("listed") << QString() << false;
        QTest::newRow("hidden by the search") << QStringLiteral("zzz") << false;
        QTest::newRow("settings arrive while the list loads") << QStringLiteral("zzz") << true;
    }

    void resolveButtonOpensConflict()
    {
        QFETCH(const QString, search);
        QFETCH(const bool, areSettingsSynced);
        Entry conflicting = entry(2);
        conflicting.server = ServerState{4, entry(4).fields, false};
        m_fixture->putEntry(entrySource(), conflicting);
        ViewState viewState = WindowFixture::signedInState();
        viewState.entryCounts = {3, 1, 1};
        window().state().setStatus(viewState);
        window().pages().activatePage({Destination::Page::NotSynced});
        searchEdit()->setText(search);
        WAIT_COMPARE(m_fixture->model.filter().search, search);
        const QSignalSpy requests(&m_fixture->entryActions, &EntryActions::conflictDialogRequested);
        auto *button = childNamed<QPushButton>(window(), "resolveConflictsButton");
        QVERIFY(button->isVisible());
        button->click();
        if (areSettingsSynced) {
            AccountSettings settings = window().state().calendar().settings();
            ++settings.dayStartHour;
            window().state().setCalendar(Calendar(settings));
        }
        WAIT_COMPARE(requests.size(), 1);
        QCOMPARE(requests.first().first().value<RecordConflict>().id, conflicting.id);
    }

    void syncedEntryLeavesNotSyncedFilter()
    {
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(loadedRowCount(), 3);
        Entry synced = entry(0);
        synced.sync.state = SyncState::Synced;
        m_fixture->putEntry(entrySource(), synced);
        QCOMPARE(loadedRowCount(), 2);
    }

    void searchesByKeyboard()
    {
        QTest::keyClick(&window(), Qt::Key_F, Qt::ControlModifier);
        QVERIFY(searchEdit()->hasFocus());
        QTest::keyClicks(searchEdit(), QStringLiteral("note 17"));
        QCOMPARE(m_fixture->model.filter().search, QString()); // The search is debounced.
        WAIT_COMPARE(rowCount(), 1);
        QVERIFY(searchEdit()->hasFocus());
        QTest::keyClick(searchEdit(), Qt::Key_Down);
        QVERIFY(m_fixture->table().hasFocus());
        QTest::keyClick(&window(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(searchEdit()->selectedText(), QStringLiteral("note 17"));
        QTest::keyClick(searchEdit(), Qt::Key_Escape);
        WAIT_COMPARE(rowCount(), 20);
    }

    /// A Korean input method keeps the last syllable as preedit text until the next syllable starts.
    void searchIncludesPreeditText()
    {
        const QString syllable = QStringLiteral("물");
        QInputMethodEvent preeditEvent(syllable, {});
        QCoreApplication::sendEvent(searchEdit(), &preeditEvent);
        WAIT_COMPARE(m_fixture->model.filter().search, syllable);
        QInputMethodEvent commitEvent;
        commitEvent.setCommitString(syllable);
        QCoreApplication::sendEvent(searchEdit(), &commitEvent);
        QTest::keyClick(searchEdit(), Qt::Key_Return);
        QCOMPARE(m_fixture->model.filter().search, syllable);
    }

    void revealsAddedEntry()
    {
        createWindow({1000, 640}, 60); // The even entries belong to the tracker.
        m_fixture->showTracker();
        bool isRevealed = false;
        const auto save = [this, &isRevealed](const Entry &saved) {
            m_fixture->putEntry(entrySource(), saved);
            isRevealed = window().pages().entryPage().finishAdding(saved.id);
        };
        const EntryTableView &table = m_fixture->table();
        save(entry(-2));
        QCOMPARE(table.selectedCount(), 0); // The new row is already visible.
        save(entry(90));
        WAIT_COMPARE(table.selectedCount(), 1);
        QCOMPARE(table.selectedEntries().first().id, entry(90).id);
        QVERIFY(table.viewport()->rect().contains(table.visualRect(table.currentIndex()).center()));
        QVERIFY(m_fixture->valueEdit().hasFocus());

        searchEdit()->setText(QStringLiteral("note 16"));
        WAIT_COMPARE(rowCount(), 1);
        QVERIFY(isRevealed);
        save(entry(92));
        QVERIFY(!isRevealed); // The search hides the new entry.
        QCOMPARE(loadedRowCount(), 1);
    }

    void keepsSelectionAcrossFiltersSortingAndImports()
    {
        createWindow({1000, 640}, 400);
        const EntryTableView &table = m_fixture->table();
        const auto top = [&table] { return table.visualRect(table.currentIndex()).top(); };
        WAIT_COMPARE(rowCount(), 400);
        m_fixture->select(200);
        table.verticalScrollBar()->setValue(table.verticalScrollBar()->value() + 50);
        int before = top();
        QVERIFY(before > 0);
        const auto isSelectionUnchanged = [&] {
            const QList<Entry> selected = table.selectedEntries();
            return selected.size() == 1 && selected.first().id == entry(200).id && top() == before;
        };
        searchEdit()->setFocus();
        for (const char *query : {"weight", "weight (kg)", "note"}) {
            searchEdit()->setText(QString::fromLatin1(query));
            WAIT_COMPARE(m_fixture->model.filter().search, QString::fromLatin1(query));
            m_fixture->waitUntilLoaded();
            QVERIFY(isSelectionUnchanged());
        }
        for (const auto column :
             {EntryTableModel::TrackerName, EntryTableModel::Note, EntryTableModel::Time}) {
            m_fixture->table().sortByColumn(column, Qt::DescendingOrder);
            m_fixture->waitUntilLoaded();
            QVERIFY(table.isSelectedRowVisible());
            QCOMPARE(table.selectedEntries().first().id, entry(200).id);
        }
        before = top();
        QVERIFY(searchEdit()->hasFocus());
        QVERIFY(m_fixture->detailsEntryId == entry(200).id);

        for (int number = 0; number < 3000; ++number) {
            Entry imported = entry(1000 + number);
            imported.fields.recordedAt = OffsetDateTime{
                entry(number % 400).fields.recordedAt.time()->instant + 1s * (number / 400 + 1)};
            entrySource().put(imported);
        }
        m_fixture->model.refresh();
        WAIT_COMPARE(rowCount(), 3400);
        WAIT_VERIFY(isSelectionUnchanged());
        searchEdit()->setText(QStringLiteral("note 17"));
        WAIT_COMPARE(table.selectedCount(), 0);
        QVERIFY(!m_fixture->detailsEntryId);
    }

    void emptyDetailsPanelHasNoScrollBar()
    {
        QTest::keyClick(&window(), Qt::Key_F4);
        auto *area =
            qobject_cast<QScrollArea *>(window().findChild<SyncDetailsPanel *>()->parentWidget()->parent());
        QVERIFY(area->isVisible());
        window().resize(1000, 320);
        WAIT_VERIFY(!area->verticalScrollBar()->isVisible());
        m_fixture->select(0);
        WAIT_VERIFY(area->verticalScrollBar()->isVisible());
    }

    void detailsPanelAlignsWithTable()
    {
        createWindow({1200, 640});
        QTest::keyClick(&window(), Qt::Key_F4);
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        m_fixture->waitUntilLoaded();
        m_fixture->select(1); // The panel shows the most text and buttons for a rejected entry.
        const auto *panel = window().findChild<SyncDetailsPanel *>();
        const auto *operations = panel->findChild<QStackedWidget *>();
        WAIT_VERIFY(operations->isVisible());
        const auto *area = qobject_cast<QScrollArea *>(panel->parentWidget()->parent());
        WAIT_VERIFY(!area->verticalScrollBar()->isVisible());
        const auto corner = [this](const QWidget *widget) {
            return widget->mapTo(&window(), widget->rect().bottomRight());
        };
        QCOMPARE(corner(operations).y(), corner(&m_fixture->table()).y());
        QCOMPARE(corner(operations).x(), corner(&window().browser()).x());
    }

    void narrowDetailsPanelDoesNotClipLabels()
    {
        createWindow({640, 700});
        QTest::keyClick(&window(), Qt::Key_F4);
        m_fixture->select(1); // The rejected entry.
        const auto *panel = window().findChild<SyncDetailsPanel *>();
        WAIT_VERIFY(panel->findChild<QStackedWidget *>()->isVisible());
        const QList<QPushButton *> buttons = panel->findChildren<QPushButton *>();
        const auto isFullyVisible = [panel, buttons](const QLabel *label) {
            const auto covers = [panel, label](const QPushButton *button) {
                return button->isVisibleTo(panel) && button->geometry().intersects(label->geometry());
            };
            return !label->isVisibleTo(panel) || (label->height() >= label->heightForWidth(label->width()) &&
                                                  std::none_of(buttons.begin(), buttons.end(), covers));
        };
        const QList<QLabel *> labels = panel->findChildren<QLabel *>();
        for (int height = 700; height >= 400; height -= 20) {
            window().resize(640, height);
            WAIT_VERIFY(std::all_of(labels.begin(), labels.end(), isFullyVisible));
        }
    }

    void filtersByDate()
    {
        Entry lastWeek = entry(30);
        lastWeek.fields.recordedAt = OffsetDateTime{lastWeek.fields.recordedAt.time()->instant - 24h * 8};
        m_fixture->putEntry(entrySource(), lastWeek);
        auto *selector = window().findChild<PeriodSelector *>();
        selector->setPeriod(Calendar().period(PeriodUnit::Week, {2026, 1, 13}));
        QCOMPARE(loadedRowCount(), 20);
        selector->shift(1);
        QCOMPARE(loadedRowCount(), 0);
        m_fixture->table().viewport()->findChild<QPushButton *>()->click();
        QCOMPARE(loadedRowCount(), 21);
    }

    void showsPlaceholderWhenEmpty_data()
    {
        QTest::addColumn<Destination::Page>("page");
        QTest::addColumn<QString>("search");
        QTest::addColumn<bool>("isFiltered");
        const auto row = [](const char *name, Destination::Page page, const char *search, bool isFiltered) {
            QTest::newRow(name) << page << QString::fromLatin1(search) << isFiltered;
        };
        using enum Destination::Page;
        row("first start", AllEntries, "", false);
        row("all synced", NotSynced, "", true);
        row("search", AllEntries, "zzz", true);
        row("search in unsynced entries", NotSynced, "zzz", true);
    }

    void showsPlaceholderWhenEmpty()
    {
        QFETCH(Destination::Page, page);
        QFETCH(QString, search);
        QFETCH(bool, isFiltered);
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>());
        m_fixture->setTrackers({QStringLiteral("Weight (kg)"), QStringLiteral("Steps")});
        auto *label = m_fixture->table().viewport()->findChild<QLabel *>();
        auto *showAllButton = m_fixture->table().viewport()->findChild<QPushButton *>();
        const QString unfilteredText = label->text();
        window().pages().activatePage({page});
        this->searchEdit()->setText(search);
        WAIT_COMPARE(m_fixture->model.filter().search, search);
        QCOMPARE(label->text() != unfilteredText, isFiltered);
        QVERIFY(label->isVisible());
        QCOMPARE(showAllButton->isVisible(), isFiltered);
        if (isFiltered) {
            QTest::keyClick(showAllButton, Qt::Key_Space);
            QCOMPARE(label->text(), unfilteredText);
        }
        window().state().setStatus({});
        QVERIFY(!label->text().isEmpty() && label->text() != unfilteredText);
        ViewState beforeFirstPull = WindowFixture::signedInState();
        beforeFirstPull.hasPulled = false;
        beforeFirstPull.service.connection = ServiceStatus::Connection::WorkingOffline;
        window().state().setStatus(beforeFirstPull);
        QVERIFY(!syncBlockerFor(beforeFirstPull).advice.isEmpty());
        QVERIFY(label->text().endsWith(u'\n' + syncBlockerFor(beforeFirstPull).advice));
        m_fixture->putEntry(entrySource(), entry(0));
        QVERIFY(!label->isVisible());
    }

    void placeholderDependsOnFilter()
    {
        using enum Destination::Page;
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>());
        m_fixture->setTrackers({QStringLiteral("Weight (kg)"), QStringLiteral("Steps")});
        const auto textFor = [this](Destination::Page page) {
            window().pages().activatePage({page});
            return m_fixture->table().viewport()->findChild<QLabel *>()->text();
        };
        QStringList texts;
        for (const auto page : {AllEntries, NotSynced})
            texts << textFor(page);
        searchEdit()->setText(QStringLiteral("zzz"));
        WAIT_COMPARE(m_fixture->model.filter().search, QStringLiteral("zzz"));
        texts << textFor(NotSynced);
        QVERIFY(!texts.contains(QString()));
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void requestsDetailsForSingleSelection()
    {
        QSignalSpy detailsSpy(&window().browser(), &EntryBrowser::detailsRequested);
        const auto lastRequestedId = [&detailsSpy] {
            return detailsSpy.last().first().value<std::optional<RecordId>>();
        };
        m_fixture->select(3);
        QCOMPARE(detailsSpy.size(), 1);
        QVERIFY(lastRequestedId() == entry(3).id);
        QTest::keyClick(&m_fixture->table(), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(!lastRequestedId());
        m_fixture->select(4);
        QVERIFY(lastRequestedId() == entry(4).id);
        const auto before = detailsSpy.size();
        m_fixture->putEntry(entrySource(), entry(4));
        QCOMPARE(detailsSpy.size(), before); // The application sends updates without a new request.
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        WAIT_VERIFY(!lastRequestedId());
    }

    void enablesActionsForRejectedEntry()
    {
        QSignalSpy retrySpy(&m_fixture->entryActions, &EntryActions::retryRequested);
        QSignalSpy sendAsNewSpy(&m_fixture->entryActions, &EntryActions::sendAsNewRequested);
        QSignalSpy discardSpy(&m_fixture->entryActions, &EntryActions::discardRequested);
        m_fixture->select(5);
        for (const char *name : {"retryAction", "sendAsNewAction", "discardAction"})
            QVERIFY(!m_fixture->action(name).isEnabled());
        m_fixture->select(1);
        QTest::keyClick(&window(), Qt::Key_R, Qt::ControlModifier);
        QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClick(&window(), Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(retrySpy.size(), 1);
        QVERIFY(retrySpy.value(0).value(0).value<RecordId>() == entry(1).id);
        QVERIFY(sendAsNewSpy.value(0).value(0).value<RecordId>() == entry(1).id);
        QCOMPARE(discardSpy.size(), 0); // The confirmation is still open.
        const QString removalWarning = m_fixture->messageBox()->text();
        QVERIFY(removalWarning.contains(u"Steps"));
        m_fixture->clickMessageBoxButton(QDialogButtonBox::AcceptRole);
        QVERIFY(discardSpy.value(0).value(0).value<RecordId>() == entry(1).id);

        // An entry that exists on the server is reverted instead of removed.
        Entry edited = entry(1);
        edited.server = ServerState{1, edited.fields, false};
        m_fixture->putEntry(entrySource(), edited);
        m_fixture->action("discardAction").trigger();
        QVERIFY(m_fixture->messageBox()->text() != removalWarning);
    }

    void quarantinedChangeCanOnlyBeDiscarded()
    {
        m_fixture->select(1);
        QVERIFY(m_fixture->action("retryAction").isEnabled());
        Entry unreadable = entry(1);
        unreadable.sync = {SyncState::NeedsAttention, {}, {}};
        m_fixture->putEntry(entrySource(), unreadable);
        QVERIFY(!m_fixture->action("retryAction").isEnabled());
        QVERIFY(m_fixture->action("discardAction").isEnabled());
    }

    void detailsPanelButtonsTriggerActions()
    {
        QSignalSpy retrySpy(&m_fixture->entryActions, &EntryActions::retryRequested);
        QSignalSpy sendAsNewSpy(&m_fixture->entryActions, &EntryActions::sendAsNewRequested);
        QSignalSpy discardSpy(&m_fixture->entryActions, &EntryActions::discardRequested);
        m_fixture->select(1);
        QTest::keyClick(&window(), Qt::Key_F4);
        auto *panel = window().findChild<SyncDetailsPanel *>();
        childNamed<QPushButton>(*panel, "retryButton")->click();
        childNamed<QPushButton>(*panel, "sendAsNewButton")->click();
        QCOMPARE(retrySpy.size(), 1);
        QCOMPARE(sendAsNewSpy.size(), 1);
        childNamed<QPushButton>(*panel, "discardButton")->click();
        QCOMPARE(discardSpy.size(), 0);
        m_fixture->clickMessageBoxButton(QDialogButtonBox::RejectRole);
        QCOMPARE(discardSpy.size(), 0);
        const QSignalSpy editSpy(&m_fixture->entryActions, &EntryActions::editorRequested);
        childNamed<QPushButton>(*panel, "editButton")->click();
        QCOMPARE(editSpy.size(), 1);
    }

    void copiesDetailsWithoutContents()
    {
        m_fixture->select(1);
        QTest::keyClick(&window(), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        const QString copied = QGuiApplication::clipboard()->text();
        QVERIFY(copied.contains(entry(1).id.toString()));
        QVERIFY(!copied.contains(QStringLiteral("note 1")));
    }

    void opensDetailsPanelOnDemand()
    {
        m_fixture->select(1);
        QVERIFY(!window().findChild<SyncDetailsPanel *>()->isVisible());
        QTest::keyClick(&window(), Qt::Key_F4);
        window().resize(640, 480);
        QCoreApplication::processEvents();
        QVERIFY(window().findChild<SyncDetailsPanel *>()->isVisible());
        const auto *splitter = childNamed<QSplitter>(window(), "detailsSplitter");
        QVERIFY(splitter->sizes().at(0) >= 300);
        QVERIFY(splitter->sizes().at(1) >= 180);
        childNamed<QAbstractButton>(window(), "closeDetailsButton")->click();
        QVERIFY(!window().findChild<SyncDetailsPanel *>()->isVisible());
    }

    void badgeClickOpensDetailsPanel()
    {
        createWindow({700, 500});
        QVERIFY(!window().findChild<SyncDetailsPanel *>()->isVisible());
        const auto badge = m_fixture->table().model()->index(1, EntryTableModel::Badge);
        QTest::mouseClick(m_fixture->table().viewport(), Qt::LeftButton, {},
                          m_fixture->table().visualRect(badge).center());
        QVERIFY(window().findChild<SyncDetailsPanel *>()->isVisible());
        QVERIFY(m_fixture->detailsEntryId == entry(1).id);
    }

    void keepsSplitterSizesWhenToggled()
    {
        QTest::keyClick(&window(), Qt::Key_F4);
        auto *splitter = childNamed<QSplitter>(window(), "detailsSplitter");
        QCoreApplication::processEvents();
        splitter->setSizes({380, 350});
        const QList<int> sizes = splitter->sizes();
        QTest::keyClick(&window(), Qt::Key_F4);
        WAIT_VERIFY(splitter->sizes() != sizes);
        QTest::keyClick(&window(), Qt::Key_F4);
        WAIT_COMPARE(splitter->sizes(), sizes);
    }

    void filtersByFailureCause()
    {
        Entry other = entry(5);
        other.sync = {SyncState::NeedsAttention, QStringLiteral("FORBIDDEN"), {}};
        m_fixture->putEntry(entrySource(), other);
        ViewState viewState = WindowFixture::signedInState();
        viewState.entryCounts = {4, 2, 1};
        viewState.failureGroups = {{QStringLiteral("FORBIDDEN"), 1},
                                   {QStringLiteral("VALIDATION_FAILED"), 1}};
        window().state().setStatus(viewState);
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(loadedRowCount(), 4);
        auto *summary = window().findChild<FailureSummary *>();
        summary->selectCause(QStringLiteral("FORBIDDEN"));
        QCOMPARE(loadedRowCount(), 1);
        summary->selectCause({});
        QCOMPARE(loadedRowCount(), 4);
        summary->selectCause(QStringLiteral("FORBIDDEN"));
        QTest::keyClick(&window(), Qt::Key_1, Qt::ControlModifier); // The cause applies only to Not Synced.
        QCOMPARE(loadedRowCount(), 20);
    }

    void badgeHidesCountdownWhileWorkingOffline()
    {
        Entry pending = entry(0);
        pending.sync = {SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"),
                        m_fixture->clock.now() + 40s};
        m_fixture->putEntry(entrySource(), pending);
        const QModelIndex badge = m_fixture->table().model()->index(0, EntryTableModel::Badge);
        const QString countdown = countdownText(*pending.sync.nextAttemptAt, m_fixture->clock.now());
        QVERIFY(countdown.contains(QStringLiteral("40")));
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(countdown));
        ViewState viewState = WindowFixture::signedInState();
        viewState.service.connection = ServiceStatus::Connection::WorkingOffline;
        window().state().setStatus(viewState);
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(syncBlockerFor(viewState).reason));
        QVERIFY(!badge.data(Qt::ToolTipRole).toString().contains(countdown));
        window().state().setStatus(WindowFixture::signedInState());
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(countdown));
    }

private:
    void createWindow(QSize size, int count = 20)
    {
        auto source = std::make_unique<ListEntrySource>();
        for (int number = 0; number < count; ++number)
            source->put(entry(number));
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::move(source), size);
        m_fixture->setTrackers({QStringLiteral("Weight (kg)"), QStringLiteral("Steps")});
    }

    /// Entries 0, 1 and 2 are pending, rejected and in conflict. All other entries are synced.
    static Entry entry(int number)
    {
        Entry result = SyntheticEntrySource::entry(number);
        result.fields.trackerId = testtrackers::idOf(number % 2 == 0 ? "Weight (kg)" : "Steps");
        result.sync.state = SyncState::Synced;
        if (number == 0)
            result.sync.state = SyncState::Pending;
        else if (number == 1)
            result.sync = {SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
        else if (number == 2)
            result.sync = {SyncState::Conflict, QStringLiteral("VERSION_CONFLICT"), {}};
        return result;
    }

    MainWindow &window() const { return m_fixture->window; }
    ListEntrySource &entrySource() const { return static_cast<ListEntrySource &>(*m_fixture->source); }
    int loadedRowCount() const
    {
        m_fixture->waitUntilLoaded();
        return rowCount();
    }
    int rowCount() const { return m_fixture->table().model()->rowCount(); }
    QLineEdit *searchEdit() const { return childNamed<QLineEdit>(window(), "searchEdit"); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestEntryBrowser)

} // namespace daybook::tst_entrybrowser

#include "tst_entrybrowser.moc"
