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

/// How soon rows that turned out to be others are counted.
constexpr Milliseconds repairDelay = 100ms;
constexpr Milliseconds refreshDelay = 50ms;
/// How many changed entries are read in one turn of the event loop, so that no key has to wait for more.
constexpr int changesAtOnce = 256;
/// As many as somebody changes, or a request confirms, are shown at once.
constexpr int fewChanges = 64;
/// Where more rows came or went unheard, they are not compared one by one.
constexpr int comparedRows = 512;

} // namespace

EntryTableModel::EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent)
    : QAbstractTableModel(parent),
      m_source(source),
      m_counter(new EntryCounter(source, m_window, this)),
      m_changeTimer(new QTimer(this)),
      m_refreshTimer(new QTimer(this)),
      m_date(new DateWatch(clock, this))
{
    connect(m_counter, &EntryCounter::rowsFound, this, &EntryTableModel::takeRows);
    connect(m_counter, &EntryCounter::differenceFound, this, &EntryTableModel::takeDifference);
    connect(m_counter, &EntryCounter::ended, this, &EntryTableModel::takeEnd);
    connect(m_counter, &EntryCounter::failed, this, &EntryTableModel::readFailed);
    m_changeTimer->setSingleShot(true);
    m_changeTimer->setInterval(0);
    connect(m_changeTimer, &QTimer::timeout, this, &EntryTableModel::applyNext);
    m_refreshTimer->setSingleShot(true);
    m_refreshTimer->setInterval(refreshDelay);
    connect(m_refreshTimer, &QTimer::timeout, this, &EntryTableModel::readAnew);
    connect(m_date, &DateWatch::dateChanged, this, &EntryTableModel::sayDaysAnew);
    reload();
}

void EntryTableModel::setFilter(const EntryFilter &filter)
{
    if (filter == m_filter)
        return;
    m_filter = filter;
    reload();
}

void EntryTableModel::reload()
{
    beginResetModel();
    const auto firstPage = m_source.entriesAfter(m_filter, {}, EntryWindow::pageSize);
    m_sought.reset();
    m_window.reset(firstPage ? *firstPage : QList<Entry>());
    m_counter->reset(m_filter);
    m_changed.clear();
    m_changeTimer->stop();
    m_outOfStep = false;
    m_countAtFirstLook = m_window.size() == EntryWindow::pageSize;
    endResetModel();
    if (!firstPage) {
        m_counter->countAnew(EntryCounter::failureRest);
        report(firstPage.error());
    }
}

std::optional<Entry> EntryTableModel::entry(int row) const
{
    const Entry *found = read(row);
    return found ? std::optional(*found) : std::nullopt;
}

const Entry *EntryTableModel::read(int row) const
{
    if (std::exchange(m_countAtFirstLook, false))
        m_counter->countSoon();
    if (const Entry *held = m_window.find(row))
        return held;
    if (m_outOfStep || row < 0 || row >= m_window.size())
        return nullptr;
    const EntryWindow::Gap gap = m_window.gapAt(row);
    const auto entries =
        m_source.entriesAfter(m_filter, gap.above.last, gap.length, gap.first - gap.above.rows);
    if (entries && m_window.fill(gap, *entries))
        return m_window.find(row);
    m_outOfStep = true;
    m_counter->countAnew(entries ? repairDelay : EntryCounter::failureRest);
    if (!entries)
        report(entries.error());
    return nullptr;
}

/// Later, since the view that asked for the row is in the middle of painting.
void EntryTableModel::report(const Error &error) const
{
    auto *self = const_cast<EntryTableModel *>(this);
    QMetaObject::invokeMethod(
        self, [self, error] { Q_EMIT self->readFailed(error); }, Qt::QueuedConnection);
}

std::optional<EntryKey> EntryTableModel::keyOfShown(const ClientEntryId &id) const
{
    const auto shown = m_source.entriesById(m_filter, {id});
    return shown && !shown->isEmpty() ? std::optional(keyOf(shown->first())) : std::nullopt;
}

void EntryTableModel::seek(const EntryKey &key)
{
    m_sought = key;
    tellFound(false);
    if (m_sought)
        m_counter->countSoon();
}

