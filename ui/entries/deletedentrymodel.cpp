#include "ui/entries/deletedentrymodel.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/entrytext.h"

namespace daybook {

void DeletedEntryModel::setEntries(const LargeList<DeletedRecord> &entries, const TrackerList &trackers)
{
    beginResetModel();
    m_entries = entries;
    m_trackers = trackers;
    endResetModel();
}

int DeletedEntryModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_entries->size());
}

int DeletedEntryModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant DeletedEntryModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole))
        return {};
    const Revision &revision = m_entries->at(index.row()).revision;
    const QLocale locale;
    if (role == Qt::ToolTipRole)
        return plainToolTip(noteExcerpt(recordText(entryCollection(), revision.fields, m_trackers, locale)));
    switch (index.column()) {
    case EntryColumn: return headlineText(entryCollection(), revision.fields, m_trackers, locale);
    case TimeColumn: return recordedAtText(entryCollection(), revision.fields, locale);
    case DeletedColumn:
        return locale.toString(toUtcDateTime(revision.replacedAt).toLocalTime(), dateTimeFormat(locale));
    default:
        return noteExcerpt(detailLines(entryCollection(), revision.fields, m_trackers, locale).join(u" · "))
            .simplified();
    }
}

QVariant DeletedEntryModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Entry"), tr("Time"), tr("Deleted"), tr("Details")}.value(section);
}

} // namespace daybook
