#include "models/tracker/trackerrecord.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/today/todaypage.h"
#include "ui/today/trackercard.h"

#include <QComboBox>
#include <QListWidget>
#include <QScrollBar>
#include <QSignalSpy>

namespace daybook::tst_pagearea {

using namespace std::chrono_literals;
using Page = Destination::Page;

/// Tests the navigation between the pages of the main window. Today is January 13, 2026.
class TestPageArea : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init()
    {
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<SyntheticEntrySource>(5));
        m_fixture->setTrackers({m_name});
    }
    void cleanup() { m_fixture.reset(); }

    void trackerOpensOnLatestEntryAndFollowsNewEntry()
    {
        QSignalSpy statisticsSpy(&window().pages().entryPage(), &EntryPage::statisticsRequested);
        m_fixture->setTrackers({m_name}, m_fixture->clock.now() - 24h * 60);
        window().pages().activatePage(Destination::forTracker(m_id));
        const Period latest = Period::lastDays(30, {2025, 11, 14});
        QCOMPARE(m_fixture->model.filter(),
                 (EntryFilter{.trackerId = m_id, .from = latest.range.from, .to = latest.range.to}));
        QCOMPARE(statisticsSpy.size(), 1);
        QCOMPARE(statisticsSpy.last().first().value<std::optional<StatisticsRequest>>(),
                 (StatisticsRequest{m_id, latest}));
        QTest::keyClick(&m_fixture->valueEdit(), Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(m_fixture->model.filter().from, QDate(2025, 11, 15));

        QVERIFY(window().pages().entryPage().showPeriodOf({SyntheticEntrySource::entry(0).fields}));
        QVERIFY(window().pages().entryPage().finishAdding(SyntheticEntrySource::idAt(0)));
        QCOMPARE(m_fixture->model.filter().from, QDate(2025, 12, 15));
    }

    void carWithoutFuelOffersNoChartForCheckMarks()
    {
        Tracker car = testtrackers::predefined(QStringLiteral("car"), QLocale::c());
        car.id = m_id;
        car.field(QStringLiteral("fuel"))->isHidden = true;
        car.calculatedFields.clear();
        window().state().setTrackers(testtrackers::listOf({car}));
        window().pages().activatePage(Destination::forTracker(m_id));
        const auto *box = window().findChild<QComboBox *>(QStringLiteral("fieldComboBox"));
        QStringList keys;
        for (int i = 0; i < box->count(); ++i)
            keys += box->itemData(i).toString();
        QCOMPARE(keys.join(u' '), QStringLiteral("odometer cost"));
    }

    void lastCardOfTodayScrollsAboveMessage()
    {
        constexpr int cardCount = 12;
        QStringList names;
        for (int i = 0; i < cardCount; ++i)
            names += QString::number(i);
        m_fixture->setTrackers(names);
        window().pages().activatePage({Page::Today});
        const TodayPage *page = window().pages().todayPage();
        WAIT_COMPARE(visibleChildren<TrackerCard>(*page).size(), cardCount);
        const auto isLastRowCovered = [&] {
            QCoreApplication::processEvents();
            page->verticalScrollBar()->setValue(page->verticalScrollBar()->maximum());
            const int messageTop = m_fixture->message().mapToGlobal(QPoint()).y();
            return std::ranges::any_of(
                visibleChildren<TrackerCard>(*page), [messageTop](const TrackerCard *card) {
                    return card->mapToGlobal(QPoint(0, card->height())).y() > messageTop;
                });
        };
        m_fixture->message().showSuccess(m_name);
        WAIT_VERIFY(!isLastRowCovered());
        m_fixture->message().clear();
        WAIT_VERIFY(isLastRowCovered()); // The additional space is gone.
    }

    void periodIsRollingExceptForBudgets_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<bool>("hasMaximum");
        QTest::addColumn<DateRange>("days");
        const auto row = [](const char *id, bool hasMaximum, DateRange days) {
            QTest::addRow("%s%s", id, hasMaximum ? " with maximum" : "")
                << QString::fromLatin1(id) << hasMaximum << days;
        };
        row("blood-pressure", true, m_last30Days);
        row("habit", false, m_last30Days);
        row("medication", true, m_last30Days);
        row("money", false, m_last30Days);
        row("money", true, {{2026, 1, 1}, {2026, 1, 31}});
        row("electricity", false, {{2025, 1, 14}, {2026, 1, 13}});
        row("car", false, {{2025, 1, 14}, {2026, 1, 13}});
    }

    void periodIsRollingExceptForBudgets()
    {
        QFETCH(QString, templateId);
        QFETCH(bool, hasMaximum);
        const auto templates = trackerTemplates(QLocale());
        Tracker tracker = std::ranges::find(templates, templateId, &TrackerTemplate::id)->tracker;
        tracker.id = m_id;
        if (hasMaximum)
            tracker.fields[0].maximum = tracker.fields[0].displayed(testtrackers::number("200"));
        window().state().setTrackers(testtrackers::listOf({tracker}));
        QTEST(openedDays(m_id), "days");
    }

    void remembersLengthForEachTrackerAndAccount_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<DateRange>("days");
        QTest::newRow("year") << int(PeriodSelector::Year) << DateRange{{2026, 1, 1}, {2026, 12, 31}};
        QTest::newRow("90 days") << int(PeriodSelector::Last90Days)
                                 << DateRange{{2025, 10, 16}, {2026, 1, 13}};
        QTest::newRow("all time") << int(PeriodSelector::AllTime) << DateRange();
    }

    void remembersLengthForEachTrackerAndAccount()
    {
        QFETCH(int, length);
        switchAccount(1);
        window().pages().activatePage(Destination::forTracker(m_id));
        childNamed<QComboBox>(window(), "periodCombo")->setCurrentIndex(length);
        window().findChild<PeriodSelector *>()->showDays({{2020, 1, 1}, {2025, 1, 1}}); // Not a choice.
        const QVariantMap state = window().saveUiState();
        init();
        window().restoreUiState(state);
        switchAccount(1);
        QTEST(openedDays(m_id), "days");
        QCOMPARE(openedDays(m_otherId), m_last30Days);
        switchAccount(2);
        QCOMPARE(openedDays(m_id), m_last30Days);
    }

    void leavesRemovedTrackerUnlessTyping()
    {
        window().pages().activatePage(Destination::forTracker(m_id));
        QTest::keyClicks(&m_fixture->valueEdit(), QStringLiteral("72"));
        m_fixture->setTrackers({});
        QCOMPARE(window().pages().currentPage(), Destination::forTracker(m_id));
        m_fixture->valueEdit().clear();
        m_fixture->setTrackers({});
        QCOMPARE(window().pages().currentPage().page, Page::Today);
    }

    void todayDisablesEntryActions()
    {
        m_fixture->select(0);
        window().pages().activatePage({Page::Today});
        QVERIFY(!m_fixture->action("removeAction").isEnabled());
        m_fixture->action("findAction").trigger();
        QCOMPARE(window().pages().currentPage().page, Page::AllEntries);
    }

    void remembersLastPageForEachAccount()
    {
        switchAccount(1);
        window().pages().activatePage(Destination::forTracker(m_id));
        switchAccount(2);
        QCOMPARE(window().pages().currentPage().page, Page::Today);
        window().pages().activatePage({Page::NotSynced});
        const QVariantMap state = window().saveUiState();
        init();
        window().restoreUiState(state);
        switchAccount(1);
        QCOMPARE(window().pages().currentPage(), Destination::forTracker(m_id));
        switchAccount(2);
        QCOMPARE(window().pages().currentPage().page, Page::NotSynced);
    }

    void unknownStoredPageFallsBackToToday()
    {
        window().pages().activatePage({});
        window().restoreUiState({{QStringLiteral("last-page-7"), QStringLiteral("unknown")}});
        switchAccount(7);
        QCOMPARE(window().pages().currentPage().page, Page::Today);
    }

    void newEntryLeavesPagesWithoutForm()
    {
        for (const Page page : {Page::AllEntries, Page::NotSynced}) {
            window().pages().activatePage({page});
            QVERIFY(!m_fixture->valueEdit().isVisible() && m_fixture->table().hasFocus());
            m_fixture->action("newEntryAction").trigger();
            QCOMPARE(window().pages().currentPage(), Destination());
        }
    }

    void problemBannerLeadsToNotSynced()
    {
        auto *button = childNamed<QAbstractButton>(window(), "problemButton");
        QVERIFY(!button->isVisible());
        ViewState viewState = WindowFixture::signedInState();
        for (const RecordCounts &counts : {RecordCounts{2, 1, 0}, RecordCounts{2, 0, 1}}) {
            window().pages().activatePage({Page::AllEntries});
            viewState.entryCounts = counts;
            window().state().setStatus(viewState);
            QVERIFY(button->isVisible());
            button->click();
            QCOMPARE(window().pages().currentPage().page, Page::NotSynced);
            QVERIFY(!button->isVisible());
        }
    }

    void trackerBadgeOpensItsUnsyncedChange_data()
    {
        QTest::addColumn<SyncState>("state");
        QTest::newRow("pending") << SyncState::Pending;
        QTest::newRow("rejected") << SyncState::NeedsAttention;
        QTest::newRow("conflict") << SyncState::Conflict;
    }

    void trackerBadgeOpensItsUnsyncedChange()
    {
        QFETCH(SyncState, state);
        Tracker tracker = testtrackers::simple(qPrintable(m_name));
        Entry entry = SyntheticEntrySource::entry(0);
        entry.id = tracker.id;
        entry.sync = {state, QStringLiteral("FORBIDDEN"), {}};
        RecordDetails details = WindowFixture::detailsOf(entry);
        const ServerState server{2, encodeTracker(tracker)};
        tracker.name = QStringLiteral("Mass");
        details.record = {trackerCollection(), entry.id, encodeTracker(tracker), false, server, entry.sync};
        connect(&window().browser(), &EntryBrowser::detailsRequested, &window(),
                [this, details](const std::optional<RecordId> &id) {
                    if (id == details.record.id)
                        window().browser().setDetails(details);
                });
        window().pages().activatePage(Destination::forTracker(m_id));
        auto *badge = childNamed<QAbstractButton>(window(), "trackerBadgeButton");
        QVERIFY(!badge->isVisible());
        window().state().setUnsyncedRecords({details.record});
        QVERIFY(badge->isVisible());

        const QSignalSpy conflictSpy(&m_fixture->entryActions, &EntryActions::conflictDialogRequested);
        badge->click();
        QCOMPARE(window().pages().currentPage().page, Page::NotSynced);
        const auto *list = childNamed<QListWidget>(window(), "unsyncedRecordList");
        QVERIFY(list->isVisible() && list->item(0)->text().contains(tracker.name));
        QVERIFY(!m_fixture->action("removeAction").isEnabled());
        if (state == SyncState::Conflict) {
            QCOMPARE(conflictSpy.size(), 1);
            return;
        }
        QVERIFY(window().findChild<SyncDetailsPanel *>()->isVisible());
        QSignalSpy retrySpy(&m_fixture->entryActions, &EntryActions::retryRequested);
        m_fixture->action("retryAction").trigger();
        QCOMPARE(retrySpy.value(0).value(0).value<RecordId>(), entry.id);
        window().state().setUnsyncedRecords({});
        QVERIFY(!list->isVisible() && !m_fixture->detailsEntryId);
    }

private:
    void switchAccount(qint64 id)
    {
        ViewState viewState = WindowFixture::signedInState();
        viewState.account.id = AccountId(id);
        window().setEntryModel(&m_fixture->model);
        m_fixture->setTrackers({m_name, QStringLiteral("Other")});
        window().state().setStatus(viewState);
    }

    DateRange openedDays(const RecordId &id) const
    {
        window().pages().activatePage(Destination::forTracker(id));
        return window().pages().entryPage().period().range;
    }

    MainWindow &window() const { return m_fixture->window; }

    const QString m_name = QStringLiteral("Weight (kg)");
    const RecordId m_id = SyntheticEntrySource::entry(0).fields.trackerId;
    const RecordId m_otherId = testtrackers::idOf("Other");
    const DateRange m_last30Days{{2025, 12, 15}, {2026, 1, 13}};
    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestPageArea)

} // namespace daybook::tst_pagearea

#include "tst_pagearea.moc"
