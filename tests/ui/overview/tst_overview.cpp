#include "ui/overview/overviewpage.h"

#include "sync/widgets/support/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/entrylookup.h"
#include "ui/overview/figuretiles.h"
#include "ui/overview/trackercard.h"
#include "ui/sidebar/sidebar.h"

#include <QAbstractButton>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>

namespace daybook::tst_overview {

using namespace Qt::StringLiterals;
using Page = Destination::Page;

namespace {

/// Returns the categories `T00000`, `T00001` and so on. The last one is the most recently used.
QMap<QString, Instant> numberedCategories(int count)
{
    QMap<QString, Instant> trackerKeys;
    for (int i = 0; i < count; ++i)
        trackerKeys.insert(u"T%1"_s.arg(i, 5, 10, QChar(u'0')), fromEpochMilliseconds(i));
    return trackerKeys;
}

Record recordOf(const Tracker &tracker, SyncState state = SyncState::Synced)
{
    return {.collection = trackerCollection(),
            .id = tracker.id(),
            .fields = tracker.toFields(),
            .sync = {state, {}, {}}};
}

ViewState signedInState(const RecordCounts &counts = {})
{
    ViewState state;
    state.account.serverOrigin = u"https://example.org"_s;
    state.entryCounts = counts;
    return state;
}

/// Returns the keys of the cards in reading order.
QStringList cardKeys(const OverviewPage &page)
{
    QCoreApplication::processEvents();
    QMap<std::pair<int, int>, QString> keys;
    for (const TrackerCard *card : visibleChildren<TrackerCard>(page))
        keys.insert({card->y(), card->x()}, card->tracker().key);
    return keys.values();
}

class FixedLookup final : public EntryLookup
{
public:
    QStringList labels(const QString &) const override { return {}; }
    AdjacentEntries adjacentEntries(const Tracker &, const OffsetDateTime &, const RecordId &) const override
    {
        return {entries, {}};
    }

    QList<Entry> entries;
};

} // namespace

/// Tests Sidebar, OverviewPage and FigureTiles without a main window.
class TestOverview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void sidebarListsSyncPagesOnlyWhenNeeded()
    {
        AccountState accountState;
        Sidebar sidebar(m_clock, accountState);
        const auto pages = [&sidebar] {
            sidebar.setDestination({});
            QList<Page> visited;
            do {
                visited += sidebar.destination().page;
                QTest::keyClick(&sidebar, Qt::Key_Down);
            } while (sidebar.destination().page != visited.last());
            return visited.mid(2);
        };
        QCOMPARE(pages(), {});
        accountState.setStatus(signedInState());
        QCOMPARE(pages(), {Page::NotSynced});
        accountState.setStatus(signedInState({3, 1, 2}));
        QCOMPARE(pages(), (QList{Page::NotSynced, Page::Errors, Page::Conflicts}));

        accountState.setStatus(signedInState());
        QCOMPARE(sidebar.selectionModel()->selectedIndexes().size(), 1); // The open page keeps its row.
        QCOMPARE(pages(), {Page::NotSynced});
    }

