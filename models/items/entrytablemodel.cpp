#include "models/items/entrytablemodel.h"

#include <QtConcurrentRun>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// The minimum time between two scans that changes cause. It also keeps the first scan from competing with
/// the first paint.
constexpr Milliseconds minScanDelay = 50ms;
constexpr Milliseconds scanRetryDelay = 1s;

/// Returns how many rows can be updated individually without stalling the GUI thread. Each update takes time
/// proportional to \p rowCount, both in the model and in the view.
qsizetype maxImmediateChanges(qsizetype rowCount)
{
    return std::clamp<qsizetype>(2'000'000 / (rowCount + 1), 1, 64);
}

} // namespace

EntryTableModel::EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent)
    : QAbstractTableModel(parent),
      m_source(source),
      m_dateWatcher(clock)
{
    m_scanDelay.setSingleShot(true);
    connect(&m_scanDelay, &QTimer::timeout, this, &EntryTableModel::startScan);
    connect(&m_scan, &QFutureWatcherBase::finished, this, &EntryTableModel::finishScan);
    connect(&m_dateWatcher, &DateWatcher::dateChanged, this, [this] {
        if (rowCount() > 0)
            Q_EMIT dataChanged(index(0, Day), index(rowCount() - 1, Day));
    });

    if (const auto initialIds = m_source.entryIds(m_filter, m_order, initialRowCount))
        m_ids = *initialIds;
    else
        reportError(initialIds.error());
    m_needsScan = m_ids.size() == initialRowCount;
    // Start the delay from the event loop, so that the scan does not compete with building the window.
    QTimer::singleShot(0, this, [this] {
        if (m_needsScan)
            scheduleScan();
    });
}

EntryTableModel::~EntryTableModel() { m_scan.cancel(); }

void EntryTableModel::setFilter(const EntryFilter &filter)
{
    const EntryFilter previous = std::exchange(m_filter, filter);
    if (previous.category != filter.category)
        setColumns(EntryColumns(m_columns.trackers(), filter.category, m_columns.calendar()));
    if (previous != filter)
        restartScan();
}

void EntryTableModel::setTrackers(const TrackerList &trackers)
{
    if (trackers != m_columns.trackers())
        setColumns(EntryColumns(trackers, m_filter.category, m_columns.calendar()));
}

void EntryTableModel::setCalendar(const Calendar &calendar)
{
    if (calendar == m_columns.calendar())
        return;
    m_dateWatcher.setCalendar(calendar);
    setColumns(EntryColumns(m_columns.trackers(), m_filter.category, calendar));
}

void EntryTableModel::setColumns(const EntryColumns &columns)
{
    const int oldCount = m_columns.count();
    if (columns.count() > oldCount) {
        beginInsertColumns({}, oldCount, columns.count() - 1);
        m_columns = columns;
        endInsertColumns();
    } else if (columns.count() < oldCount) {
        beginRemoveColumns({}, columns.count(), oldCount - 1);
        m_columns = columns;
        endRemoveColumns();
    } else {
        m_columns = columns;
    }
    const bool hasSortColumn = columns.order(m_sortColumn, m_order.direction).field == m_order.field;
    sort(hasSortColumn ? m_sortColumn : -1, m_order.direction);
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columns.count() - 1);
    emitRowsChanged(0, rowCount() - 1);
}

void EntryTableModel::sort(int column, Qt::SortOrder direction)
{
    m_sortColumn = column;
    const EntryOrder order = m_columns.order(column, direction);
    if (std::exchange(m_order, order) != order)
        restartScan();
}

std::optional<Entry> EntryTableModel::entry(int row) const
{
    if (row < 0 || row >= m_ids.size())
        return {};
    if (!m_cache.contains(m_ids[row]))
        loadPage(row);
    return *m_cache.object(m_ids[row]);
}

QList<int> EntryTableModel::rowsOf(const QSet<RecordId> &ids) const
{
    QList<int> rows;
    for (int row = 0; row < m_ids.size() && rows.size() < ids.size(); ++row) {
        if (ids.contains(m_ids[row]))
            rows.append(row);
    }
    return rows;
}

bool EntryTableModel::matchesFilter(const RecordId &id) const
{
    const auto stored = readEntry(id);
    return stored && m_filter.matches(*stored);
}

/// Reads one entry without caching it.
std::optional<Entry> EntryTableModel::readEntry(const RecordId &id) const
{
    const auto entries = m_source.entriesById({id});
    if (!entries)
        reportError(entries.error());
    return entries && !entries->isEmpty() ? std::optional(entries->first()) : std::nullopt;
}

