#include "models/items/entrytablemodel.h"

#include "models/items/datetimeformat.h"
#include "tests/support/fakeclock.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QRandomGenerator>
#include <QSignalSpy>

namespace daybook::tst_entrytablemodel {

using namespace std::chrono_literals;

namespace {

constexpr int million = 1'000'000;
constexpr int longTimeoutMs = 60'000; // Counting a million rows is slow under a sanitizer.

/// An EntryTableModel with its source and signal spies.
///
/// Only short lists use QAbstractItemModelTester, because it reads every row on every signal.
struct TableFixture
{
    explicit TableFixture(int entries) : source(entries), model(source, clock)
    {
        if (entries < million)
            tester.emplace(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        idAt(0); // The first access starts the count.
    }

    int rows() const { return model.rowCount(); }
    ClientEntryId idAt(int row) const
    {
        return model.index(row, 0).data(EntryTableModel::IdRole).value<ClientEntryId>();
    }
    QString textAt(int row, int column) const { return model.index(row, column).data().toString(); }
    void putEntry(const Entry &entry)
    {
        source.put(entry);
        model.entriesChanged({entry.id});
    }
    void removeEntry(const ClientEntryId &id)
    {
        source.remove(id);
        model.entriesChanged({id});
    }
    /// Processes events until exactly \p chunks chunks have been counted.
    void waitForChunks(int chunks) const
    {
        while (source.countCalls < chunks)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    /// Returns true if \p count rows from \p first equal those of the source.
    bool matchesSource(int first, int count) const
    {
        const auto expected = source.entriesAfter({}, {}, count, first);
        for (int i = 0; i < count; ++i) {
            if (model.entry(first + i) != expected->at(i))
                return false;
        }
        return true;
    }

    FakeClock clock;
    SyntheticEntrySource source;
    EntryTableModel model;
    std::optional<QAbstractItemModelTester> tester;
    QSignalSpy inserted{&model, &QAbstractItemModel::rowsInserted};
    QSignalSpy removed{&model, &QAbstractItemModel::rowsRemoved};
    QSignalSpy moved{&model, &QAbstractItemModel::rowsMoved};
    QSignalSpy updated{&model, &QAbstractItemModel::dataChanged};
    QSignalSpy reset{&model, &QAbstractItemModel::modelReset};
};

Entry newEntry(int minutesAfterNewest)
{
    Entry entry = SyntheticEntrySource::entry(0);
    entry.id = ClientEntryId(QUuid::createUuid());
    entry.fields.recordedAt.instant += std::chrono::minutes(minutesAfterNewest);
    return entry;
}

/// Adds or removes an entry, or changes its time or sync status.
ClientEntryId applyRandomChange(SyntheticEntrySource &source, int entries, QRandomGenerator &random)
{
    Entry entry = SyntheticEntrySource::entry(random.bounded(entries));
    switch (random.bounded(4)) {
    case 0: source.remove(entry.id); return entry.id;
    case 1: entry.id = ClientEntryId(QUuid::createUuid()); break;
    case 2: entry.fields.recordedAt.instant -= std::chrono::seconds(random.bounded(60 * entries)); break;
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
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale::c());
    }

    void loadsShortListWithoutCounting()
    {
        TableFixture table(3);
        QCOMPARE(table.rows(), 3);
        QCOMPARE(table.textAt(1, EntryTableModel::Value), QStringLiteral("1"));
        QCOMPARE(table.textAt(1, EntryTableModel::Category), QStringLiteral("Weight (kg)"));
        QCOMPARE(table.textAt(1, EntryTableModel::Note), QStringLiteral("note 1"));
        QCOMPARE(table.textAt(1, EntryTableModel::Day), todayText());
        QCOMPARE(table.textAt(1, EntryTableModel::Time), QStringLiteral("07:59"));
        const auto status = table.model.index(1, 0).data(EntryTableModel::SyncStatusRole).value<SyncStatus>();
        QCOMPARE(status.state, SyncState::Pending);
        const auto key = table.model.index(1, 0).data(EntryTableModel::KeyRole).value<EntryKey>();
        QVERIFY(key == keyOf(SyntheticEntrySource::entry(1)));
        QCOMPARE(table.source.countCalls, 0);
    }

    /// Inserts one entry among cached rows and one among uncached rows. Without the pin, the selected page
    /// would have been evicted.
    void pinnedEntryKeepsRowBeforeRecount()
    {
        constexpr int entryCount = 10'000;
        TableFixture table(entryCount);
        WAIT_COMPARE(table.rows(), entryCount);
        const ClientEntryId pinned = table.idAt(5000);
        table.model.pin(pinned);
        for (int row = 0; row < entryCount; row += EntryPageCache::pageSize)
            table.idAt(row);
        const Entry newest = newEntry(1);
        const Entry older = newEntry(-4000);
        table.source.put(newest);
        table.source.put(older);
        const int countCalls = table.source.countCalls;
        table.model.entriesChanged({newest.id, older.id});
        QCOMPARE(table.source.countCalls, countCalls);
        QCOMPARE(table.idAt(5001), pinned);
        table.model.finishCounting();
        QCOMPARE(table.idAt(5002), pinned);
        QCOMPARE(table.rows(), entryCount + 2);
    }

    void showsFirstPageBeforeCounting()
    {
        const SyntheticEntrySource source(million);
        const FakeClock clock;
        EntryTableModel model(source, clock);
        QCOMPARE(model.rowCount(), EntryPageCache::pageSize);
        QCoreApplication::processEvents();
        QCOMPARE(source.countCalls, 0); // No row has been accessed yet.
        QVERIFY(model.index(0, 0).data(EntryTableModel::IdRole).isValid());
        QCOMPARE(source.countCalls, 0);
        WAIT_VERIFY(source.countCalls > 0);
    }

    void countsInChunks()
    {
        TableFixture table(million);
        table.waitForChunks(3);
        QCOMPARE(table.rows(), EntryPageCache::pageSize + RowCounter::chunkSize);
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        // Three extra queries: above the first page, the first page, and the partial last chunk.
        QCOMPARE(table.source.countCalls, million / RowCounter::chunkSize + 3);
        QVERIFY(table.inserted.size() < 30);
        int rows = EntryPageCache::pageSize;
        for (const QList<QVariant> &insertion : table.inserted) { // Rows are only appended.
            QCOMPARE(insertion.at(1).toInt(), rows);
            rows = insertion.at(2).toInt() + 1;
        }
        QCOMPARE(table.removed.size() + table.moved.size() + table.reset.size() + table.updated.size(), 0);
        for (int row = million - 1; row > 0; row -= 77'777)
            QCOMPARE(table.idAt(row), SyntheticEntrySource::idAt(row));
        QVERIFY(table.source.maxScanLength <= RowCounter::chunkSize + EntryPageCache::pageSize);
    }

    void seeksStayBoundedDuringChanges()
    {
        TableFixture table(million);
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        const int countCalls = table.source.countCalls;
        QRandomGenerator random(7);
        for (int i = 0; i < testSize(30, 120); ++i) {
            const int row = random.bounded(table.rows());
            const ClientEntryId id = table.idAt(row);
            if (i % 3 == 0) {
                table.removeEntry(id);
            } else {
                table.idAt(std::max(0, row - EntryPageCache::pageSize)); // Cache the preceding rows.
                Entry added = *table.model.entry(row);
                added.id = ClientEntryId(QUuid::createUuid());
                added.fields.recordedAt.instant += 30s;
                table.putEntry(added);
                QCOMPARE(table.idAt(row), added.id);
            }
        }
        QCOMPARE(table.source.countCalls, countCalls); // No recount was needed.
        QVERIFY(table.source.maxScanLength <= RowCounter::chunkSize + EntryPageCache::pageSize + 200);
        QCOMPARE(table.rows(), table.source.count());
        for (int row = 0; row < table.rows() - 100; row += testSize(500'000, 50'000))
            QVERIFY(table.matchesSource(row, 100));
        QCOMPARE(table.reset.size(), 0);
    }

    void cacheStaysBoundedWhileScrolling()
    {
        TableFixture table(million);
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        constexpr int capacity = EntryPageCache::pageSize * EntryPageCache::maxPages;
        const int scrolled = testSize(2 * capacity, 50'000);
        for (int row = 0; row < scrolled; ++row) {
            QCOMPARE(table.idAt(row), SyntheticEntrySource::idAt(row));
            QVERIFY(table.model.cachedRowCount() <= capacity);
        }
        QCOMPARE(table.source.skipCount, 0); // Each page continues from the last key of the previous page.
        QVERIFY(table.source.fetchedCount <= scrolled + 2 * EntryPageCache::pageSize);

        for (const int row : {million - 1, million / 2, 0, million / 3})
            QCOMPARE(table.idAt(row), SyntheticEntrySource::idAt(row));
        QVERIFY(table.model.cachedRowCount() <= capacity);
        QVERIFY(table.source.fetchedCount <= scrolled + 6 * EntryPageCache::pageSize);
    }

    void insertsNewEntryAtTop()
    {
        TableFixture table(million);
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        table.inserted.clear();
        const QPersistentModelIndex persistent = table.model.index(700'000, 0);
        const Entry added = newEntry(5);
        table.putEntry(added);
        QCOMPARE(table.rows(), million + 1);
        QCOMPARE(table.idAt(0), added.id);
        QCOMPARE(persistent.row(), 700'001);
        QCOMPARE(table.inserted.size(), 1);
        QCOMPARE(table.reset.size(), 0);
        QVERIFY(table.matchesSource(690'000, 300));
    }

    void syncStatusChangeOnlyUpdatesRows()
    {
        TableFixture table(1000);
        WAIT_COMPARE(table.rows(), 1000);
        table.inserted.clear();
        QList<ClientEntryId> ids;
        for (const int number : {0, 5, 6, 900}) { // Row 900 is not cached.
            Entry entry = SyntheticEntrySource::entry(number);
            entry.sync.state = SyncState::Synced;
            table.source.put(entry);
            ids << entry.id;
        }
        const int countCalls = table.source.countCalls;
        table.model.entriesChanged(ids);
        QCOMPARE(table.updated.size(), 3);
        WAIT_VERIFY(table.source.countCalls > countCalls);
        QCOMPARE(table.inserted.size() + table.removed.size() + table.moved.size() + table.reset.size(), 0);
        QVERIFY(table.matchesSource(880, 60));
    }

    void timeEditMovesRow_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<int>("minutesNewer");
        QTest::addColumn<int>("expectedRow");
        QTest::newRow("up to the top") << 40 << 100 << 0;
        QTest::newRow("up a little") << 40 << 2 << 38;
        QTest::newRow("down a little") << 40 << -20 << 59;
        QTest::newRow("unchanged") << 40 << 0 << 40;
        QTest::newRow("down into uncached rows") << 40 << -5000 << 5039;
        QTest::newRow("down to the end") << 40 << -20'000 << 5999;
    }

    void timeEditMovesRow()
    {
        QFETCH(int, number);
        QFETCH(int, minutesNewer);
        QFETCH(int, expectedRow);
        TableFixture table(6000);
        WAIT_COMPARE(table.rows(), 6000);
        const QPersistentModelIndex selected = table.model.index(number, 0);
        Entry entry = SyntheticEntrySource::entry(number);
        entry.fields.recordedAt.instant += std::chrono::minutes(minutesNewer) + (minutesNewer ? 30s : 0s);
        table.putEntry(entry);
        QCOMPARE(selected.row(), expectedRow);
        QCOMPARE(table.idAt(expectedRow), entry.id);
        QCOMPARE(table.moved.size(), expectedRow == number ? 0 : 1);
        QCOMPARE(table.removed.size() + table.reset.size(), 0);
        QVERIFY(table.matchesSource(0, 6000));
    }

    void batchedMovesSurvivePageEviction()
    {
        TableFixture table(10'000);
        WAIT_COMPARE(table.rows(), 10'000);
        for (int page = 0; page < EntryPageCache::maxPages; ++page)
            table.idAt(page * EntryPageCache::pageSize);
        QList<ClientEntryId> ids;
        for (const auto &[number, minutes] : {std::pair(2000, -4000), std::pair(200, -7000)}) {
            Entry entry = SyntheticEntrySource::entry(number);
            entry.fields.recordedAt.instant += std::chrono::minutes(minutes) + 30s;
            table.source.put(entry);
            ids << entry.id;
        }
        table.tester.reset(); // The tester reads rows, which changes the cache.
        const int countCalls = table.source.countCalls;
        table.model.entriesChanged(ids);
        QCOMPARE(table.idAt(0), SyntheticEntrySource::idAt(0));
        WAIT_VERIFY(table.source.countCalls > countCalls);
        WAIT_VERIFY(table.matchesSource(0, 10'000));
        QCOMPARE(table.rows(), 10'000);
        QCOMPARE(table.reset.size(), 0);
    }

    void slotMayReadRowsDuringUpdate()
    {
        TableFixture table(10'000);
        WAIT_COMPARE(table.rows(), 10'000);
        for (int page = 0; page < EntryPageCache::maxPages; ++page)
            table.idAt(page * EntryPageCache::pageSize);
        connect(&table.model, &QAbstractItemModel::dataChanged, this, [&table] { table.idAt(9000); });
        QList<ClientEntryId> ids;
        for (const int number : {1, 130, 4000}) { // Loading row 9000 evicts the page of row 130.
            Entry entry = SyntheticEntrySource::entry(number);
            entry.sync.state = SyncState::Synced;
            table.source.put(entry);
            ids << entry.id;
        }
        table.model.entriesChanged(ids);
        QVERIFY(table.matchesSource(0, 5000));
    }

    /// Reads rows after the source has changed but before the model is notified.
    void neverShowsEntryTwice_data()
    {
        QTest::addColumn<int>("minutes");
        QTest::newRow("moved down") << -5000;
        QTest::newRow("moved up") << 5000;
    }
    void neverShowsEntryTwice()
    {
        QFETCH(int, minutes);
        TableFixture table(12'000);
        WAIT_COMPARE(table.rows(), 12'000);
        table.tester.reset(); // The tester reads rows, which changes the cache.
        const int from = 6000;
        QCOMPARE(table.idAt(from), SyntheticEntrySource::idAt(from));
        Entry entry = SyntheticEntrySource::entry(from);
        entry.fields.recordedAt.instant += std::chrono::minutes(minutes) + 30s;
        table.source.put(entry);
        const int to = from - minutes;
        const auto timesShown = [&] {
            int times = 0;
            for (const int center : {from, to}) {
                for (int row = center - 2; row <= center + 2; ++row)
                    times += table.idAt(row) == entry.id ? 1 : 0;
            }
            return times;
        };
        QCOMPARE(timesShown(), 1);
        table.model.entriesChanged({entry.id});
        QCOMPARE(timesShown(), 1);
        WAIT_VERIFY(table.matchesSource(0, 12'000));
    }

    /// An import and the sync service can report the same entry at the same time.
    void ignoresDuplicateIds()
    {
        TableFixture table(100);
        const Entry added = newEntry(5);
        table.source.put(added);
        table.model.entriesChanged({added.id, added.id});
        QCOMPARE(table.rows(), 101);
        QVERIFY(table.matchesSource(0, 101));
    }

    void slotMayReadInsertedRow()
    {
        TableFixture table(2000);
        WAIT_COMPARE(table.rows(), 2000);
        table.tester.reset();
        connect(&table.model, &QAbstractItemModel::dataChanged, this, [&table] { table.idAt(129); });
        Entry added = newEntry(-128);
        added.fields.recordedAt.instant -= 30s; // The first row of an uncached page.
        Entry edited = SyntheticEntrySource::entry(1);
        edited.sync.state = SyncState::Synced;
        table.source.put(added);
        table.source.put(edited);
        table.model.entriesChanged({edited.id, added.id});
        WAIT_COMPARE(table.rows(), 2001);
        WAIT_VERIFY(table.matchesSource(0, 2001));
    }

    void removesContiguousRowsTogether()
    {
        TableFixture table(200);
        WAIT_COMPARE(table.rows(), 200);
        QCOMPARE(table.idAt(128), SyntheticEntrySource::idAt(128)); // Caches the second page.
        QList<ClientEntryId> ids;
        for (const int number : {10, 11, 12, 50, 127, 128}) {
            table.source.remove(SyntheticEntrySource::idAt(number));
            ids << SyntheticEntrySource::idAt(number);
        }
        table.model.entriesChanged(ids);
        QCOMPARE(table.rows(), 194);
        QCOMPARE(table.removed.size(), 3);
        QVERIFY(table.matchesSource(0, 194));
    }

    void recountsChangesInUncachedRows()
    {
        constexpr int entryCount = 200'000;
        TableFixture table(entryCount);
        table.tester.reset();
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), entryCount, longTimeoutMs);
        QCOMPARE(table.idAt(120'000), SyntheticEntrySource::idAt(120'000));
        const QPersistentModelIndex cached = table.model.index(120'000, 0);
        const QPersistentModelIndex uncached = table.model.index(60'000, 0);
        table.removeEntry(SyntheticEntrySource::idAt(60'010));
        table.putEntry(newEntry(-180'000));
        table.removeEntry(SyntheticEntrySource::idAt(40'000));
        table.removeEntry(SyntheticEntrySource::idAt(199'999));
        table.removeEntry(SyntheticEntrySource::idAt(199'998));
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), entryCount - 3, longTimeoutMs);
        QCOMPARE(table.idAt(cached.row()), SyntheticEntrySource::idAt(120'000));
        QVERIFY(!uncached.isValid() || table.idAt(uncached.row()) == SyntheticEntrySource::idAt(60'000));
        QVERIFY(table.matchesSource(0, 100));
        QVERIFY(table.matchesSource(59'900, 300));
        QVERIFY(table.matchesSource(119'900, 300));
        QVERIFY(table.matchesSource(entryCount - 103, 100));
        QCOMPARE(table.reset.size(), 0);
    }

    void batchesLargeInsertions()
    {
        const int count = testSize(4300, 6000); // More than the cache capacity.
        TableFixture table(0);
        QCOMPARE(table.rows(), 0);
        QList<ClientEntryId> ids;
        for (int i = 0; i < count; ++i) {
            const Entry entry = newEntry(i);
            table.source.put(entry);
            ids << entry.id;
        }
        table.model.entriesChanged(ids);
        QVERIFY(table.rows() < 300); // The remaining rows are read in later iterations.
        WAIT_COMPARE(table.rows(), count);
        QVERIFY(table.inserted.size() < 30);
        QVERIFY(table.model.cachedRowCount() <= 2 * EntryPageCache::pageSize * EntryPageCache::maxPages);
        QVERIFY(table.matchesSource(0, count));
    }

    void orderIsStableForEqualTimes()
    {
        TableFixture table(10);
        for (int i = 0; i < 20; ++i) {
            Entry entry = newEntry(0);
            table.putEntry(entry);
        }
        QVERIFY(table.matchesSource(0, 30));
    }

    void refreshFindsUnreportedChanges()
    {
        TableFixture table(500);
        WAIT_COMPARE(table.rows(), 500);
        const QPersistentModelIndex selected = table.model.index(20, 0);
        table.source.put(newEntry(3));
        table.source.remove(SyntheticEntrySource::idAt(4));
        table.source.put(newEntry(-400));
        table.updated.clear();
        const qint64 fetched = table.source.fetchedCount;
        for (int i = 0; i < 5; ++i)
            table.model.refresh();
        QCOMPARE(table.source.fetchedCount, fetched); // The calls are coalesced and deferred.
        QCOMPARE(table.idAt(selected.row()), SyntheticEntrySource::idAt(20));
        WAIT_VERIFY(table.rows() == 501 && table.matchesSource(0, 501));
        for (const QList<QVariant> &update : table.updated) // No cached row was replaced by another entry.
            QCOMPARE(update.at(2).value<QList<int>>(), {EntryTableModel::DayStartRole});
        QCOMPARE(table.reset.size(), 0);
    }

    void detectsUnreportedChangeWhileScrolling()
    {
        TableFixture table(1000);
        WAIT_COMPARE(table.rows(), 1000);
        for (int number = 990; number < 1000; ++number)
            table.source.remove(SyntheticEntrySource::idAt(number));
        const QPersistentModelIndex selected = table.model.index(20, 0);
        QVERIFY(!table.model.entry(999));
        WAIT_COMPARE(table.rows(), 990);
        QCOMPARE(table.idAt(selected.row()), SyntheticEntrySource::idAt(20));
        WAIT_VERIFY(table.matchesSource(0, 990)); // Succeeds after the recount.
        QCOMPARE(table.reset.size(), 0);
    }

    void changingFilterCancelsRowCounting()
    {
        TableFixture table(million);
        table.waitForChunks(5);
        EntryFilter filter;
        for (const char *typed : {"n", "no", "not", "note"}) {
            filter.search = QString::fromLatin1(typed);
            table.model.setFilter(filter);
            QCOMPARE(table.rows(), EntryPageCache::pageSize);
            QVERIFY(table.source.lastCountFilter == EntryFilter());
        }
        QCOMPARE(table.reset.size(), 4);
        QCOMPARE(table.source.fetchedCount, 5 * EntryPageCache::pageSize); // One page per filter.
        const int countCalls = table.source.countCalls;
        QCoreApplication::processEvents();
        QCOMPARE(table.source.countCalls, countCalls);
        QCOMPARE(table.idAt(0), SyntheticEntrySource::idAt(0));
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        QVERIFY(table.source.lastCountFilter == filter);
        QCOMPARE(table.source.countCalls, countCalls + million / RowCounter::chunkSize + 3);
        table.model.setFilter(filter);
        QCOMPARE(table.reset.size(), 4);
    }

    void reportsAndRetriesFailedCount()
    {
        TableFixture table(million);
        QSignalSpy failed(&table.model, &EntryTableModel::readFailed);
        table.waitForChunks(5);
        table.source.shouldFail = true;
        WAIT_COMPARE(failed.size(), 1);
        const int rows = table.rows();
        QCOMPARE(rows, EntryPageCache::pageSize + 3 * RowCounter::chunkSize);
        QCOMPARE(table.idAt(0), SyntheticEntrySource::idAt(0));
        table.source.shouldFail = false;
        QTRY_COMPARE_WITH_TIMEOUT(table.rows(), million, longTimeoutMs);
        QCOMPARE(failed.size(), 1);
        QCOMPARE(table.removed.size() + table.reset.size(), 0);
        WAIT_VERIFY(table.matchesSource(rows - 100, 200));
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

    void recoversFromReadError()
    {
        TableFixture table(1000);
        WAIT_COMPARE(table.rows(), 1000);
        QSignalSpy failed(&table.model, &EntryTableModel::readFailed);
        table.source.shouldFail = true;
        QVERIFY(!table.model.entry(900));
        WAIT_VERIFY(!failed.isEmpty());
        QCOMPARE(failed.first().first().value<Error>().kind, ErrorKind::StoreUnavailable);
        QTest::qWait(0);
        table.source.shouldFail = false;
        table.putEntry(newEntry(1));
        WAIT_VERIFY(table.model.entry(900));
        QCOMPARE(table.rows(), 1001);
    }

    /// Applies reported and unreported changes during scrolling and counting. The model must converge to the
    /// source, and persistent indexes must keep their entries.
    void matchesSourceAfterRandomChanges_data()
    {
        QTest::addColumn<int>("entries");
        QTest::addColumn<uint>("seed");
        for (const int entries : {40, 1500, testSize(18'000, 60'000)}) {
            for (uint seed = 1; seed <= uint(testSize(1, 2)); ++seed)
                QTest::addRow("%d entries, seed %u", entries, seed) << entries << seed;
        }
    }

    void matchesSourceAfterRandomChanges()
    {
        QFETCH(int, entries);
        QFETCH(uint, seed);
        TableFixture table(entries);
        if (entries > 1000)
            table.tester.reset(); // The tester is too slow for long lists.
        QRandomGenerator random(seed);
        QHash<ClientEntryId, QPersistentModelIndex> selected;
        for (int step = 0; step < testSize(100, 300); ++step) {
            QList<ClientEntryId> changed;
            for (int i = 0; i <= random.bounded(4); ++i)
                changed << applyRandomChange(table.source, entries, random);
            if (step % 10 == 0) {
                table.model.refresh();
            } else {
                table.model.entriesChanged(changed);
            }
            const int row = random.bounded(std::max(1, table.rows()));
            if (const auto entry = table.model.entry(row); entry && step % 20 == 5)
                selected.insert(entry->id, table.model.index(row, 0));
            if (step % 7 == 0)
                QCoreApplication::processEvents();
            QVERIFY(table.model.cachedRowCount() <= 2 * EntryPageCache::pageSize * EntryPageCache::maxPages);
        }
        table.model.refresh();
        const int rows = static_cast<int>(table.source.count());
        WAIT_VERIFY(table.rows() == rows && table.matchesSource(0, rows));
        for (auto it = selected.cbegin(); it != selected.cend(); ++it) {
            if (entries <= 1500 && it->isValid()) // All rows are cached.
                QCOMPARE(table.idAt(it->row()), it.key());
        }
        QCOMPARE(table.reset.size(), 0);
    }

    void marksFirstRowOfEachDay()
    {
        TableFixture table(24 * 60); // From 8:00 today back to 8:01 yesterday.
        const auto starts = [&table] {
            QList<int> rows;
            for (int row = 0; row < table.rows(); ++row) {
                if (table.model.index(row, 0).data(EntryTableModel::DayStartRole).toBool())
                    rows << row;
            }
            return rows;
        };
        WAIT_COMPARE(table.rows(), 24 * 60);
        QCOMPARE(starts(), (QList{0, 481}));
        QCOMPARE(table.textAt(480, EntryTableModel::Day), todayText());
        QCOMPARE(table.textAt(481, EntryTableModel::Day), yesterdayText());

        const auto isDayStartUpdated = [&table](int row) {
            const auto matches = [row](const QList<QVariant> &update) {
                return update.at(0).toModelIndex().row() == row &&
                       update.at(2).value<QList<int>>().contains(EntryTableModel::DayStartRole);
            };
            return std::any_of(table.updated.begin(), table.updated.end(), matches);
        };
        table.removeEntry(SyntheticEntrySource::idAt(481));
        QVERIFY(isDayStartUpdated(481));
        QCOMPARE(starts(), (QList{0, 481}));
        Entry abroad = SyntheticEntrySource::entry(100); // Same row, but a different recorded date.
        abroad.fields.recordedAt.utcOffset = 20h;
        table.updated.clear();
        table.putEntry(abroad);
        QVERIFY(isDayStartUpdated(101));
        QCOMPARE(starts(), (QList{0, 100, 101, 481}));
        table.updated.clear();
        table.removeEntry(abroad.id);
        QVERIFY(isDayStartUpdated(100));
        table.updated.clear();
        Entry moved = SyntheticEntrySource::entry(0);
        moved.fields.recordedAt.instant -= 600min + 30s;
        table.putEntry(moved);
        QVERIFY(isDayStartUpdated(0));
        QVERIFY(isDayStartUpdated(table.moved.last().at(4).toInt()));
        QCOMPARE(starts(), (QList{0, 479}));
        table.updated.clear();
        table.putEntry(newEntry(5));
        QVERIFY(isDayStartUpdated(1));
        QCOMPARE(starts(), (QList{0, 480}));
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
            QCOMPARE(cellText(EntryTableModel::Category, role), entry.fields.category);
        }
        QCOMPARE(cellText(EntryTableModel::Note, Qt::DisplayRole), QStringLiteral("one ↵ two"));
    }

    void showsOffsetOnlyIfNotLocal()
    {
        TableFixture table(0);
        Entry entry = newEntry(0);
        entry.fields.recordedAt.utcOffset = 9h;
        table.putEntry(entry);
        QVERIFY(table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("17:00")));
        QVERIFY(table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("UTC+09:00")));
        entry.fields.recordedAt.utcOffset = 0h;
        table.putEntry(entry);
        QVERIFY(!table.textAt(0, EntryTableModel::Time).contains(QStringLiteral("UTC")));
    }
};

DAYBOOK_TEST(TestEntryTableModel)

} // namespace daybook::tst_entrytablemodel

#include "tst_entrytablemodel.moc"
