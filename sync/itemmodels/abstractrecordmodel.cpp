#include "sync/itemmodels/abstractrecordmodel.h"

#include "sync/itemmodels/rowupdate.h"
#include "sync/record/querydata.h"
#include "sync/record/recordsource.h"

#include <QCache>
#include <QElapsedTimer>
#include <QFutureWatcher>
#include <QPromise>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// The minimum time between two scans that changes cause. It also keeps the first scan from competing with
/// the first paint.
constexpr Milliseconds minScanDelay = 50ms;
constexpr Milliseconds scanRetryDelay = 1s;
/// Limits how long load() blocks if the query must search or sort all records.
constexpr int maxRecordsReadByLoad = 10'000;

/// Returns how many rows can be updated individually without stalling the GUI thread. Each update takes time
/// proportional to \p rowCount, both in the model and in the view.
qsizetype maxImmediateChanges(qsizetype rowCount)
{
    return std::clamp<qsizetype>(2'000'000 / (rowCount + 1), 1, 64);
}

} // namespace

struct AbstractRecordModel::Private
{
    using Records = QHash<RecordId, Record>;

    explicit Private(AbstractRecordModel &model) : q(model) {}

    Records cachedRecords(const QList<RecordId> &ids) const;

    std::optional<Record> readRecord(const RecordId &id);
    void loadPage(int row);
    void reportError(const Error &error);
    Result<QList<Record>> updateCache(const QList<RecordId> &ids);

    void updateRow(const RecordId &id, const std::optional<Record> &record, const Records &previous);
    int sortedRow(const Record &record, int currentRow);

    void scheduleScan();
    void cancelScan();
    void startScan();
    void finishScan();
    RowUpdate withKeptRows(const RowUpdate &update);
    void applyUpdate(const RowUpdate &update);

    AbstractRecordModel &q;
    const RecordSource *source = nullptr;
    Query query;
    Query rowOrder; ///< the order of rowIds; differs from `query` until a scan has finished
    QList<RecordId> rowIds;
    int blankRowCount = 0; ///< rows after rowIds, which exist only during applyUpdate()
    /// An empty value marks a record that could not be read, so that painting does not query it repeatedly.
    QCache<RecordId, std::optional<Record>> cache{maxCachedRows};
    bool hasEvicted = false;  ///< a proxy model may depend on a record that has left the cache
    bool hasKeptRows = false; ///< a row exists only because of keptRecords()
    bool isCacheStale = false;
    bool needsScan = false;
    bool isScanning = false;
    QThreadPool scanThread; ///< separate from the global pool, which an import can occupy for minutes
    QFutureWatcher<Result<RowUpdate>> scanWatcher;
    QElapsedTimer scanDuration;
    QTimer scanDelay; ///< no scan starts while this timer is active
};

AbstractRecordModel::AbstractRecordModel(QObject *parent)
    : QAbstractTableModel(parent),
      d(std::make_unique<Private>(*this))
{
    d->scanDelay.setSingleShot(true);
    connect(&d->scanDelay, &QTimer::timeout, this, [this] { d->startScan(); });
    connect(&d->scanWatcher, &QFutureWatcherBase::finished, this, [this] { d->finishScan(); });
}

AbstractRecordModel::~AbstractRecordModel() { d->scanWatcher.cancel(); }

void AbstractRecordModel::load(const RecordSource *source, const Query &query)
{
    d->scanWatcher.cancel();
    d->source = source;
    d->query = query;
    d->rowOrder = query;
    d->rowIds.clear();
    d->cache.clear();
    d->needsScan = false;
    if (!source)
        return;

    int readCount = 0;
    const auto initialIds = source->ids(query.limit(initialRowCount),
                                        {.shouldCancel = [&] { return ++readCount > maxRecordsReadByLoad; }});
    if (initialIds)
        d->rowIds = *initialIds;
    else if (initialIds.error().kind != ErrorKind::Canceled)
        d->reportError(initialIds.error());
    d->needsScan = d->rowIds.size() == initialRowCount || readCount > maxRecordsReadByLoad;
    // Start the delay from the event loop, so that the scan does not compete with building the window.
    QTimer::singleShot(0, this, [this] {
        if (d->needsScan)
            d->scheduleScan();
    });
}

/// Starts the scan as soon as possible, because the user is waiting for it.
void AbstractRecordModel::applyQuery(const Query &query)
{
    d->query = query;
    d->needsScan = true;
    d->scanDelay.stop();
    if (d->isScanning)
        d->scanWatcher.cancel();
    else
        d->startScan();
}