void EntryTableModel::tellFound(bool isAllKnown)
{
    const auto row = m_sought ? placeOf(*m_sought) : std::nullopt;
    const auto shown = row ? entry(*row) : std::nullopt;
    const bool isFound = shown && keyOf(*shown) == m_sought;
    if (!m_sought || (!isFound && !isAllKnown))
        return;
    m_sought.reset();
    Q_EMIT found(isFound ? row : std::nullopt);
}

int EntryTableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_window.size();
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
    const Entry *entry = read(index.row());
    if (!entry)
        return {};
    switch (role) {
    case Qt::DisplayRole: return columnText(column, *entry, m_date->today());
    case EntryRole: return QVariant::fromValue(*entry);
    case IdRole: return QVariant::fromValue(entry->id);
    case KeyRole: return QVariant::fromValue(keyOf(*entry));
    case SyncStatusRole: return QVariant::fromValue(entry->sync);
    case DayStartRole: return startsDay(index.row());
    default: return wholeColumnText(column, *entry, m_date->today());
    }
}

bool EntryTableModel::startsDay(int row) const
{
    const std::optional<Entry> above = entry(row - 1);
    const Entry *shown = read(row);
    return shown &&
           (!above || recordedDay(above->fields.recordedAt) != recordedDay(shown->fields.recordedAt));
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
    if (ids.size() <= fewChanges) {
        apply(ids);
        return;
    }
    m_changed += ids;
    m_changeTimer->start();
}

void EntryTableModel::applyNext()
{
    const QList<ClientEntryId> ids = m_changed.first(std::min<qsizetype>(changesAtOnce, m_changed.size()));
    m_changed.remove(0, ids.size());
    if (!m_changed.isEmpty())
        m_changeTimer->start();
    apply(ids);
}

void EntryTableModel::refresh()
{
    if (!m_refreshTimer->isActive())
        m_refreshTimer->start();
}

void EntryTableModel::readAnew()
{
    const auto firstPage = m_source.entriesAfter(m_filter, {}, EntryWindow::pageSize);
    if (!firstPage) {
        report(firstPage.error());
        return;
    }
    QHash<ClientEntryId, int> ids = m_window.rows();
    for (const Entry &entry : *firstPage)
        ids.insert(entry.id, 0);
    entriesChanged(ids.keys());
    m_counter->countSoon();
}

void EntryTableModel::apply(const QList<ClientEntryId> &ids)
{
    const auto shown = m_source.entriesById(m_filter, ids);
    if (!shown) {
        report(shown.error());
        return;
    }
    const EntryChanges changes(m_window, ids, *shown);
    for (const EntryChanges::Edit &edit : changes.edited)
        m_window.replace(edit.row, edit.entry);
    // Only now, since whoever hears it may read other rows, for which some of these are forgotten.
    for (const EntryChanges::Edit &edit : changes.edited) {
        rowChanged(edit.row);
        if (edit.otherDay)
            neighbourChanged(edit.row + 1);
    }
    removeHeldRows(changes.gone);
    for (const Entry &entry : changes.moved)
        moveEntry(entry);
    const bool allPlaced = insertEntries(changes.arrived);
    if (!allPlaced || changes.unknown)
        m_counter->countSoon();
}

void EntryTableModel::rowChanged(int row) { Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1)); }

/// Another row stands above \p row than before.
void EntryTableModel::neighbourChanged(int row)
{
    if (row < m_window.size())
        Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1), {DayStartRole});
}

void EntryTableModel::sayDaysAnew()
{
    if (m_window.size() > 0)
        Q_EMIT dataChanged(index(0, Day), index(m_window.size() - 1, Day));
}

void EntryTableModel::removeHeldRows(QList<int> rows)
{
    std::sort(rows.begin(), rows.end());
    while (!rows.isEmpty()) {
        const int last = rows.takeLast();
        int first = last;
        while (!rows.isEmpty() && rows.last() == first - 1)
            first = rows.takeLast();
        beginRemoveRows({}, first, last);
        m_window.remove(first, last - first + 1);
        endRemoveRows();
        neighbourChanged(first);
    }
}