void EntryTableModel::loadPage(int row) const
{
    QList<RecordId> ids = m_ids.mid(row - row % pageSize, pageSize);
    ids.removeIf([this](const RecordId &id) { return m_cache.contains(id); });
    for (const RecordId &id : ids)
        m_cache.insert(id, new std::optional<Entry>);
    const auto entries = m_source.entriesById(ids);
    if (!entries) {
        reportError(entries.error());
        return;
    }
    for (const Entry &loadedEntry : *entries)
        *m_cache.object(loadedEntry.id) = loadedEntry;
    if (entries->size() < ids.size()) // An entry was deleted, and the change has not been reported yet.
        const_cast<EntryTableModel *>(this)->refresh();
}

/// Emits readFailed() and schedules a retry. Does both from the event loop, because the view may be painting.
void EntryTableModel::reportError(const Error &error) const
{
    auto *self = const_cast<EntryTableModel *>(this);
    QTimer::singleShot(0, self, [self, error] {
        if (error.kind != ErrorKind::StoreCorrupt) {
            self->m_scanDelay.start(scanRetryDelay);
            self->refresh();
        }
        Q_EMIT self->readFailed(error);
    });
}

int EntryTableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_ids.size()) + m_blankRowCount;
}

int EntryTableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_columns.count();
}

QVariant EntryTableModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant(m_columns.alignment(index.column()));
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    const auto shown = isText || role >= EntryRole ? entry(index.row()) : std::nullopt;
    // The rows of the previous tracker remain until the scan has finished, but do not fit the new columns.
    if (!shown || ((isText || role == TargetRole) && !m_columns.appliesTo(shown->fields)))
        return {};
    switch (role) {
    case Qt::DisplayRole: return m_columns.text(index.column(), shown->fields, m_dateWatcher.today());
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: return m_columns.fullText(index.column(), shown->fields);
    case TargetRole: return m_columns.compareWithTarget(index.column(), shown->fields);
    case EntryRole: return QVariant::fromValue(*shown);
    case IdRole: return QVariant::fromValue(shown->id);
    case SyncStatusRole: return QVariant::fromValue(shown->sync);
    default: return {};
    }
}

QVariant EntryTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= m_columns.count())
        return {};
    switch (role) {
    case Qt::DisplayRole: return m_columns.title(section);
    case Qt::AccessibleTextRole: return m_columns.fullTitle(section);
    case Qt::TextAlignmentRole: return QVariant(m_columns.alignment(section));
    case Qt::InitialSortOrderRole:
        return section == Day || section == Time ? Qt::DescendingOrder : Qt::AscendingOrder;
    default: return {};
    }
}

/// Emits dataChanged() for the rows from \p first to \p last that exist.
void EntryTableModel::emitRowsChanged(int first, int last)
{
    last = std::min(last, rowCount() - 1);
    if (first <= last)
        Q_EMIT dataChanged(index(first, 0), index(last, columnCount() - 1));
}

void EntryTableModel::recordsChanged(const QList<RecordId> &ids)
{
    const bool isImmediate = ids.size() <= maxImmediateChanges(m_ids.size());
    QList<RecordId> readIds = ids;
    if (!isImmediate)
        readIds.removeIf([this](const RecordId &id) { return !m_cache.contains(id); });
    const auto entries = m_source.entriesById(readIds);
    if (!entries) {
        reportError(entries.error());
        return;
    }
    QHash<RecordId, std::optional<Entry>> changed;
    for (const Entry &changedEntry : *entries) {
        changed.insert(changedEntry.id, changedEntry);
        if (m_cache.contains(changedEntry.id))
            *m_cache.object(changedEntry.id) = changedEntry;
    }
    if (isImmediate) {
        for (const RecordId &id : ids)
            updateRow(id, changed.value(id));
    } else if (!readIds.isEmpty()) {
        emitRowsChanged(0, rowCount() - 1);
    }
    // An immediate update can be misplaced by other changes that have not been reported yet.
    scheduleScan();
}

/// Inserts, moves or removes the row of \p id. \p entry is empty if the entry no longer exists.
void EntryTableModel::updateRow(const RecordId &id, const std::optional<Entry> &entry)
{
    const int from = rowOf(id);
    const int to = entry && m_filter.matches(*entry) ? sortedRow(*entry, from) : -1;
    if (from != to && m_isScanning) {
        // The scan would compute its update for the previous rows.
        m_scan.cancel();
    }
    if (from < 0 && to >= 0) {
        beginInsertRows({}, to, to);
        m_ids.insert(to, id);
        endInsertRows();
    } else if (from >= 0 && to < 0) {
        beginRemoveRows({}, from, from);
        m_ids.remove(from);
        m_cache.remove(id);
        endRemoveRows();
    } else if (from != to) {
        beginMoveRows({}, from, from, {}, to > from ? to + 1 : to);
        m_ids.move(from, to);
        endMoveRows();
    }
    if (from >= 0 && to >= 0)
        emitRowsChanged(to, to);
}

