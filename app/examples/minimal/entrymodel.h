#pragma once

#include "store.h"

#include <QAbstractTableModel>

namespace minimal {

/// A read-only table of entries, newest first.
class EntryModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { TextColumn, StateColumn, ErrorColumn, ColumnCount };
    enum Role { SyncStateRole = Qt::UserRole }; ///< the SyncState of the row

    /// Replaces the rows. Views keep their selection, unless an entry is removed or moved.
    void setEntries(const QList<Entry> &entries);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QList<Entry> m_entries;
};

} // namespace minimal
