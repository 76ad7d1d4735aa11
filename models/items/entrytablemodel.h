#pragma once

#include "models/items/datewatcher.h"
#include "models/items/entrycolumns.h"
#include "models/query/entryfilter.h"
#include "models/tracker/unusualvalue.h"

#include <DaybookSync/AbstractRecordModel>
#include <DaybookSync/RecordSource>

#include <QSet>

namespace daybook {

/// A table of one account's entries that can be filtered and sorted.
class EntryTableModel final : public AbstractRecordModel
{
    Q_OBJECT

public:
    /// Each of the additionalEntryFields() has a column, starting at FirstExtraColumn.
    ///
    /// If the filter selects a tracker, Value holds only its primary value, and each further visible field
    /// has a column at the end.
    enum Column : int { Badge, Day, Time, TrackerName, Value, Note, FirstExtraColumn };
    enum Role {
        EntryRole = Qt::UserRole, ///< daybook::Entry
        SyncStatusRole,           ///< daybook::SyncStatus
        TargetRole,               ///< int: see EntryColumns::compareWithTarget()
        SuspectRole,              ///< true if the cell has a value that the figures leave out as suspect
        UnlikelyRole,             ///< true if the cell has an unlikely value that no user has confirmed
        SearchRole,               ///< QString: EntryFilter::search, if the column is searched
    };

    /// \p source and \p clock must outlive the model.
    EntryTableModel(const RecordSource &source, const Clock &clock, QObject *parent = nullptr);

    const EntryFilter &filter() const { return m_filter; }
    void setFilter(const EntryFilter &filter);
    void setTrackers(const TrackerList &trackers);
    /// Sets the rules for the day of an entry and for "Today". Does not change EntryFilter::dayStartHour.
    void setCalendar(const Calendar &calendar);
    /// Marks the readings \p suspects, each of which is an entry with the key of a field.
    void setSuspectReadings(const QSet<std::pair<RecordId, QString>> &suspects);
    bool isSuspect(const RecordId &id, const QString &fieldKey) const
    {
        return m_suspects.contains({id, fieldKey});
    }
    /// Marks the values of \p entries, and adds their questions to the tool tips. An edit removes the mark.
    void setUnlikelyEntries(const QList<UnlikelyEntry> &entries);
    /// Provides the values of the columns for which EntryColumns::isRowFigure() is true.
    void setRowFigures(const RowFigures &figures);
    const EntryColumns &columns() const { return m_columns; }
    /// Returns the order. It reverts to the default if the sorted column disappears or shows another field.
    const EntryOrder &order() const { return m_order; }
    void sort(int column, Qt::SortOrder direction = Qt::AscendingOrder) override;

    /// Returns the entry in \p row and loads its page if necessary. Returns nothing if loading fails.
    std::optional<Entry> entry(int row) const;
    /// Reads the entries \p ids without caching them. See RecordSource::recordsById().
    Result<QList<Entry>> readEntries(const QList<RecordId> &ids) const;
    /// Returns a function that lists the entries for \p filter in a worker thread.
    RecordSource::IdScan idScan(const EntryFilter &filter) const { return m_source.idScan(filter.toQuery()); }

    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    void setColumns(const EntryColumns &columns);
    const UnusualValue *unlikelyValue(const Entry &entry, int column) const;

    const RecordSource &m_source;
    EntryFilter m_filter;
    EntryColumns m_columns;
    QSet<std::pair<RecordId, QString>> m_suspects;
    QHash<RecordId, UnlikelyEntry> m_unlikelyEntries;
    RowFigures m_rowFigures;
    int m_sortColumn = -1;
    EntryOrder m_order;
    /// The last result of entry(). A view requests many roles and columns of one row in succession.
    mutable std::pair<Record, Entry> m_converted;
    DateWatcher m_dateWatcher;
};

} // namespace daybook