bool AbstractRecordModel::isLoading() const { return d->needsScan || d->isScanning; }

std::optional<Record> AbstractRecordModel::record(int row) const
{
    if (row < 0 || row >= d->rowIds.size())
        return {};
    if (!d->cache.contains(d->rowIds.at(row)))
        d->loadPage(row);
    return *d->cache.object(d->rowIds.at(row));
}

const QList<RecordId> &AbstractRecordModel::ids() const { return d->rowIds; }

int AbstractRecordModel::rowOf(const RecordId &id) const { return static_cast<int>(d->rowIds.indexOf(id)); }

QList<int> AbstractRecordModel::rowsOf(const QSet<RecordId> &ids) const
{
    QList<int> rows;
    for (int row = 0; row < d->rowIds.size() && rows.size() < ids.size(); ++row) {
        if (ids.contains(d->rowIds.at(row)))
            rows.append(row);
    }
    return rows;
}

bool AbstractRecordModel::matchesFilter(const RecordId &id) const
{
    const auto stored = d->source ? d->readRecord(id) : std::nullopt;
    return stored && d->query.matches(*stored);
}

int AbstractRecordModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(d->rowIds.size()) + d->blankRowCount;
}

void AbstractRecordModel::setIds(const QList<RecordId> &ids)
{
    d->cancelScan();
    d->applyUpdate(RowUpdate::between(d->rowIds, ids));
    d->scheduleScan();
}

void AbstractRecordModel::emitRecordsChanged(int first, int last, const QHash<RecordId, Record> &)
{
    emitRowsChanged(first, last);
}

void AbstractRecordModel::emitRowsChanged(int first, int last)
{
    if (first <= last)
        Q_EMIT dataChanged(index(first, 0), index(last, columnCount() - 1));
}

QHash<RecordId, Record> AbstractRecordModel::keptRecords() const { return {}; }

void AbstractRecordModel::releaseKeptRows()
{
    if (d->hasKeptRows)
        d->scheduleScan();
}

void AbstractRecordModel::recordsChanged(const QList<RecordId> &ids)
{
    // With a limit, only a scan finds the record that replaces a removed row.
    if (ids.size() > maxImmediateChanges(d->rowIds.size()) ||
        QueryData::of(d->query).limit != Query::noLimit) {
        reloadRecords(ids);
        return;
    }
    const Private::Records previous = d->cachedRecords(ids);
    const auto records = d->updateCache(ids);
    if (!records)
        return;
    for (const RecordId &id : ids) {
        const auto changed = std::ranges::find(*records, id, &Record::id);
        d->updateRow(id, changed == records->end() ? std::nullopt : std::optional(*changed), previous);
    }
    // An immediate update can be misplaced by other changes that have not been reported yet.
    d->scheduleScan();
}

void AbstractRecordModel::reloadRecords(const QList<RecordId> &ids)
{
    QList<RecordId> cachedIds = ids;
    cachedIds.removeIf([this](const RecordId &id) { return !d->cache.contains(id); });
    const Private::Records previous = d->cachedRecords(ids.size() == 1 ? ids : d->cache.keys());
    if (!d->updateCache(cachedIds))
        return;
    if (ids.size() == 1) {
        if (const int row = rowOf(ids.first()); row >= 0)
            emitRecordsChanged(row, row, previous);
    } else if (!cachedIds.isEmpty() || d->hasEvicted) {
        emitRecordsChanged(0, rowCount() - 1, previous);
    }
    d->scheduleScan();
}

void AbstractRecordModel::refresh()
{
    d->isCacheStale = true;
    d->scheduleScan();
}

// --- Reading ---------------------------------------------------------------------------------------------

AbstractRecordModel::Private::Records
AbstractRecordModel::Private::cachedRecords(const QList<RecordId> &ids) const
{
    Records records;
    for (const RecordId &id : ids) {
        if (const std::optional<Record> *cached = cache.object(id); cached && *cached)
            records.insert(id, **cached);
    }
    return records;
}

/// Reads one record without caching it.
std::optional<Record> AbstractRecordModel::Private::readRecord(const RecordId &id)
{
    const auto records = source->recordsById(query.collection(), {id});
    if (!records)
        reportError(records.error());
    return records && !records->isEmpty() ? std::optional(records->first()) : std::nullopt;
}

