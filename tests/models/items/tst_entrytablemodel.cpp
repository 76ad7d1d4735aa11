#include "models/items/entrytablemodel.h"

#include "models/calendar/datetimeformat.h"
#include "tests/support/fakeclock.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/support/timezone.h"

#include <QAbstractItemModelTester>
#include <QRandomGenerator>
#include <QSemaphore>
#include <QSignalSpy>
#include <QThread>

namespace daybook::tst_entrytablemodel {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

constexpr int pageSize = EntryTableModel::pageSize;

/// A loaded EntryTableModel with its source and signal spies.
struct TableFixture
{
    explicit TableFixture(int entries) : source(entries), model(source, clock)
    {
        model.setTrackers(listOf({SyntheticEntrySource::tracker()}));
        waitUntilLoaded();
        inserted.clear();
        updated.clear();
    }

    void waitUntilLoaded() const { WAIT_VERIFY(!model.isLoading()); }
    /// Makes the following scans wait until they are canceled or until \p gate is released.
    void blockScans()
    {
        source.onScan = [this](const Progress &progress) {
            startedScans.release();
            while (!progress.isCanceled() && gate.available() == 0)
                QThread::msleep(1);
        };
    }
    int rows() const { return model.rowCount(); }
    RecordId idAt(int row) const
    {
        return model.index(row, 0).data(EntryTableModel::EntryRole).value<Entry>().id;
    }
    QString textAt(int row, int column) const { return model.index(row, column).data().toString(); }
    void putEntry(const Entry &entry)
    {
        source.put(entry);
        model.recordsChanged({entry.id});
    }
    void removeEntry(const RecordId &id)
    {
        source.remove(id);
        model.recordsChanged({id});
    }
    bool matchesSource() const
    {
        QList<Entry> shown;
        for (int row = 0; row < rows(); ++row)
            shown += model.entry(row).value_or(Entry());
        return shown == *readEntries(source, *source.ids(model.filter().toQuery(model.order())));
    }

    QSemaphore startedScans;
    QSemaphore gate;
    FakeClock clock;
    SyntheticEntrySource source;
    EntryTableModel model;
    QAbstractItemModelTester tester{&model, QAbstractItemModelTester::FailureReportingMode::QtTest};
    QSignalSpy inserted{&model, &QAbstractItemModel::rowsInserted};
    QSignalSpy removed{&model, &QAbstractItemModel::rowsRemoved};
    QSignalSpy moved{&model, &QAbstractItemModel::rowsMoved};
    QSignalSpy updated{&model, &QAbstractItemModel::dataChanged};
    QSignalSpy reset{&model, &QAbstractItemModel::modelReset};
};

void shiftTime(Entry &entry, Milliseconds distance)
{
    entry.fields.recordedAt = OffsetDateTime{entry.fields.recordedAt.time()->instant + distance, {}};
}

Entry newEntry(int minutesAfterNewest)
{
    Entry entry = SyntheticEntrySource::entry(0);
    entry.id = RecordId(QUuid::createUuid());
    shiftTime(entry, std::chrono::minutes(minutesAfterNewest));
    return entry;
}

/// Adds or removes an entry, or changes its time or sync status.
RecordId applyRandomChange(SyntheticEntrySource &source, int entries, QRandomGenerator &random)
{
    Entry entry = SyntheticEntrySource::entry(random.bounded(entries));
    switch (random.bounded(4)) {
    case 0: source.remove(entry.id); return entry.id;
    case 1: entry.id = RecordId(QUuid::createUuid()); break;
    case 2: shiftTime(entry, -std::chrono::seconds(random.bounded(60 * entries))); break;
    default: entry.sync.state = SyncState::Synced; break;
    }
    source.put(entry);
    return entry.id;
}

QString todayText() { return dayText(QDate(2026, 1, 13), QDate(2026, 1, 13), QLocale()); }
QString yesterdayText() { return dayText(QDate(2026, 1, 12), QDate(2026, 1, 13), QLocale()); }

} // namespace

