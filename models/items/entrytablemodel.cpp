#include "models/items/entrytablemodel.h"

#include "models/items/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "models/items/rowdiff.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// The delay between detecting a stale cache and recounting.
constexpr Milliseconds recountDelay = 100ms;
constexpr Milliseconds refreshDelay = 50ms;
/// The number of changed entries read per event loop iteration. Keeps the UI responsive.
constexpr int changeBatchSize = 256;
/// Changes up to this size, such as a user edit or one acknowledged batch, are applied synchronously.
constexpr int maxImmediateChanges = 64;
/// If the size of a cached range is wrong by more rows than this, the range is replaced instead of compared
/// row by row.
constexpr int maxReconciledRows = 512;

} // namespace

EntryTableModel::EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent)
    : QAbstractTableModel(parent),
      m_source(source),
      m_counter(new RowCounter(source, m_cache, this)),
      m_changeTimer(new QTimer(this)),
      m_refreshTimer(new QTimer(this)),
      m_dateWatcher(new DateWatcher(clock, this))
{
    connect(m_counter, &RowCounter::rowsFound, this, &EntryTableModel::appendRows);
    connect(m_counter, &RowCounter::countMismatch, this, &EntryTableModel::handleCountMismatch);
    connect(m_counter, &RowCounter::finished, this, &EntryTableModel::handleCountFinished);
    connect(m_counter, &RowCounter::failed, this, &EntryTableModel::readFailed);
    m_changeTimer->setSingleShot(true);
    m_changeTimer->setInterval(0);
    connect(m_changeTimer, &QTimer::timeout, this, &EntryTableModel::applyNextBatch);
    m_refreshTimer->setSingleShot(true);
    m_refreshTimer->setInterval(refreshDelay);
    connect(m_refreshTimer, &QTimer::timeout, this, &EntryTableModel::reload);
    connect(m_dateWatcher, &DateWatcher::dateChanged, this, &EntryTableModel::refreshDayLabels);
    resetFromSource();
}

void EntryTableModel::setFilter(const EntryFilter &filter)
{
    if (filter == m_filter)
        return;
    m_filter = filter;
    resetFromSource();
}

void EntryTableModel::resetFromSource()
{
    beginResetModel();
    const auto firstPage = m_source.entriesAfter(m_filter, {}, EntryPageCache::pageSize);
    m_seekKey.reset();
    m_cache.reset(firstPage ? *firstPage : QList<Entry>());
    m_counter->reset(m_filter);
    m_pendingChanges.clear();
    m_changeTimer->stop();
    m_isStale = false;
    m_countOnFirstAccess = m_cache.size() == EntryPageCache::pageSize;
    endResetModel();
    if (!firstPage) {
        m_counter->restart(RowCounter::retryDelay);
        reportError(firstPage.error());
    }
}

std::optional<Entry> EntryTableModel::entry(int row) const
{
    const Entry *cached = loadRow(row);
    return cached ? std::optional(*cached) : std::nullopt;
}

const Entry *EntryTableModel::loadRow(int row) const
{
    if (std::exchange(m_countOnFirstAccess, false))
        m_counter->scheduleCount();
    if (const Entry *cached = m_cache.find(row))
        return cached;
    if (m_isStale || row < 0 || row >= m_cache.size())
        return nullptr;
    const EntryPageCache::Gap gap = m_cache.gapAt(row);
    const auto entries =
        m_source.entriesAfter(m_filter, gap.above.last, gap.length, gap.first - gap.above.rowCount);
    if (entries && m_cache.fill(gap, *entries))
        return m_cache.find(row);
    m_isStale = true;
    m_counter->restart(entries ? recountDelay : RowCounter::retryDelay);
    if (!entries)
        reportError(entries.error());
    return nullptr;
}

/// Emits readFailed() from the event loop, because the view may be painting.
void EntryTableModel::reportError(const Error &error) const
{
    auto *self = const_cast<EntryTableModel *>(this);
    QMetaObject::invokeMethod(
        self, [self, error] { Q_EMIT self->readFailed(error); }, Qt::QueuedConnection);
}

std::optional<EntryKey> EntryTableModel::visibleKey(const ClientEntryId &id) const
{
    const auto visible = m_source.entriesById(m_filter, {id});
    return visible && !visible->isEmpty() ? std::optional(keyOf(visible->first())) : std::nullopt;
}

void EntryTableModel::seek(const EntryKey &key)
{
    m_seekKey = key;
    tryFinishSeek(false);
    if (m_seekKey)
        m_counter->scheduleCount();
}

void EntryTableModel::tryFinishSeek(bool isCountComplete)
{
    const auto row = m_seekKey ? rowForKey(*m_seekKey) : std::nullopt;
    const auto candidate = row ? entry(*row) : std::nullopt;
    const bool isFound = candidate && keyOf(*candidate) == m_seekKey;
    if (!m_seekKey || (!isFound && !isCountComplete))
        return;
    m_seekKey.reset();
    Q_EMIT seekFinished(isFound ? row : std::nullopt);
}

int EntryTableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_cache.size();
}

int EntryTableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EntryTableModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const auto column = static_cast<Column>(index.column());
    if (role == Qt::TextAlignmentRole)
        return QVariant(columnAlignment(column));
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    if (!isText && (role < EntryRole || role > DayStartRole))
        return {};
    const Entry *entry = loadRow(index.row());
    if (!entry)
        return {};
    switch (role) {
    case Qt::DisplayRole: return columnText(column, *entry, m_dateWatcher->today());
    case EntryRole: return QVariant::fromValue(*entry);
    case IdRole: return QVariant::fromValue(entry->id);
    case KeyRole: return QVariant::fromValue(keyOf(*entry));
    case SyncStatusRole: return QVariant::fromValue(entry->sync);
    case DayStartRole: return startsDay(index.row());
    default: return fullColumnText(column, *entry, m_dateWatcher->today());
    }
}

bool EntryTableModel::startsDay(int row) const
{
    const std::optional<Entry> above = entry(row - 1);
    const Entry *current = loadRow(row);
    return current &&
           (!above || recordedDay(above->fields.recordedAt) != recordedDay(current->fields.recordedAt));
}

QVariant EntryTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    const auto column = static_cast<Column>(section);
    if (role == Qt::TextAlignmentRole)
        return QVariant(columnAlignment(column));
    return role == Qt::DisplayRole ? columnTitle(column) : QVariant();
}

void EntryTableModel::entriesChanged(const QList<ClientEntryId> &ids)
{
    if (ids.size() <= maxImmediateChanges) {
        applyChanges(ids);
        return;
    }
    m_pendingChanges += ids;
    m_changeTimer->start();
}

void EntryTableModel::applyNextBatch()
{
    const QList<ClientEntryId> ids =
        m_pendingChanges.first(std::min<qsizetype>(changeBatchSize, m_pendingChanges.size()));
    m_pendingChanges.remove(0, ids.size());
    if (!m_pendingChanges.isEmpty())
        m_changeTimer->start();
    applyChanges(ids);
}

void EntryTableModel::refresh()
{
    if (!m_refreshTimer->isActive())
        m_refreshTimer->start();
}

void EntryTableModel::reload()
{
    const auto firstPage = m_source.entriesAfter(m_filter, {}, EntryPageCache::pageSize);
    if (!firstPage) {
        reportError(firstPage.error());
        return;
    }
    QHash<ClientEntryId, int> ids = m_cache.rowsById();
    for (const Entry &entry : *firstPage)
        ids.insert(entry.id, 0);
    entriesChanged(ids.keys());
    m_counter->scheduleCount();
}

void EntryTableModel::applyChanges(const QList<ClientEntryId> &ids)
{
    const auto visible = m_source.entriesById(m_filter, ids);
    if (!visible) {
        reportError(visible.error());
        return;
    }
    const RowDiff diff(m_cache, ids, *visible);
    for (const RowDiff::Edit &edit : diff.edited)
        m_cache.replace(edit.row, edit.entry);
    // Emit only after all replacements: a slot may load other rows and evict these pages.
    for (const RowDiff::Edit &edit : diff.edited) {
        emitRowChanged(edit.row);
        if (edit.dayChanged)
            emitDayStartChanged(edit.row + 1);
    }
    removeCachedRows(diff.removed);
    for (const Entry &entry : diff.moved)
        moveEntry(entry);
    const bool allPlaced = insertEntries(diff.inserted);
    if (!allPlaced || diff.hasUnknownIds)
        m_counter->scheduleCount();
}

void EntryTableModel::emitRowChanged(int row)
{
    Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
}

/// Call this after the row above \p row has changed.
void EntryTableModel::emitDayStartChanged(int row)
{
    if (row < m_cache.size())
        Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1), {DayStartRole});
}

void EntryTableModel::refreshDayLabels()
{
    if (m_cache.size() > 0)
        Q_EMIT dataChanged(index(0, Day), index(m_cache.size() - 1, Day));
}

void EntryTableModel::removeCachedRows(QList<int> rows)
{
    std::sort(rows.begin(), rows.end());
    while (!rows.isEmpty()) {
        const int last = rows.takeLast();
        int first = last;
        while (!rows.isEmpty() && rows.last() == first - 1)
            first = rows.takeLast();
        beginRemoveRows({}, first, last);
        m_cache.remove(first, last - first + 1);
        endRemoveRows();
        emitDayStartChanged(first);
    }
}

