#include "ui/networklab/faultlogmodel.h"

#include "ui/networklab/faulttext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/widgetutils.h"

#include <QIcon>
#include <QLocale>

#include <algorithm>

namespace daybook {

FaultLogModel::FaultLogModel(const Clock &clock, QObject *parent)
    : QAbstractTableModel(parent),
      m_clock(clock)
{
}

void FaultLogModel::append(const FaultLogEntry &entry)
{
    const int end = rowCount();
    beginInsertRows({}, end, end);
    m_entries.push_back(entry);
    endInsertRows();
    if (end < capacity)
        return;
    beginRemoveRows({}, 0, 0);
    m_entries.pop_front();
    endRemoveRows();
}

void FaultLogModel::clear()
{
    beginResetModel();
    m_entries.clear();
    endResetModel();
}

QString FaultLogModel::toText(QList<int> rows) const
{
    std::sort(rows.begin(), rows.end());
    QString text;
    for (const int row : rows) {
        const FaultLogEntry &entry = m_entries[static_cast<size_t>(row)];
        const QStringList cells{toUtcDateTime(entry.time).toString(Qt::ISODateWithMs), entry.request,
                                entry.fault, entry.operationId};
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    return text;
}

int FaultLogModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_entries.size());
}

int FaultLogModel::columnCount(const QModelIndex &parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant FaultLogModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const FaultLogEntry &entry = m_entries[static_cast<size_t>(index.row())];
    if (role == Qt::DisplayRole)
        return displayText(entry, index.column());
    if (role == Qt::DecorationRole && index.column() == Fault)
        return themedIcon(faultIconName(entry.fault), Severity::Warning);
    if (role == Qt::ToolTipRole)
        return plainToolTip(index.column() == Fault ? entry.fault : displayText(entry, index.column()));
    return {};
}

QString FaultLogModel::displayText(const FaultLogEntry &entry, int column) const
{
    switch (column) {
    case Time: return timeText(entry.time);
    case Request: return entry.request;
    case Fault: return faultEffectText(entry.fault);
    case Operation: return entry.operationId;
    default: return {};
    }
}

/// Includes milliseconds, because retries follow each other closely. Includes the date unless it is today.
QString FaultLogModel::timeText(Instant instant) const
{
    const QDateTime localTime = toUtcDateTime(instant).toLocalTime();
    const QString time = localTime.toString(QStringLiteral("HH:mm:ss.zzz"));
    const bool isToday = localTime.date() == toUtcDateTime(m_clock.now()).toLocalTime().date();
    return isToday ? time
                   : QLocale().toString(localTime.date(), QLocale::ShortFormat) + QLatin1Char(' ') + time;
}

QVariant FaultLogModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant(Qt::AlignLeft | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Time: return tr("Time");
    case Request: return tr("Request");
    case Fault: return tr("Fault");
    case Operation: return tr("Operation");
    default: return {};
    }
}

} // namespace daybook