class TestEntryTableModel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        setLocalTimeZone("UTC");
        QLocale::setDefault(QLocale::c());
    }

    void loadsShortListWithoutScan()
    {
        TableFixture table(3);
        QCOMPARE(table.rows(), 3);
        QCOMPARE(table.textAt(1, EntryTableModel::Value), QStringLiteral("1"));
        QCOMPARE(table.textAt(1, EntryTableModel::TrackerName), QStringLiteral("Weight (kg)"));
        QCOMPARE(table.textAt(1, EntryTableModel::Note), QStringLiteral("note 1"));
        QCOMPARE(table.textAt(1, EntryTableModel::Day), todayText());
        QCOMPARE(table.textAt(1, EntryTableModel::Time), QStringLiteral("07:59"));
        const auto status = table.model.index(1, 0).data(EntryTableModel::SyncStatusRole).value<SyncStatus>();
        QCOMPARE(status.state, SyncState::Pending);
        QCOMPARE(table.source.scanCount, 0);
    }

    void columnsFollowTracker()
    {
        TableFixture table(3);
        Entry entry = newEntry(1);
        entry.fields = entryOf(bloodPressure(), entry.fields.recordedAt, {"138", "80", "64"});
        entry.fields.setValue(u"old"_s, quantity("98"));
        table.putEntry(entry);
        table.model.setTrackers(listOf({bloodPressure()}));
        QCOMPARE(table.textAt(0, EntryTableModel::TrackerName), u"Blood Pressure"_s);
        QCOMPARE(table.textAt(0, EntryTableModel::Value), u"138/80 mmHg, 64 bpm"_s);
        const int commonCount = table.model.columnCount();

        table.model.setFilter({.trackerId = idOf("bp")});
        QCOMPARE(table.textAt(1, EntryTableModel::Value), QString()); // A weight is no systolic pressure.
        table.model.sort(commonCount + 1);
        table.waitUntilLoaded();
        QCOMPARE(table.model.columnCount(), commonCount + 2);
        QCOMPARE(table.model.headerData(EntryTableModel::Value, Qt::Horizontal).toString(), u"Systolic"_s);
        QCOMPARE(table.textAt(0, commonCount + 1), u"64"_s);
        QCOMPARE(table.model.index(0, EntryTableModel::Value).data(EntryTableModel::TargetRole).toInt(), 1);
        QCOMPARE(table.model.index(0, commonCount).data(EntryTableModel::TargetRole).toInt(), 0);
        QCOMPARE(table.model.order().field, u"values.pulse"_s);

        table.model.setFilter({});
        QCOMPARE(table.model.columnCount(), commonCount);
        QCOMPARE(table.model.order(), EntryOrder());
        QCOMPARE(table.reset.size(), 0);
    }

    void showsDecimalsAndMeterReplacement()
    {
        TableFixture table(0);
        Tracker meter = simple("Weight (kg)", TrackerKind::Meter);
        meter.fields.first().decimals = 2;
        meter.fields.first().maximum = quantity("1"); // Applies to the consumption, not to a reading.
        table.model.setTrackers(listOf({meter}));
        Entry entry = newEntry(0);
        entry.fields.values[u"value"_s] = quantity("12.5");
        entry.fields.replacedReadings[u"value"_s] = quantity("5550");
        table.putEntry(entry);
        QCOMPARE(table.textAt(0, EntryTableModel::Value), u"5550.00 → 12.50"_s);
        QCOMPARE(table.model.index(0, EntryTableModel::Value).data(EntryTableModel::TargetRole).toInt(), 0);
    }

    void inconvertibleValueKeepsItsUnit()
    {
        TableFixture table(0);
        Tracker body = simple("Body");
        body.fields = {{u"a"_s, u"Fat"_s, u"kg"_s}, {u"b"_s, u"Fat"_s, u"kg"_s}};
        table.model.setTrackers(listOf({body}));
        Entry entry = newEntry(0);
        entry.fields = {
            body.id, QDate(2026, 1, 13), {{u"a"_s, quantity("3", "bags")}, {u"b"_s, quantity("500", "g")}}};
        table.putEntry(entry);
        QCOMPARE(table.textAt(0, EntryTableModel::Value), u"3 bags, 0.5 kg"_s);
        QCOMPARE(table.textAt(0, EntryTableModel::Time), QString());
        table.model.setFilter({.trackerId = body.id});
        QCOMPARE(table.textAt(0, EntryTableModel::Value), u"3 bags"_s);
        QCOMPARE(table.model.columns().title(EntryColumns::commonCount()), u"Fat (2)"_s);
    }

    void marksUnlikelyValueUntilItIsEdited()
    {
        TableFixture table(3);
        Entry entry = SyntheticEntrySource::entry(1);
        const UnusualValue value{UnusualValue::Reason::FarFromPreviousValues,
                                 SyntheticEntrySource::tracker().fields[0], false, quantity("1"),
                                 quantity("72")};
        table.model.setUnlikelyEntries({{entry, value}});
        const QModelIndex cell = table.model.index(1, EntryTableModel::Value);
        QVERIFY(cell.data(EntryTableModel::UnlikelyRole).toBool());
        QVERIFY(cell.data(Qt::ToolTipRole).toString().contains(value.question(QLocale())));
        QVERIFY(!cell.siblingAtRow(0).data(EntryTableModel::UnlikelyRole).toBool());
        entry.fields.isConfirmed = true;
        table.putEntry(entry);
        QVERIFY(!cell.data(EntryTableModel::UnlikelyRole).toBool());
    }

    void sortsTrackersByCurrentName()
    {
        TableFixture table(1);
        Entry entry = newEntry(1);
        entry.fields.trackerId = idOf("bp");
        table.putEntry(entry);
        table.model.sort(EntryTableModel::TrackerName);
        Tracker renamed = bloodPressure();
        renamed.name = u"Zeta"_s;
        table.model.setTrackers(listOf({renamed, SyntheticEntrySource::tracker()}));
        table.model.recordsChanged({renamed.id}); // The id of a tracker gets no row.
        table.waitUntilLoaded();
        QCOMPARE(table.rows(), 2);
        QCOMPARE(table.idAt(1), entry.id);
    }

    void showsFirstPageBeforeScan()
    {
        const SyntheticEntrySource source(5000);
        const FakeClock clock;
        const EntryTableModel model(source, clock);
        QCOMPARE(model.rowCount(), EntryTableModel::initialRowCount);
        QCOMPARE(model.entry(0), SyntheticEntrySource::entry(0));
        QCOMPARE(source.scanCount, 0);
        const QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
        WAIT_COMPARE(model.rowCount(), 5000);
        QCOMPARE(inserted.size(), 1);
        QCOMPARE(source.fetchedCount, pageSize);
    }

    void cacheStaysBoundedWhileScrolling()
    {
        constexpr int count = 4 * EntryTableModel::maxCachedRows;
        TableFixture table(count);
        for (int row = 0; row < count; ++row)
            QCOMPARE(table.idAt(row), SyntheticEntrySource::idAt(row));
        QVERIFY(table.source.fetchedCount <= count + 4 * pageSize);
        table.source.fetchedCount = 0;
        table.idAt(count - 1);
        QCOMPARE(table.source.fetchedCount, 0);
        table.idAt(count - EntryTableModel::maxCachedRows - 1);
        QCOMPARE(table.source.fetchedCount, pageSize);
    }

    void insertsNewEntryImmediately_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<Qt::SortOrder>("direction");
        QTest::addColumn<int>("expectedRow");
        QTest::newRow("newest first") << int(EntryTableModel::Time) << Qt::DescendingOrder << 700;
        QTest::newRow("oldest first") << int(EntryTableModel::Day) << Qt::AscendingOrder << 300;
        QTest::newRow("value") << int(EntryTableModel::Value) << Qt::DescendingOrder << 1000;
        QTest::newRow("note") << int(EntryTableModel::Note) << Qt::AscendingOrder << 1;
        QTest::newRow("equal trackers") << int(EntryTableModel::TrackerName) << Qt::AscendingOrder << 700;
        QTest::newRow("equal sync states") << int(EntryTableModel::Badge) << Qt::DescendingOrder << 700;
    }

    void insertsNewEntryImmediately()
    {
        QFETCH(int, column);
        QFETCH(Qt::SortOrder, direction);
        TableFixture table(1000);
        const QPersistentModelIndex selected = table.model.index(900, 0);
        table.model.sort(column, direction);
        table.waitUntilLoaded();
        const Entry added = newEntry(-700);
        table.putEntry(added);
        QTEST(table.model.rowOf(added.id), "expectedRow");
        QCOMPARE(table.inserted.size(), 1);
        QCOMPARE(table.idAt(selected.row()), SyntheticEntrySource::idAt(900));
        QVERIFY(table.matchesSource());
    }

    void syncStatusChangeOnlyUpdatesRows()
    {
        TableFixture table(1000);
        QList<RecordId> ids;
        for (const int number : {0, 5, 6, 700}) { // Row 700 is not cached.
            Entry entry = SyntheticEntrySource::entry(number);
            entry.sync.state = SyncState::Synced;
            table.source.put(entry);
            ids << entry.id;
        }
        table.model.recordsChanged(ids);
        QCOMPARE(table.updated.first().at(0).toModelIndex().row(), 0);
        QCOMPARE(table.updated.first().at(1).toModelIndex().row(), 0);
        QVERIFY(table.matchesSource());
        table.waitUntilLoaded();
        QCOMPARE(table.inserted.size() + table.removed.size() + table.moved.size(), 0);
    }

    void timeEditMovesRow_data()
    {
        QTest::addColumn<int>("minutesNewer");
        QTest::addColumn<int>("expectedRow");
        QTest::newRow("up to the top") << 100 << 0;
        QTest::newRow("up a little") << 2 << 38;
        QTest::newRow("down a little") << -20 << 59;
        QTest::newRow("unchanged") << 0 << 40;
        QTest::newRow("down into uncached rows") << -700 << 739;
        QTest::newRow("down to the end") << -20'000 << 999;
    }

    void timeEditMovesRow()
    {
        QFETCH(int, minutesNewer);
        QFETCH(int, expectedRow);
        TableFixture table(1000);
        const QPersistentModelIndex selected = table.model.index(40, 0);
        Entry entry = SyntheticEntrySource::entry(40);
        shiftTime(entry, std::chrono::minutes(minutesNewer) + (minutesNewer ? 30s : 0s));
        table.putEntry(entry);
        QCOMPARE(selected.row(), expectedRow);
        QCOMPARE(table.moved.size(), expectedRow == 40 ? 0 : 1);
        QCOMPARE(table.removed.size(), 0);
        QVERIFY(table.matchesSource());
    }

    /// An import and the sync service can report the same entry at the same time.
    void ignoresDuplicateIds()
    {
        TableFixture table(100);
        const Entry added = newEntry(5);
        table.source.put(added);
        table.model.recordsChanged({added.id, added.id});
        QCOMPARE(table.rows(), 101);
        QVERIFY(table.matchesSource());
    }

    void leavesLargeChangesToWorker()
    {
        TableFixture table(2000);
        const QPersistentModelIndex selected = table.model.index(20, 0);
        QList<RecordId> ids;
        for (int number = 0; number < 2000; ++number) {
            Entry entry = SyntheticEntrySource::entry(number);
            entry.sync.state = SyncState::Synced;
            const Entry added = newEntry(-number);
            table.source.put(entry);
            table.source.put(added);
            ids << entry.id << added.id;
        }
        table.source.fetchedCount = 0;
        table.model.recordsChanged(ids);
        QVERIFY(table.source.fetchedCount <= EntryTableModel::maxCachedRows);
        QCOMPARE(table.model.entry(20)->sync.state, SyncState::Synced);
        table.waitUntilLoaded();
        QCOMPARE(table.inserted.size(), 1);
        QCOMPARE(selected.row(), 41);
        QVERIFY(table.matchesSource());
    }

    void orderIsStableForEqualTimes()
    {
        TableFixture table(10);
        for (int i = 0; i < 20; ++i)
            table.putEntry(newEntry(0));
        table.putEntry(*table.model.entry(10));
        QVERIFY(table.matchesSource());
    }

    void refreshFindsUnreportedChanges()
    {
        TableFixture table(500);
        const QPersistentModelIndex kept = table.model.index(20, 0);
        const QPersistentModelIndex deleted = table.model.index(4, 0);
        Entry edited = *table.model.entry(20);
        edited.fields.note.clear();
        table.source.put(edited);
        table.source.put(newEntry(3));
        table.source.remove(SyntheticEntrySource::idAt(4));
        table.source.put(newEntry(-400));
        table.source.scanCount = 0;
        for (int i = 0; i < 5; ++i)
            table.model.refresh();
        table.waitUntilLoaded();
        QCOMPARE(table.source.scanCount, 1);
        QCOMPARE(table.model.entry(kept.row()), edited);
        QVERIFY(!deleted.isValid());
        QVERIFY(table.matchesSource());
    }

    void detectsUnreportedDeletionWhileScrolling()
    {
        TableFixture table(1000);
        table.source.remove(SyntheticEntrySource::idAt(700));
        QVERIFY(!table.model.entry(700));
        WAIT_COMPARE(table.rows(), 999);
        QVERIFY(table.matchesSource());
    }

    void changingFilterCancelsScan()
    {
        TableFixture table(300);
        table.blockScans();
        for (const char *typed : {"1", "12", "123"}) {
            table.model.setFilter({.search = QString::fromLatin1(typed)});
            // The next scan starts only after the previous one was canceled.
            WAIT_VERIFY(table.startedScans.available() > 0);
            table.startedScans.acquire();
            QCOMPARE(table.rows(), 300);
        }
        table.gate.release();
        table.waitUntilLoaded();
        QCOMPARE(table.rows(), 1);
    }

    void destructorCancelsScan()
    {
        auto table = std::make_unique<TableFixture>(300);
        std::atomic<bool> wasCanceled = false;
        table->source.onScan = [&](const Progress &progress) {
            table->startedScans.release();
            for (const QDeadlineTimer deadline(testTimeoutMs);
                 !progress.isCanceled() && !deadline.hasExpired();)
                QThread::msleep(1);
            wasCanceled = progress.isCanceled();
        };
        table->model.sort(EntryTableModel::Value);
        table->startedScans.acquire();
        table.reset();
        QVERIFY(wasCanceled);
    }

    void olderScanDoesNotRemoveNewEntry()
    {
        TableFixture table(300);
        table.blockScans();
        table.model.refresh();
        WAIT_VERIFY(table.startedScans.available() > 0);
        table.putEntry(newEntry(1));
        const QPersistentModelIndex added = table.model.index(0, 0);
        table.gate.release();
        table.waitUntilLoaded();
        QCOMPARE(added.row(), 0);
        QVERIFY(table.matchesSource());
    }

    void retriesFailedInitialLoad()
    {
        const FakeClock clock;
        SyntheticEntrySource source(1000);
        source.shouldFail = true;
        EntryTableModel model(source, clock);
        QCOMPARE(model.rowCount(), 0);
        source.shouldFail = false;
        WAIT_COMPARE(model.rowCount(), 1000);
        QVERIFY(model.entry(500));
    }

    void reportsAndRetriesFailedScan()
    {
        TableFixture table(300);
        const QSignalSpy failed(&table.model, &EntryTableModel::readFailed);
        table.source.shouldFail = true;
        table.model.setFilter({.search = QStringLiteral("123")});
        table.source.shouldFail = false;
        WAIT_COMPARE(table.rows(), 1);
        QCOMPARE(failed.size(), 1);
    }

    void recoversFromReadError()
    {
        TableFixture table(1000);
        const QSignalSpy failed(&table.model, &EntryTableModel::readFailed);
        table.source.shouldFail = true;
        QVERIFY(!table.model.entry(700));
        QVERIFY(!table.model.entry(701));
        table.source.shouldFail = false;
        WAIT_VERIFY(table.model.entry(700));
        QCOMPARE(failed.size(), 1);
        QCOMPARE(failed.first().first().value<Error>().kind, ErrorKind::StoreUnavailable);
    }

    /// Applies reported and unreported changes, filters and orders during scrolling and scanning. The model
    /// must converge to the source, and persistent indexes must keep their entries.
    void matchesSourceAfterRandomChanges_data()
    {
        QTest::addColumn<int>("entries");
        QTest::addColumn<uint>("seed");
        for (const int entries : {40, testSize(150, 700)}) {
            for (uint seed = 1; seed <= uint(testSize(1, 4)); ++seed)
                QTest::addRow("%d entries, seed %u", entries, seed) << entries << seed;
        }
    }

    void matchesSourceAfterRandomChanges()
    {
        QFETCH(int, entries);
        QFETCH(uint, seed);
        TableFixture table(entries);
        QRandomGenerator random(seed);
        QHash<RecordId, QPersistentModelIndex> selected;
        for (int step = 0; step < testSize(100, 300); ++step) {
            QList<RecordId> changed;
            for (int i = 0; i <= random.bounded(4); ++i)
                changed << applyRandomChange(table.source, entries, random);
            if (step % 10 == 0)
                table.model.refresh();
            else
                table.model.recordsChanged(changed);
            if (step % 13 == 0)
                table.model.sort(random.bounded(table.model.columnCount()), Qt::SortOrder(random.bounded(2)));
            if (step % 17 == 0)
                table.model.setFilter({.search = QString::number(random.bounded(20)).chopped(1)});
            const int row = random.bounded(std::max(1, table.rows()));
            if (const auto entry = table.model.entry(row))
                selected.insert(entry->id, table.model.index(row, 0));
            QTest::qWait(step % 3);
            for (const auto &[id, index] : selected.asKeyValueRange())
                QVERIFY(!index.isValid() || index.row() == table.model.rowOf(id));
        }
        table.waitUntilLoaded();
        QVERIFY(table.matchesSource());
        QCOMPARE(table.reset.size(), 0);
    }

    void dayFollowsDayStartHour()
    {
        TableFixture table(500); // The newest entry is from 08:00.
        QCOMPARE(table.textAt(480, EntryTableModel::Day), todayText());
        QCOMPARE(table.textAt(481, EntryTableModel::Day), yesterdayText());
        table.model.setCalendar(Calendar({.dayStartHour = 4}));
        QCOMPARE(table.textAt(240, EntryTableModel::Day), todayText());
        QCOMPARE(table.textAt(241, EntryTableModel::Day), yesterdayText());
    }

    void updatesDayLabelsAtMidnight()
    {
        FakeClock clock;
        clock.setNow(SyntheticEntrySource::newest() + 16h - 20ms);
        SyntheticEntrySource source(3);
        EntryTableModel model(source, clock);
        QSignalSpy updated(&model, &QAbstractItemModel::dataChanged);
        QCOMPARE(model.index(2, EntryTableModel::Day).data().toString(), todayText());
        clock.advance(20ms);
        WAIT_COMPARE(updated.size(), 1);
        QCOMPARE(updated.first().at(0).toModelIndex(), model.index(0, EntryTableModel::Day));
        QCOMPARE(updated.first().at(1).toModelIndex(), model.index(2, EntryTableModel::Day));
        QCOMPARE(model.index(2, EntryTableModel::Day).data().toString(), yesterdayText());
    }

    void toolTipHasFullText()
    {
        TableFixture table(0);
        Entry entry = newEntry(0);
        entry.fields.note = QStringLiteral("one\ntwo");
        table.putEntry(entry);
        const auto cellText = [&table](int column, int role) {
            return table.model.index(0, column).data(role).toString();
        };
        for (const int role : {Qt::ToolTipRole, Qt::AccessibleTextRole}) {
            QCOMPARE(cellText(EntryTableModel::Day, role), QStringLiteral("Tuesday, 13 January 2026"));
            QVERIFY(cellText(EntryTableModel::Time, role).endsWith(QStringLiteral("2026 08:00")));
            QCOMPARE(cellText(EntryTableModel::Note, role), entry.fields.note);
            QCOMPARE(cellText(EntryTableModel::TrackerName, role), u"Weight (kg)"_s);
        }
        QCOMPARE(cellText(EntryTableModel::Note, Qt::DisplayRole), QStringLiteral("one ↵ two"));
    }

    void showsOffsetOnlyIfNotLocal()
    {
        TableFixture table(0);
        Entry entry = newEntry(0);
        entry.fields.recordedAt = OffsetDateTime{SyntheticEntrySource::newest(), 9h};
        table.putEntry(entry);
        QVERIFY(table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("17:00")));
        QVERIFY(table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("UTC+09:00")));
        entry.fields.recordedAt = OffsetDateTime{SyntheticEntrySource::newest(), 0h};
        table.putEntry(entry);
        QVERIFY(!table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("UTC")));
    }
};

DAYBOOK_TEST(TestEntryTableModel)

} // namespace daybook::tst_entrytablemodel

#include "tst_entrytablemodel.moc"