void EntryTableModel::moveEntry(const Entry &entry)
{
    const int from = m_cache.rowsById().value(entry.id, -1);
    const std::optional<int> to = from < 0 ? std::nullopt : rowForKey(keyOf(entry));
    if (!to) {
        if (from < 0) // An earlier move evicted its page, so its old row is unknown.
            insertEntries({entry});
        else
            removeCachedRows({from});
        m_counter->scheduleCount();
        return;
    }
    const int row = *to > from ? *to - 1 : *to;
    const bool isMoved = beginMoveRows({}, from, from, {}, *to);
    m_cache.remove(from, 1);
    m_cache.insert(row, {entry});
    if (isMoved)
        endMoveRows();
    emitRowChanged(row);
    emitDayStartChanged(row + 1);
    emitDayStartChanged(row > from ? from : from + 1);
}

bool EntryTableModel::insertEntries(QList<Entry> entries)
{
    std::sort(entries.begin(), entries.end(),
              [](const Entry &a, const Entry &b) { return comesBefore(keyOf(a), keyOf(b)); });
    bool allPlaced = true;
    for (qsizetype first = 0, end = 0; first < entries.size(); first = end) {
        // A slot connected to an earlier signal may already have loaded this entry.
        const auto isCached = [&](qsizetype position) { return m_cache.contains(entries[position].id); };
        const std::optional<int> row =
            isCached(first) ? std::nullopt : m_cache.rowForKey(keyOf(entries[first]));
        for (end = first + 1;
             end < entries.size() && !isCached(end) && m_cache.rowForKey(keyOf(entries[end])) == row;)
            ++end;
        allPlaced = allPlaced && row;
        if (!row)
            continue;
        beginInsertRows({}, *row, *row + static_cast<int>(end - first) - 1);
        m_cache.insert(*row, entries.sliced(first, end - first));
        endInsertRows();
        emitDayStartChanged(*row + static_cast<int>(end - first));
    }
    return allPlaced;
}

/// Returns the row for \p key, which must exist in the source. Returns nothing if that part of the list is
/// not counted yet.
std::optional<int> EntryTableModel::rowForKey(const EntryKey &key)
{
    if (const std::optional<int> row = m_cache.rowForKey(key))
        return row;
    const EntryPageCache::Anchor above = m_cache.anchorAbove(keyBefore(key));
    const std::optional<EntryPageCache::Anchor> below = m_cache.anchorBelow(above);
    if (!below || below->rowCount > m_cache.size())
        return {};
    const auto chunk = m_source.countRange(m_filter, above.last, 2 * RowCounter::chunkSize, key);
    if (!chunk)
        reportError(chunk.error());
    if (!chunk || chunk->last != key)
        return {};
    return std::min(above.rowCount + static_cast<int>(chunk->count) - 1, below->rowCount);
}

void EntryTableModel::appendRows(int count)
{
    beginInsertRows({}, m_cache.size(), m_cache.size() + count - 1);
    m_cache.append(count);
    endInsertRows();
    tryFinishSeek(false);
}

/// Corrects the number of rows after \p from. A cached range with a small difference is compared row by row.
///
/// Any other range is replaced as a whole, because it is unknown which rows were inserted or removed. This
/// clears a selection in the range instead of moving it to a wrong entry.
void EntryTableModel::handleCountMismatch(const EntryPageCache::Anchor &from, int cachedCount,
                                          int actualCount)
{
    if (cachedCount > 0 && m_cache.contains(from.rowCount) &&
        std::abs(actualCount - cachedCount) <= maxReconciledRows) {
        reconcileCachedRows(from, cachedCount, actualCount);
        return;
    }
    if (cachedCount > 0) {
        beginRemoveRows({}, from.rowCount, from.rowCount + cachedCount - 1);
        m_cache.remove(from.rowCount, cachedCount);
        endRemoveRows();
    }
    if (actualCount > 0) {
        beginInsertRows({}, from.rowCount, from.rowCount + actualCount - 1);
        m_cache.insertUncached(from, actualCount);
        endInsertRows();
    }
    emitDayStartChanged(from.rowCount + actualCount);
}

void EntryTableModel::reconcileCachedRows(const EntryPageCache::Anchor &from, int cachedCount,
                                          int actualCount)
{
    const auto entries = m_source.entriesAfter(m_filter, from.last, actualCount);
    if (!entries) {
        reportError(entries.error());
        return;
    }
    QSet<ClientEntryId> ids;
    for (int row = from.rowCount; row < from.rowCount + cachedCount; ++row)
        ids.insert(m_cache.at(row).id);
    for (const Entry &entry : *entries)
        ids.insert(entry.id);
    applyChanges(ids.values());
}

void EntryTableModel::handleCountFinished()
{
    // Rows were displayed empty while the cache was stale.
    if (std::exchange(m_isStale, false) && m_cache.size() > 0)
        Q_EMIT dataChanged(index(0, 0), index(m_cache.size() - 1, ColumnCount - 1));
    tryFinishSeek(true);
}

} // namespace daybook