void AbstractRecordModel::Private::loadPage(int row)
{
    QList<RecordId> ids = rowIds.mid(row - row % pageSize, pageSize);
    ids.removeIf([this](const RecordId &id) { return cache.contains(id); });
    hasEvicted = hasEvicted || cache.size() + ids.size() > maxCachedRows;
    for (const RecordId &id : ids)
        cache.insert(id, new std::optional<Record>);
    const auto records = updateCache(ids);
    if (!records || records->size() == ids.size())
        return;
    for (const RecordId &id : std::as_const(ids)) {
        if (!*cache.object(id)) // The record was deleted, and the change has not been reported.
            q.refresh();
    }
}

/// Reads and returns the records \p ids, and replaces those that are cached. Reports an error.
Result<QList<Record>> AbstractRecordModel::Private::updateCache(const QList<RecordId> &ids)
{
    if (!source)
        return QList<Record>();
    auto records = source->recordsById(query.collection(), ids);
    if (!records) {
        reportError(records.error());
        return records;
    }
    Records missing = records->size() < ids.size() ? q.keptRecords() : Records();
    for (const Record &record : std::as_const(*records)) {
        missing.remove(record.id);
        if (auto *cached = cache.object(record.id))
            *cached = record;
    }
    for (const Record &record : std::as_const(missing)) {

        if (auto *cached = ids.contains(record.id) ? cache.object(record.id) : nullptr)
            *cached = record;
    }
    return records;
}

/// Emits readFailed() and schedules a retry. Does both from the event loop, because the view may be painting.
void AbstractRecordModel::Private::reportError(const Error &error)
{
    QTimer::singleShot(0, &q, [this, error] {
        if (error.kind != ErrorKind::StoreCorrupt && error.kind != ErrorKind::InvalidArgument) {
            scanDelay.start(scanRetryDelay);
            q.refresh();
        }
        Q_EMIT q.readFailed(error);
    });
}

// --- Single changes --------------------------------------------------------------------------------------

/// Inserts, moves or removes the row of \p id. \p record is empty if the record no longer exists.
void AbstractRecordModel::Private::updateRow(const RecordId &id, const std::optional<Record> &record,
                                             const Records &previous)
{
    const int from = q.rowOf(id);
    int to = record && query.matches(*record) ? sortedRow(*record, from) : -1;
    if (from >= 0 && to < 0 && q.keptRecords().contains(id)) {
        to = from;
        hasKeptRows = true;
    }
    if (from != to)
        cancelScan();
    if (from < 0 && to >= 0) {
        q.beginInsertRows({}, to, to);
        rowIds.append(id); // The spare capacity is at the end, so inserting a first row would reallocate.
        std::shift_right(rowIds.begin() + to, rowIds.end(), 1);
        rowIds[to] = id;
        q.endInsertRows();
    } else if (from >= 0 && to < 0) {
        q.beginRemoveRows({}, from, from);
        rowIds.remove(from);
        cache.remove(id);
        q.endRemoveRows();
    } else if (from != to) {
        q.beginMoveRows({}, from, from, {}, to > from ? to + 1 : to);
        rowIds.move(from, to);
        q.endMoveRows();
    }
    if (from >= 0 && to >= 0)
        q.emitRecordsChanged(to, to, previous);
}

/// Returns the row that \p record should have. \p currentRow is -1 if it has no row.
int AbstractRecordModel::Private::sortedRow(const Record &record, int currentRow)
{
    // A new record was stored after the records that are equal to it.
    const QList<QueryData::Order> &orders = QueryData::of(rowOrder).orders;
    const bool followsTies = orders.isEmpty() || orders.last().direction == Qt::AscendingOrder;
    const auto isAbove = [&](const RecordId &id, bool ifTied) {
        const auto other = cache.contains(id) ? *cache.object(id) : readRecord(id);
        return other && (ifTied ? !rowOrder.precedes(record, *other) : rowOrder.precedes(*other, record));
    };
    const auto search = [&](qsizetype first, qsizetype end) {
        const auto position =
            std::partition_point(rowIds.cbegin() + first, rowIds.cbegin() + end,
                                 [&](const RecordId &id) { return isAbove(id, followsTies); });
        return static_cast<int>(position - rowIds.cbegin());
    };
    if (currentRow < 0)
        return search(0, rowIds.size());
    if (currentRow > 0 && !isAbove(rowIds.at(currentRow - 1), true))
        return search(0, currentRow);
    if (currentRow + 1 < rowIds.size() && isAbove(rowIds.at(currentRow + 1), false))
        return search(currentRow + 1, rowIds.size()) - 1;
    return currentRow;
}

