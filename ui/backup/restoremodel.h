#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/RestoreReport>

#include <QAbstractTableModel>

namespace daybook {

/// Lists the records that were changed or deleted since a backup, with a check box that selects each.
class RestoreModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { RecordColumn, BackupColumn, CurrentColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void setTrackers(const TrackerList &trackers) { m_trackers = trackers; } ///< for later differences
    void setDifferences(const QList<RestoreDifference> &differences);        ///< selects none
    void setAllSelected(bool isSelected);
    const QSet<RecordId> &selectedIds() const { return m_selectedIds; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

private:
    QString text(const QModelIndex &index) const;

    TrackerList m_trackers;
    QList<RestoreDifference> m_differences;
    QSet<RecordId> m_selectedIds;
};

} // namespace daybook