    void sidebarWorksWithKeyboard()
    {
        Tracker archived = Tracker::forKey(u"Old"_s);
        archived.isArchived = true;
        AccountState accountState;
        Sidebar sidebar(m_clock, accountState);
        sidebar.addAction(u"Rename"_s);
        accountState.setTrackers({{recordOf(archived, SyncState::Pending)}, numberedCategories(1)});
        sidebar.show();
        const QSignalSpy created(&sidebar, &Sidebar::newTrackerRequested);
        const QSignalSpy activated(&sidebar, &Sidebar::destinationActivated);
        const auto press = [&sidebar](const QList<Qt::Key> &keys) {
            for (const Qt::Key key : keys)
                QTest::keyClick(&sidebar, key);
        };

        press({Qt::Key_Down, Qt::Key_Down, Qt::Key_Return});
        QCOMPARE(sidebar.destination(), Destination::forTracker(u"T00000"_s));
        QCOMPARE(activated.size(), 1);
        QVERIFY(sidebar.currentIndex().data(Qt::DecorationRole).isNull());
        press({Qt::Key_Down, Qt::Key_Return});
        QCOMPARE(created.size(), 1);
        press({Qt::Key_Down, Qt::Key_Down});
        QCOMPARE(sidebar.destination().trackerKey, u"T00000"_s); // The archived tracker is collapsed.
        press({Qt::Key_Right, Qt::Key_Down});
        QCOMPARE(sidebar.destination().trackerKey, u"Old"_s);
        QVERIFY(!sidebar.currentIndex().data(Qt::DecorationRole).isNull());

        QContextMenuEvent menuKey(QContextMenuEvent::Keyboard, {}, {});
        QCoreApplication::sendEvent(&sidebar, &menuKey);
        QCOMPARE(sidebar.findChild<QMenu *>()->actions(), sidebar.actions());
    }