void EntryTableModel::moveEntry(const Entry &entry)
{
    const int from = m_window.rows().value(entry.id, -1);
    const std::optional<int> to = from < 0 ? std::nullopt : placeOf(keyOf(entry));
    if (!to) {
        if (from < 0) // an earlier move took the room of its page: where it stood is not known any more
            insertEntries({entry});
        else
            removeHeldRows({from});
        m_counter->countSoon();
        return;
    }
    const int row = *to > from ? *to - 1 : *to;
    const bool moves = beginMoveRows({}, from, from, {}, *to);
    m_window.remove(from, 1);
    m_window.insert(row, {entry});
    if (moves)
        endMoveRows();
    rowChanged(row);
    neighbourChanged(row + 1);
    neighbourChanged(row > from ? from : from + 1);
}

bool EntryTableModel::insertEntries(QList<Entry> entries)
{
    std::sort(entries.begin(), entries.end(),
              [](const Entry &a, const Entry &b) { return comesBefore(keyOf(a), keyOf(b)); });
    bool allPlaced = true;
    for (qsizetype first = 0, end = 0; first < entries.size(); first = end) {
        // Whoever heard of another row may have read this one meanwhile, where its place was not told yet.
        const auto isHeld = [&](qsizetype at) { return m_window.holds(entries[at].id); };
        const std::optional<int> row = isHeld(first) ? std::nullopt : m_window.placeOf(keyOf(entries[first]));
        for (end = first + 1;
             end < entries.size() && !isHeld(end) && m_window.placeOf(keyOf(entries[end])) == row;)
            ++end;
        allPlaced = allPlaced && row;
        if (!row)
            continue;
        beginInsertRows({}, *row, *row + static_cast<int>(end - first) - 1);
        m_window.insert(*row, entries.sliced(first, end - first));
        endInsertRows();
        neighbourChanged(*row + static_cast<int>(end - first));
    }
    return allPlaced;
}

/// Where the entry with \p key belongs, which the source has there already. Empty where the list is not known
/// so far.
std::optional<int> EntryTableModel::placeOf(const EntryKey &key)
{
    if (const std::optional<int> row = m_window.placeOf(key))
        return row;
    const EntryWindow::Mark above = m_window.markAbove(rightAbove(key));
    const std::optional<EntryWindow::Mark> below = m_window.markBelow(above);
    if (!below || below->rows > m_window.size())
        return {};
    const auto piece = m_source.measure(m_filter, above.last, 2 * EntryCounter::pieceLength, key);
    if (!piece)
        report(piece.error());
    if (!piece || piece->last != key)
        return {};
    return std::min(above.rows + static_cast<int>(piece->count) - 1, below->rows);
}

void EntryTableModel::takeRows(int count)
{
    beginInsertRows({}, m_window.size(), m_window.size() + count - 1);
    m_window.append(count);
    endInsertRows();
    tellFound(false);
}

/// Which of the rows not in memory came or went cannot be known, so a selection among them is dropped rather
/// than moved by guess.
void EntryTableModel::takeDifference(const EntryWindow::Mark &from, int known, int found)
{
    if (known > 0 && m_window.holds(from.rows) && std::abs(found - known) <= comparedRows) {
        compareHeldRows(from, known, found);
        return;
    }
    if (known > 0) {
        beginRemoveRows({}, from.rows, from.rows + known - 1);
        m_window.remove(from.rows, known);
        endRemoveRows();
    }
    if (found > 0) {
        beginInsertRows({}, from.rows, from.rows + found - 1);
        m_window.insertUnread(from, found);
        endInsertRows();
    }
    neighbourChanged(from.rows + found);
}

void EntryTableModel::compareHeldRows(const EntryWindow::Mark &from, int known, int found)
{
    const auto entries = m_source.entriesAfter(m_filter, from.last, found);
    if (!entries) {
        report(entries.error());
        return;
    }
    QSet<ClientEntryId> ids;
    for (int row = from.rows; row < from.rows + known; ++row)
        ids.insert(m_window.at(row).id);
    for (const Entry &entry : *entries)
        ids.insert(entry.id);
    apply(ids.values());
}

void EntryTableModel::takeEnd()
{
    if (std::exchange(m_outOfStep, false) && m_window.size() > 0) // rows were shown empty meanwhile
        Q_EMIT dataChanged(index(0, 0), index(m_window.size() - 1, ColumnCount - 1));
    tellFound(true);
}

} // namespace daybook