/// Returns the row that \p entry should have. \p currentRow is -1 if it has no row.
int EntryTableModel::sortedRow(const Entry &entry, int currentRow) const
{
    // A new entry is the newest of the entries that have its time.
    const bool followsTies = m_rowOrder.isByTime() && m_rowOrder.direction == Qt::AscendingOrder;
    const auto isAbove = [&](const RecordId &id, bool ifTied) {
        const auto other = m_cache.contains(id) ? *m_cache.object(id) : readEntry(id);
        return other && (ifTied ? !m_rowOrder.precedes(entry, *other) : m_rowOrder.precedes(*other, entry));
    };
    const auto search = [&](qsizetype first, qsizetype end) {
        const auto position =
            std::partition_point(m_ids.begin() + first, m_ids.begin() + end,
                                 [&](const RecordId &id) { return isAbove(id, followsTies); });
        return static_cast<int>(position - m_ids.begin());
    };
    if (currentRow < 0)
        return search(0, m_ids.size());
    if (currentRow > 0 && !isAbove(m_ids[currentRow - 1], true))
        return search(0, currentRow);
    if (currentRow + 1 < m_ids.size() && isAbove(m_ids[currentRow + 1], false))
        return search(currentRow + 1, m_ids.size()) - 1;
    return currentRow;
}

void EntryTableModel::refresh()
{
    m_isCacheStale = true;
    scheduleScan();
}

void EntryTableModel::scheduleScan()
{
    m_needsScan = true;
    if (!m_isScanning && !m_scanDelay.isActive())
        m_scanDelay.start(minScanDelay);
}

/// Starts a scan as soon as possible, because the user is waiting for it.
void EntryTableModel::restartScan()
{
    m_needsScan = true;
    m_scanDelay.stop();
    if (m_isScanning)
        m_scan.cancel();
    else
        startScan();
}

void EntryTableModel::startScan()
{
    if (m_isScanning || !std::exchange(m_needsScan, false))
        return;
    m_isScanning = true;
    m_scanDuration.start();
    m_scan.setFuture(QtConcurrent::run(&m_scanThread, [scan = m_source.idScan(m_filter, m_order),
                                                       oldIds = m_ids](QPromise<Result<RowUpdate>> &promise) {
        const auto ids = scan({.shouldCancel = [&promise] { return promise.isCanceled(); }});
        promise.addResult(ids ? Result<RowUpdate>(RowUpdate::between(oldIds, *ids)) : ids.error());
    }));
}

void EntryTableModel::finishScan()
{
    m_isScanning = false;
    if (m_scan.isCanceled()) {
        m_needsScan = true;
        startScan();
        return;
    }
    // During a long sync, the scans take at most a third of the time.
    m_scanDelay.start(std::max(minScanDelay, Milliseconds(2 * m_scanDuration.elapsed())));
    const Result<RowUpdate> update = m_scan.future().takeResult();
    if (!update) {
        reportError(update.error());
        return;
    }
    m_rowOrder = m_order;
    applyUpdate(*update);
    if (std::exchange(m_isCacheStale, false)) {
        m_cache.clear();
        emitRowsChanged(0, rowCount() - 1);
    }
    Q_EMIT loaded();
}

void EntryTableModel::applyUpdate(const RowUpdate &update)
{
    const int first = update.firstRow;
    if (update.newRows.isEmpty()) {
        if (update.addedCount > 0) {
            beginInsertRows({}, first, first + update.addedCount - 1);
            m_ids = update.ids;
            endInsertRows();
        } else if (update.removedCount > 0) {
            beginRemoveRows({}, first, first + update.removedCount - 1);
            m_ids = update.ids;
            endRemoveRows();
        }
        return;
    }

    // One signal per range would take quadratic time, and a layout change must keep the number of rows. So
    // append blank rows for the added entries, rearrange all rows, and remove the blank rows that remain.
    if (update.addedCount > 0) {
        beginInsertRows({}, rowCount(), rowCount() + update.addedCount - 1);
        m_blankRowCount = update.addedCount;
        endInsertRows();
    }
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList oldIndexes = persistentIndexList();
    QModelIndexList newIndexes;
    for (const QModelIndex &oldIndex : oldIndexes)
        newIndexes += index(update.newRows.value(oldIndex.row(), -1), oldIndex.column());
    m_ids = update.ids;
    m_blankRowCount = update.removedCount;
    changePersistentIndexList(oldIndexes, newIndexes);
    Q_EMIT layoutChanged({}, VerticalSortHint);
    if (update.removedCount > 0) {
        beginRemoveRows({}, rowCount() - update.removedCount, rowCount() - 1);
        m_blankRowCount = 0;
        endRemoveRows();
    }
}

} // namespace daybook