    void sidebarUpdateKeepsSelectionAndScrollPosition()
    {
        QMap<QString, Instant> trackerKeys = numberedCategories(testSize(2'000, 20'000));
        AccountState accountState;
        Sidebar sidebar(m_clock, accountState);
        accountState.setTrackers({{}, trackerKeys});
        sidebar.show();
        sidebar.setDestination(Destination::forTracker(u"T01500"_s));
        QVERIFY(sidebar.viewport()->rect().intersects(sidebar.visualRect(sidebar.currentIndex())));
        sidebar.verticalScrollBar()->setValue(5'000);
        const QSignalSpy changed(&sidebar, &Sidebar::destinationChanged);

        trackerKeys.insert(u"A"_s, {});
        accountState.setTrackers({{}, trackerKeys});
        accountState.setStatus(signedInState({1, 1, 0}));
        QCoreApplication::processEvents();

        QCOMPARE(sidebar.selectionModel()->selectedIndexes().value(0).data().toString(), u"T01500"_s);
        QCOMPARE(sidebar.verticalScrollBar()->value(), 5'000);
        QCOMPARE(changed.size(), 0);
    }

    void cardKeepsUnitOfTypedText()
    {
        Tracker tracker = newTracker(
            {.name = u"Run"_s, .fields = {{.key = u"run"_s, .unit = u"km"_s, .storedUnit = u"km"_s}}});
        TrackerCard card;
        card.setTracker(tracker, {});
        std::optional<Decimal> stored;
        connect(&card, &TrackerCard::addRequested, this,
                [&stored](const EntryFields &fields) { stored = fields.value; });
        auto *input = childNamed<QLineEdit>(card, "cardInput");
        QTest::keyClicks(input, u"6"_s);
        tracker.fields.first().unit = u"mi"_s;
        card.setTracker(tracker, {});
        QTest::keyClick(input, Qt::Key_Return);
        QCOMPARE(stored.value_or(Decimal()).toString(), u"6"_s);
    }

    void reloadKeepsCardsAndInput()
    {
        QMap<QString, Instant> trackerKeys = numberedCategories(OverviewPage::maxCards + 1);
        AccountState accountState;
        OverviewPage page(m_clock, accountState);
        accountState.setTrackers({{}, trackerKeys});
        page.show();
        const QStringList keys = cardKeys(page);
        QCOMPARE(keys, trackerKeys.keys().mid(1));
        auto *input = childNamed<QLineEdit>(page, "cardInput");
        QTest::keyClicks(input, u"12"_s);

        trackerKeys.insert(u"A"_s, m_clock.now());
        accountState.setTrackers({{}, trackerKeys});
        accountState.setSummaries({{u"A"_s, {}}});
        QCOMPARE(cardKeys(page), keys);

        page.hide();
        page.show();
        QCOMPARE(cardKeys(page).first(), u"A"_s);
        QCOMPARE(input->text(), u"12"_s);
        QVERIFY(page.hasUnsavedChanges());
        accountState.reset();
        page.reset();
        QVERIFY(!page.hasUnsavedChanges());
    }

    void quickAddValidatesInput_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QTest::newRow("several values") << "120/80 64"
                                        << "add 120 80 64";
        QTest::newRow("default value") << ""
                                       << "add 110";
        QTest::newRow("implausible") << "1200/80"
                                     << "form 1200/80";
        QTest::newRow("not a number") << "120/x"
                                      << "error 120/x";
        QTest::newRow("too many values") << "1 2 3 4"
                                         << "error 1 2 3 4";
    }

    void quickAddValidatesInput()
    {
        QFETCH(QString, text);
        Tracker tracker = Tracker::forKey(u"Pressure"_s);
        tracker.addField({{}, u"Diastolic"_s});
        tracker.addField({{}, u"Pulse"_s});
        tracker.defaultValue = *Decimal::fromThousandths(110'000);
        Entry previous{};
        previous.fields.value = tracker.defaultValue->number;
        FixedLookup lookup;
        lookup.entries.fill(previous, 5);
        AccountState accountState;
        OverviewPage page(m_clock, accountState);
        page.setLookup(&lookup);
        accountState.setTrackers({{recordOf(tracker)}, {}});
        page.show();
        QStringList outcome;
        connect(&page, &OverviewPage::addEntryRequested, this, [&](const EntryFields &fields) {
            QCOMPARE(fields.trackerKey, tracker.key);
            QCOMPARE(fields.recordedAt.instant, m_clock.now());
            outcome = {u"add"_s, fields.value->toString()};
            for (const Decimal value : fields.values)
                outcome += value.toString();
            page.entryAdded();
        });
        connect(&page, &OverviewPage::entryFormRequested, this, [&](const QString &, const QString &values) {
            outcome = {u"form"_s, values};
        });

        auto *input = childNamed<QLineEdit>(page, "cardInput");
        QTest::keyClicks(input, text);
        QTest::keyClick(input, Qt::Key_Return);

        if (!visibleChildren<InlineMessage>(page).isEmpty())
            outcome += u"error"_s;
        QTEST((outcome << input->text()).join(u' ').trimmed(), "expected");
    }

    void templatesWaitForFirstDownload()
    {
        AccountState accountState;
        OverviewPage page(m_clock, accountState);
        const auto offers = [&page](const char *name) {
            return !visibleChildren<QAbstractButton>(page, name).isEmpty();
        };
        QVERIFY(offers("weightTemplate") && offers("welcomeImportButton") && offers("welcomeSignInButton"));

        ViewState state = signedInState();
        state.hasPulled = false;
        accountState.setStatus(state);
        QVERIFY(!offers("weightTemplate"));
        QVERIFY(!visibleText(page, "welcomeText").isEmpty());

        accountState.setStatus(signedInState());
        QVERIFY(offers("weightTemplate") && !offers("welcomeSignInButton"));
    }

    void tilesShrinkBeforeTheyWrap()
    {
        FigureTiles tiles;
        tiles.setFigures(QList<Figure>(5, {u"total"_s, u"Total"_s, u"1,204.50"_s}));
        tiles.show();
        const auto rowCountAt = [&tiles](int lineHeights) {
            tiles.resize(lineHeights * tiles.fontMetrics().height(), 300);
            QCoreApplication::processEvents();
            QSet<int> tops;
            for (const QLabel *value : visibleChildren<QLabel>(tiles, "figureValue"))
                tops.insert(value->width() >= value->sizeHint().width() ? value->parentWidget()->y() : -1);
            return tops.contains(-1) ? 0 : tops.size();
        };
        QCOMPARE(rowCountAt(60), 1);
        QCOMPARE(rowCountAt(38), 1);
        QCOMPARE(rowCountAt(24), 2);
    }

private:
    FakeClock m_clock;
};

DAYBOOK_TEST(TestOverview)

} // namespace daybook::tst_overview

#include "tst_overview.moc"
