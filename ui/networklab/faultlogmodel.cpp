#include "ui/networklab/faultlogmodel.h"

#include "ui/networklab/faulttext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/widgetutils.h"

#include <QIcon>
#include <QLocale>

#include <algorithm>

namespace daybook {

HitLog::HitLog(const Clock &clock, QObject *parent) : QAbstractTableModel(parent), m_clock(clock) {}

void HitLog::add(const Hit &hit)
{
    const int end = rowCount();
    beginInsertRows({}, end, end);
    m_hits.push_back(hit);
    endInsertRows();
    if (end < capacity)
        return;
    beginRemoveRows({}, 0, 0);
    m_hits.pop_front();
    endRemoveRows();
}

void HitLog::clear()
{
    beginResetModel();
    m_hits.clear();
    endResetModel();
}

QString HitLog::text(QList<int> rows) const
{
    std::sort(rows.begin(), rows.end());
    QString text;
    for (const int row : rows) {
        const Hit &hit = m_hits[static_cast<size_t>(row)];
        const QStringList cells{toUtcDateTime(hit.at).toString(Qt::ISODateWithMs), hit.request, hit.fault,
                                hit.operationId};
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    return text;
}

int HitLog::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_hits.size());
}

int HitLog::columnCount(const QModelIndex &parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant HitLog::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Hit &hit = m_hits[static_cast<size_t>(index.row())];
    if (role == Qt::DisplayRole)
        return shown(hit, index.column());
    if (role == Qt::DecorationRole && index.column() == Fault)
        return glyph(faultGlyph(hit.fault), Tone::Caution);
    if (role == Qt::ToolTipRole)
        return plainToolTip(index.column() == Fault ? hit.fault : shown(hit, index.column()));
    return {};
}

QString HitLog::shown(const Hit &hit, int column) const
{
    switch (column) {
    case Time: return timeText(hit.at);
    case Request: return hit.request;
    case Fault: return faultEffect(hit.fault);
    case Operation: return hit.operationId;
    default: return {};
    }
}

/// To the millisecond, since retries come close together; with its date where that is not today's.
QString HitLog::timeText(Instant at) const
{
    const QDateTime moment = toUtcDateTime(at).toLocalTime();
    const QString time = moment.toString(QStringLiteral("HH:mm:ss.zzz"));
    const bool today = moment.date() == toUtcDateTime(m_clock.now()).toLocalTime().date();
    return today ? time : QLocale().toString(moment.date(), QLocale::ShortFormat) + QLatin1Char(' ') + time;
}

QVariant HitLog::headerData(int section, Qt::Orientation orientation, int role) const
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
    case Fault: return tr("What it met");
    case Operation: return tr("Operation");
    default: return {};
    }
}

} // namespace daybook
