#pragma once

#include "models/tracker/trackerlist.h"
#include "ui/presentation/largelist.h"

#include <DaybookSync/RecordDetails>

#include <QAbstractTableModel>

namespace daybook {

/// Lists deleted entries with their values and the time of their deletion.
class DeletedEntryModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { EntryColumn, TimeColumn, DeletedColumn, DetailsColumn, ColumnCount };

    explicit DeletedEntryModel(QObject *parent = nullptr) : QAbstractTableModel(parent) {}

    /// Replaces the rows. \p trackers provides the names and units.
    void setEntries(const LargeList<DeletedRecord> &entries, const TrackerList &trackers);
    RecordId idAt(int row) const { return m_entries->at(row).id; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    LargeList<DeletedRecord> m_entries = makeLargeList(QList<DeletedRecord>());
    TrackerList m_trackers;
};

} // namespace daybook
