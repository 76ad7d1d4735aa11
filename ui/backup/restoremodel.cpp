#include "ui/backup/restoremodel.h"

#include "models/entry/fieldtext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/entrytext.h"

namespace daybook {

using namespace Qt::StringLiterals;

void RestoreModel::setDifferences(const QList<RestoreDifference> &differences)
{
    beginResetModel();
    m_differences = differences;
    m_selectedIds.clear();
    endResetModel();
}

void RestoreModel::setAllSelected(bool isSelected)
{
    if (m_differences.isEmpty())
        return;
    m_selectedIds.clear();
    if (isSelected) {
        for (const RestoreDifference &difference : std::as_const(m_differences))
            m_selectedIds += difference.saved.id;
    }
    Q_EMIT dataChanged(index(0, RecordColumn), index(rowCount() - 1, RecordColumn), {Qt::CheckStateRole});
}

int RestoreModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_differences.size());
}

int RestoreModel::columnCount(const QModelIndex &parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant RestoreModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Record"), tr("In the Backup"), tr("Now")}.value(section);
}

Qt::ItemFlags RestoreModel::flags(const QModelIndex &index) const
{
    return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, index.column() == RecordColumn);
}

QVariant RestoreModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    if (role == Qt::CheckStateRole && index.column() == RecordColumn) {
        const bool isSelected = m_selectedIds.contains(m_differences[index.row()].saved.id);
        return int(isSelected ? Qt::Checked : Qt::Unchecked);
    }
    if (role == Qt::DisplayRole)
        return noteExcerpt(text(index)).replace(u'\n', u" · "_s);
    if (role == Qt::ToolTipRole)
        return plainToolTip(noteExcerpt(text(index)));
    return {};
}

bool RestoreModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || index.column() != RecordColumn)
        return false;
    const RecordId &id = m_differences.at(index.row()).saved.id;
    if (value.toInt() == Qt::Checked)
        m_selectedIds += id;
    else
        m_selectedIds -= id;
    Q_EMIT dataChanged(index, index, {Qt::CheckStateRole});
    return true;
}

QString RestoreModel::text(const QModelIndex &index) const
{
    const Record &saved = m_differences[index.row()].saved;
    const std::optional<Fields> &current = m_differences[index.row()].current;
    if (index.column() == RecordColumn) {
        if (!holdsEntries(saved.collection))
            return recordTitle(saved, m_trackers);
        return m_trackers.forId(EntryFields::from(saved.fields).trackerId).title() + u'\n' +
               recordedAtText(saved.collection, saved.fields, {});
    }
    const auto linesOf = [&](const Fields &fields) {
        return recordText(saved.collection, fields, m_trackers, {}).split(u'\n');
    };
    QStringList lines = linesOf(saved.fields);
    QStringList otherLines = current ? linesOf(*current) : QStringList{tr("Deleted")};
    if (index.column() == CurrentColumn)
        lines.swap(otherLines);
    if (lines != otherLines)
        lines.removeIf([&otherLines](const QString &line) { return otherLines.contains(line); });
    return fieldText(lines.isEmpty() ? FieldValue() : lines.join(u'\n'), {});
}

} // namespace daybook
