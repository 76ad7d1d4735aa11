#include "models/tracker/trackerrecord.h"
#include "ui/today/todaypage.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/entrylookup.h"
#include "ui/sidebar/sidebar.h"
#include "ui/today/figuretiles.h"
#include "ui/today/trackercard.h"

#include <QAbstractButton>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>

namespace daybook::tst_today {

using namespace Qt::StringLiterals;
using namespace testtrackers;
using Page = Destination::Page;

namespace {

/// Returns the names `T00000`, `T00001` and so on. The last one is the most recently used.
QMap<QString, Instant> numberedNames(int count)
{
    QMap<QString, Instant> lastUses;
    for (int i = 0; i < count; ++i)
        lastUses.insert(u"T%1"_s.arg(i, 5, 10, QChar(u'0')), fromEpochMilliseconds(i));
    return lastUses;
}

Record recordOf(const Tracker &tracker, SyncState state = SyncState::Synced)
{
    return {.collection = trackerCollection(),
            .id = tracker.id,
            .fields = encodeTracker(tracker),
            .sync = {state, {}, {}}};
}

/// Returns \p records with a tracker for each name in \p lastUses.
TrackerList usedTrackers(const QMap<QString, Instant> &lastUses, QList<Record> records = {})
{
    QList<EntryFields> entries;
    for (const auto &[name, time] : lastUses.asKeyValueRange()) {
        records += recordOf(simple(qPrintable(name)));
        entries.append({records.last().id, OffsetDateTime{time, {}}});
    }
    return TrackerList(records, entries);
}

ViewState signedInState(const RecordCounts &counts = {})
{
    ViewState state;
    state.account.serverOrigin = u"https://example.org"_s;
    state.entryCounts = counts;
    return state;
}

/// Returns the names of the cards in reading order.
QStringList cardNames(const TodayPage &page)
{
    QCoreApplication::processEvents();
    QMap<std::pair<int, int>, QString> keys;
    for (const TrackerCard *card : visibleChildren<TrackerCard>(page))
        keys.insert({card->y(), card->x()}, card->tracker().name);
    return keys.values();
}

class FixedLookup final : public EntryLookup
{
public:
    QStringList labels(const RecordId &) const override { return {}; }
    AdjacentEntries adjacentEntries(const Tracker &, const EntryTime &, const RecordId &) const override
    {
        return {entries, {}};
    }

    QList<Entry> entries;
};

} // namespace

/// Tests Sidebar, TodayPage and FigureTiles without a main window.
class TestToday : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void sidebarListsNotSyncedWithAccountAndMarksProblems()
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

        QStringList texts;
        for (const RecordCounts &counts :
             {RecordCounts{3, 0, 0}, RecordCounts{3, 1, 2}, RecordCounts{3, 0, 2}}) {
            accountState.setStatus(signedInState(counts));
            QCOMPARE(pages(), {Page::NotSynced});
            texts += sidebar.model()->index(2, 0).data(Qt::AccessibleTextRole).toString();
        }
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void sidebarWorksWithKeyboard()
    {
        Tracker archived = simple("Old");
        archived.state = TrackerState::Archived;
        AccountState accountState;
        Sidebar sidebar(m_clock, accountState);
        sidebar.addAction(u"Rename"_s);
        accountState.setTrackers(usedTrackers(numberedNames(1), {recordOf(archived, SyncState::Pending)}));
        sidebar.show();
        const QSignalSpy created(&sidebar, &Sidebar::newTrackerRequested);
        const QSignalSpy activated(&sidebar, &Sidebar::destinationActivated);
        const auto press = [&sidebar](const QList<Qt::Key> &keys) {
            for (const Qt::Key key : keys)
                QTest::keyClick(&sidebar, key);
        };

        press({Qt::Key_Down, Qt::Key_Down, Qt::Key_Return});
        QCOMPARE(sidebar.destination(), Destination::forTracker(idOf("T00000")));
        QCOMPARE(activated.size(), 1);
        QVERIFY(sidebar.currentIndex().data(Qt::DecorationRole).isNull());
        press({Qt::Key_Down, Qt::Key_Return});
        QCOMPARE(created.size(), 1);
        press({Qt::Key_Down, Qt::Key_Down});
        QCOMPARE(sidebar.destination().trackerId, idOf("T00000")); // The archived tracker is collapsed.
        press({Qt::Key_Right, Qt::Key_Down});
        QCOMPARE(sidebar.destination().trackerId, idOf("Old"));
        QVERIFY(!sidebar.currentIndex().data(Qt::DecorationRole).isNull());

        QContextMenuEvent menuKey(QContextMenuEvent::Keyboard, {}, {});
        QCoreApplication::sendEvent(&sidebar, &menuKey);
        QCOMPARE(sidebar.findChild<QMenu *>()->actions(), sidebar.actions());
    }