// --- Scans -----------------------------------------------------------------------------------------------

void AbstractRecordModel::Private::scheduleScan()
{
    needsScan = true;
    if (!isScanning && !scanDelay.isActive())
        scanDelay.start(minScanDelay);
}

/// Call this before rows change, because a running scan computes its update for the previous rows.
void AbstractRecordModel::Private::cancelScan()
{
    if (!isScanning)
        return;
    scanWatcher.cancel();
    scanDelay.start(minScanDelay);
}

void AbstractRecordModel::Private::startScan()
{
    if (isScanning || !std::exchange(needsScan, false) || !source)
        return;
    isScanning = true;
    scanDuration.start();
    const auto promise = std::make_shared<QPromise<Result<RowUpdate>>>();
    promise->start();
    scanWatcher.setFuture(promise->future());
    scanThread.start([promise, scan = source->idScan(query), oldIds = rowIds]() mutable {
        oldIds.detach(); // Otherwise, the next change would copy the list on the GUI thread.
        const auto ids = scan({.shouldCancel = [&promise] { return promise->isCanceled(); }});
        promise->addResult(ids ? Result<RowUpdate>(RowUpdate::between(oldIds, *ids)) : ids.error());
        promise->finish();
    });
}

void AbstractRecordModel::Private::finishScan()
{
    isScanning = false;
    if (scanWatcher.isCanceled()) {
        needsScan = true;
        if (!scanDelay.isActive())
            startScan();
        return;
    }
    // During a long sync, the scans take at most a third of the time.
    scanDelay.start(std::max(minScanDelay, Milliseconds(2 * scanDuration.elapsed())));
    const Result<RowUpdate> update = scanWatcher.future().takeResult();
    if (!update) {
        reportError(update.error());
        return;
    }
    rowOrder = query;
    applyUpdate(withKeptRows(*update));
    if (std::exchange(isCacheStale, false)) {
        const Records previous = cachedRecords(cache.keys());
        cache.clear();
        q.emitRecordsChanged(0, q.rowCount() - 1, previous);
    }
    Q_EMIT q.loaded();
}

/// Returns \p update without the removal of keptRecords(). An edit may have started during the scan.
RowUpdate AbstractRecordModel::Private::withKeptRows(const RowUpdate &update)
{
    const QList<RecordId> keptIds = update.removedCount > 0 ? q.keptRecords().keys() : QList<RecordId>();
    QList<RecordId> ids = update.ids;
    for (const QList<int> rows = q.rowsOf({keptIds.begin(), keptIds.end()}); const int row : rows) {
        if (!ids.contains(rowIds.at(row)))
            ids.insert(std::min<qsizetype>(row, ids.size()), rowIds.at(row));
    }
    hasKeptRows = ids.size() > update.ids.size();
    return hasKeptRows ? RowUpdate::between(rowIds, ids) : update;
}

void AbstractRecordModel::Private::applyUpdate(const RowUpdate &update)
{
    const int first = update.firstRow;
    if (update.newRows.isEmpty()) {
        if (update.addedCount > 0) {
            q.beginInsertRows({}, first, first + update.addedCount - 1);
            rowIds = update.ids;
            q.endInsertRows();
        } else if (update.removedCount > 0) {
            q.beginRemoveRows({}, first, first + update.removedCount - 1);
            rowIds = update.ids;
            q.endRemoveRows();
        }
        return;
    }

    // One signal per range would take quadratic time, and a layout change must keep the number of rows. So
    // append blank rows for the added records, rearrange all rows, and remove the blank rows that remain.
    if (update.addedCount > 0) {
        q.beginInsertRows({}, q.rowCount(), q.rowCount() + update.addedCount - 1);
        blankRowCount = update.addedCount;
        q.endInsertRows();
    }
    Q_EMIT q.layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList oldIndexes = q.persistentIndexList();
    QModelIndexList newIndexes;
    for (const QModelIndex &oldIndex : oldIndexes)
        newIndexes += q.index(update.newRows.value(oldIndex.row(), -1), oldIndex.column());
    rowIds = update.ids;
    blankRowCount = update.removedCount;
    q.changePersistentIndexList(oldIndexes, newIndexes);
    Q_EMIT q.layoutChanged({}, VerticalSortHint);
    if (update.removedCount > 0) {
        q.beginRemoveRows({}, q.rowCount() - update.removedCount, q.rowCount() - 1);
        blankRowCount = 0;
        q.endRemoveRows();
    }
}

} // namespace daybook
