#include "models/items/entrytablemodel.h"

#include "models/entry/fieldtext.h"
#include "models/subjects/meter/rowfigures.h"
#include "models/tracker/valuetext.h"

#include <utility>

namespace daybook {

EntryTableModel::EntryTableModel(const RecordSource &source, const Clock &clock, QObject *parent)
    : AbstractRecordModel(parent),
      m_source(source),
      m_dateWatcher(clock)
{
    connect(&m_dateWatcher, &DateWatcher::dateChanged, this, [this] {
        if (rowCount() > 0)
            Q_EMIT dataChanged(index(0, Day), index(rowCount() - 1, Day));
    });
    load(&source, m_filter.toQuery(m_order));
}

void EntryTableModel::setFilter(const EntryFilter &filter)
{
    const EntryFilter previous = std::exchange(m_filter, filter);
    if (previous.trackerId != filter.trackerId)
        setColumns(EntryColumns(m_columns.trackers(), filter.trackerId, m_columns.calendar()));
    if (previous != filter)
        applyQuery(m_filter.toQuery(m_order));
    if (previous.search != filter.search)
        emitRowsChanged(0, rowCount() - 1);
}

void EntryTableModel::setTrackers(const TrackerList &trackers)
{
    if (trackers != m_columns.trackers())
        setColumns(EntryColumns(trackers, m_filter.trackerId, m_columns.calendar()));
}

void EntryTableModel::setCalendar(const Calendar &calendar)
{
    if (calendar == m_columns.calendar())
        return;
    m_dateWatcher.setCalendar(calendar);
    setColumns(EntryColumns(m_columns.trackers(), m_filter.trackerId, calendar));
}

void EntryTableModel::setSuspectReadings(const QSet<std::pair<RecordId, QString>> &suspects)
{
    if (std::exchange(m_suspects, suspects) != suspects)
        emitRowsChanged(0, rowCount() - 1);
}

void EntryTableModel::setUnlikelyEntries(const QList<UnlikelyEntry> &entries)
{
    QHash<RecordId, UnlikelyEntry> byId;
    for (const UnlikelyEntry &unlikely : entries)
        byId.insert(unlikely.entry.id, unlikely);
    if (std::exchange(m_unlikelyEntries, byId) != byId)
        emitRowsChanged(0, rowCount() - 1);
}

void EntryTableModel::setRowFigures(const RowFigures &figures)
{
    if (std::exchange(m_rowFigures, figures) != figures)
        emitRowsChanged(0, rowCount() - 1);
}

/// Returns the unlikely value that \p column shows for \p entry, or null.
const UnusualValue *EntryTableModel::unlikelyValue(const Entry &entry, int column) const
{
    const auto found = m_unlikelyEntries.constFind(entry.id);
    if (found == m_unlikelyEntries.cend() || found->entry.fields != entry.fields)
        return nullptr;
    const TrackerField *field = m_columns.trackerField(column);
    const bool showsValue = field ? field->key == found->value.field.key : column == Value;
    return showsValue ? &found->value : nullptr;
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
        applyQuery(m_filter.toQuery(m_order));
}

std::optional<Entry> EntryTableModel::entry(int row) const
{
    const std::optional<Record> stored = record(row);
    if (!stored)
        return {};
    if (*stored != m_converted.first)
        m_converted = {*stored, Entry::from(*stored)};
    return m_converted.second;
}

Result<QList<Entry>> EntryTableModel::readEntries(const QList<RecordId> &ids) const
{
    return daybook::readEntries(m_source, ids);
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
    if (role == SearchRole)
        return index.column() >= TrackerName ? m_filter.search : QString();
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    if (!isText && role < EntryRole)
        return {};
    const auto shown = entry(index.row());
    // The rows of the previous tracker remain until the scan has finished, but do not fit the new columns.
    if (!shown || ((isText || role == TargetRole) && !m_columns.appliesTo(shown->fields)))
        return {};
    const TrackerField *field = m_columns.trackerField(index.column());
    if (isText && field && m_columns.isRowFigure(index.column())) {
        const QString number = rowFigureText(m_rowFigures, *field, shown->id, QLocale());
        return role == Qt::DisplayRole || number.isEmpty() ? number : withUnit(number, field->unit);
    }
    const bool isSuspect = field && m_suspects.contains({shown->id, field->key});
    const UnusualValue *unlikely = unlikelyValue(*shown, index.column());
    switch (role) {
    case SuspectRole: return isSuspect;
    case UnlikelyRole: return unlikely != nullptr;
    case Qt::DisplayRole: return m_columns.text(index.column(), shown->fields, m_dateWatcher.today());
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: {
        QString text = m_columns.fullText(index.column(), shown->fields);
        if (role == Qt::ToolTipRole && index.column() == Note)
            text = noteExcerpt(text);
        if (isSuspect)
            text = tr("%1, suspect and left out of the figures").arg(text);
        if (unlikely)
            text += u'\n' + unlikely->question(QLocale());
        return text;
    }
    case TargetRole: return m_columns.compareWithTarget(index.column(), shown->fields);
    case EntryRole: return QVariant::fromValue(*shown);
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
        if (section == Day || section == Time)
            return Qt::DescendingOrder;
        return Qt::AscendingOrder;
    default: return {};
    }
}

} // namespace daybook