    void sidebarUpdateKeepsSelectionAndScrollPosition()
    {
        QMap<QString, Instant> lastUses = numberedNames(testSize(2'000, 20'000));
        AccountState accountState;
        Sidebar sidebar(m_clock, accountState);
        accountState.setTrackers(usedTrackers(lastUses));
        sidebar.show();
        sidebar.setDestination(Destination::forTracker(idOf("T01500")));
        QVERIFY(sidebar.viewport()->rect().intersects(sidebar.visualRect(sidebar.currentIndex())));
        sidebar.verticalScrollBar()->setValue(5'000);
        const QSignalSpy changed(&sidebar, &Sidebar::destinationChanged);

        lastUses.insert(u"A"_s, {});
        accountState.setTrackers(usedTrackers(lastUses));
        accountState.setStatus(signedInState({1, 1, 0}));
        QCoreApplication::processEvents();

        QCOMPARE(sidebar.selectionModel()->selectedIndexes().value(0).data().toString(), u"T01500"_s);
        QCOMPARE(sidebar.verticalScrollBar()->value(), 5'000);
        QCOMPARE(changed.size(), 0);
    }

    void cardKeepsUnitOfTypedText()
    {
        Tracker tracker = newTracker({.name = u"Run"_s, .fields = {{.key = u"run"_s, .unit = u"km"_s}}});
        TrackerCard card(m_clock);
        card.setTracker(tracker, {});
        std::optional<Quantity> stored;
        connect(&card, &TrackerCard::addRequested, this,
                [&stored](const EntryFields &fields) { stored = fields.value(u"run"_s); });
        auto *input = childNamed<QLineEdit>(card, "cardInput");
        QTest::keyClicks(input, u"6"_s);
        tracker.fields.first().unit = u"mi"_s;
        card.setTracker(tracker, {});
        QTest::keyClick(input, Qt::Key_Return);
        QCOMPARE(stored, quantity("6", "km"));
    }

    void cardTakesLongestJournalEntry()
    {
        TrackerCard card(m_clock);
        card.setTracker(predefined(u"journal"_s, QLocale(QLocale::German)), {});
        QString stored;
        connect(&card, &TrackerCard::addRequested, this,
                [&stored](const EntryFields &fields) { stored = fields.note; });
        auto *input = childNamed<QLineEdit>(card, "cardInput");
        const QString longest = u"rain\ntoday"_s.repeated(5000);
        input->insert(longest + u'x');
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(stored.isEmpty());
        input->backspace();
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(stored == longest);
    }

    void cardRecordsPartialFillUp()
    {
        TrackerCard card(m_clock);
        card.setTracker(predefined(u"car"_s, QLocale(QLocale::German)), {});
        EntryValues stored;
        connect(&card, &TrackerCard::addRequested, this,
                [&stored](const EntryFields &fields) { stored = fields.values; });
        childNamed<QWidget>(card, "cardChoices")->findChild<QAbstractButton *>()->click();
        QTest::keyClicks(childNamed<QLineEdit>(card, "cardInput"), u"12000 5\r"_s);
        QCOMPARE(stored, (EntryValues{{u"odometer"_s, quantity("12000", "km")},
                                      {u"fuel"_s, quantity("5", "L")},
                                      {u"partial"_s, quantity("1")}}));
    }

    void reloadKeepsCardsAndInput()
    {
        QMap<QString, Instant> lastUses = numberedNames(TodayPage::maxCards + 1);
        AccountState accountState;
        TodayPage page(m_clock, accountState);
        accountState.setTrackers(usedTrackers(lastUses));
        page.show();
        const QStringList keys = lastUses.keys().mid(1);
        WAIT_COMPARE(cardNames(page), keys);
        auto *input = childNamed<QLineEdit>(page, "cardInput");
        QTest::keyClicks(input, u"12"_s);

        lastUses.insert(u"A"_s, m_clock.now());
        accountState.setTrackers(usedTrackers(lastUses));
        accountState.setSummaries({{idOf("A"), {}}});
        QCOMPARE(cardNames(page), keys);

        page.hide();
        page.show();
        QCOMPARE(cardNames(page).first(), u"A"_s);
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
        Tracker tracker = simple("Pressure");
        tracker.addField({{}, u"Diastolic"_s});
        tracker.addField({{}, u"Pulse"_s});
        tracker.defaultValue = quantity("110");
        Entry previous{};
        previous.fields = entryOf(tracker, QDate(2026, 1, 1), {"110"});
        FixedLookup lookup;
        lookup.entries.fill(previous, 5);
        AccountState accountState;
        TodayPage page(m_clock, accountState);
        page.setLookup(&lookup);
        accountState.setTrackers(listOf({tracker}));
        page.show();
        QStringList outcome;
        connect(&page, &TodayPage::addEntryRequested, this, [&](const CheckedEntry &entry) {
            QCOMPARE(entry.fields().trackerId, tracker.id);
            QCOMPARE(entry.fields().recordedAt.time().value().instant, m_clock.now());
            outcome = {u"add"_s};
            for (const TrackerField &field : tracker.visibleFields()) {
                if (const auto value = entry.fields().value(field.key))
                    outcome += value->toString();
            }
            page.entryAdded();
        });
        connect(&page, &TodayPage::entryFormRequested, this, [&](const RecordId &, const QString &values) {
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
        TodayPage page(m_clock, accountState);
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

    void tilesWrapInsteadOfCuttingValues()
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
        QCOMPARE(rowCountAt(46), 1);
        QCOMPARE(rowCountAt(28), 2);
    }

private:
    FakeClock m_clock;
};

DAYBOOK_TEST(TestToday)

} // namespace daybook::tst_today

#include "tst_today.moc"
