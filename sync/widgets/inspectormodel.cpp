#include "sync/widgets/inspectormodel.h"

#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"

#include <QFont>
#include <QGuiApplication>

namespace daybook {

InspectorModel::InspectorModel(QList<Column> columns, QObject *parent)
    : QAbstractTableModel(parent),
      m_columns(std::move(columns))
{
}

void InspectorModel::setRelatedIds(const QSet<QUuid> &ids)
{
    m_relatedIds = ids;
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

int InspectorModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_keys.size());
}

int InspectorModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
}

QVariant InspectorModel::data(const QModelIndex &index, int role) const
{
    if (role == Qt::BackgroundRole && isRelated(index.row())) {
        QColor tint = severityColor(Severity::Information, QGuiApplication::palette());
        tint.setAlphaF(0.16F);
        return tint;
    }
    if (role == Qt::FontRole && m_columns.at(index.column()).typicalValue.isEmpty() &&
        isRelated(index.row())) {
        QFont font; // Color must not be the only cue.
        font.setBold(true);
        return font;
    }
    const QVariant value = cell(index.row(), index.column(), role);
    if (role != Qt::ToolTipRole)
        return value;
    return plainToolTip((value.isValid() ? value : data(index)).toString());
}

QVariant InspectorModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return m_columns.at(section).title;
}

void InspectorModel::replaceRows(const QList<qint64> &keys, const std::function<void()> &assign)
{
    Q_EMIT layoutAboutToBeChanged();
    const QList<qint64> previousKeys = std::exchange(m_keys, keys);
    assign();
    for (const QModelIndex &previous : persistentIndexList()) {
        const auto row = static_cast<int>(keys.indexOf(previousKeys.at(previous.row())));
        changePersistentIndex(previous, index(row, previous.column()));
    }
    Q_EMIT layoutChanged();
}

} // namespace daybook
