#pragma once

#include "models/entry/entrysource.h"
#include "models/items/datewatcher.h"
#include "models/items/entrycolumns.h"
#include "sync/store/rowupdate.h"

#include <QAbstractTableModel>
#include <QCache>
#include <QElapsedTimer>
#include <QFutureWatcher>
#include <QThreadPool>
#include <QTimer>

namespace daybook {

/// A table of one account's entries that can be filtered and sorted.
///
/// The model holds the id of every row, and loads the entries by page into a bounded cache. The constructor
/// reads the first rows. A worker thread scans for the complete list of ids, and does so again after every
/// change. The previous rows remain until the scan has finished. The model is never reset, so persistent
/// indexes stay on their entries. Lives on the thread of its source.
class EntryTableModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// Each of the additionalEntryFields() has a column, starting at FirstExtraColumn.
    ///
    /// If the filter selects a tracker, Value holds only its primary value, and each further visible field
    /// has a column at the end.
    enum Column : int { Badge, Day, Time, Category, Value, Note, FirstExtraColumn };
    enum Role {
        EntryRole = Qt::UserRole, ///< daybook::Entry
        IdRole,                   ///< daybook::RecordId
        SyncStatusRole,           ///< daybook::SyncStatus
        TargetRole,               ///< int: see EntryColumns::compareWithTarget()
    };

    /// Number of rows that are available immediately after construction.
    static constexpr int initialRowCount = 64;
    /// Number of entries that are read together. The view waits for the read while it paints.
    static constexpr int pageSize = 16;
    static constexpr int maxCachedRows = 512;

    /// \p source and \p clock must outlive the model.
    EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent = nullptr);
    ~EntryTableModel() override; ///< Cancels a running scan and waits for it.

    const EntryFilter &filter() const { return m_filter; }
    void setFilter(const EntryFilter &filter);
    void setTrackers(const TrackerList &trackers);
    /// Sets the rules for the day of an entry and for "Today". Does not change EntryFilter::dayStartHour.
    void setCalendar(const Calendar &calendar);
    const EntryColumns &columns() const { return m_columns; }
    /// Returns the order. It reverts to the default if the sorted column disappears or shows another field.
    const EntryOrder &order() const { return m_order; }
    void sort(int column, Qt::SortOrder direction = Qt::AscendingOrder) override;
    /// Returns true while a scan is scheduled or running.
    bool isLoading() const { return m_needsScan || m_isScanning; }

    /// Returns the entry in \p row and loads its page if necessary. Returns nothing if loading fails.
    std::optional<Entry> entry(int row) const;
    /// Returns the ids of all rows.
    const QList<RecordId> &ids() const { return m_ids; }
    /// Reads the entries \p ids without caching them. See EntrySource::entriesById().
    Result<QList<Entry>> readEntries(const QList<RecordId> &ids) const { return m_source.entriesById(ids); }
    /// Returns the row of the entry \p id, or -1 if it has none. Takes linear time.
    int rowOf(const RecordId &id) const { return static_cast<int>(m_ids.indexOf(id)); }
    /// Returns the rows of those \p ids that have one, in ascending order. Reads the list of rows once.
    QList<int> rowsOf(const QSet<RecordId> &ids) const;
    /// Returns true if the source has the entry \p id and it matches the filter, even if it has no row yet.
    bool matchesFilter(const RecordId &id) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

public Q_SLOTS:
    /// Updates the rows of entries that were added, edited or deleted, or whose sync status changed.
    ///
    /// Cached entries are updated immediately. Rows are inserted, moved and removed immediately if there are
    /// few \p ids, and otherwise by the next scan. Ignores the ids of trackers and settings.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Schedules a scan and reloads the cached entries afterwards. Call this if the changed ids are unknown,
    /// for example after another process has written.
    void refresh();

Q_SIGNALS:
    void loaded(); ///< Emitted after the result of a scan has been applied.
    /// Emitted if the source cannot be read. The model tries again after a delay, unless it is corrupt.
    void readFailed(const daybook::Error &error);

private:
    std::optional<Entry> readEntry(const RecordId &id) const;
    void loadPage(int row) const;
    void setColumns(const EntryColumns &columns);
    void reportError(const Error &error) const;
    void emitRowsChanged(int first, int last);

    void updateRow(const RecordId &id, const std::optional<Entry> &entry);
    int sortedRow(const Entry &entry, int currentRow) const;

    void scheduleScan();
    void restartScan();
    void startScan();
    void finishScan();
    void applyUpdate(const RowUpdate &update);

    const EntrySource &m_source;
    EntryFilter m_filter;
    EntryColumns m_columns;
    int m_sortColumn = -1;
    EntryOrder m_order;
    EntryOrder m_rowOrder; ///< the order of m_ids; differs from m_order until a scan has finished
    QList<RecordId> m_ids;
    int m_blankRowCount = 0; ///< rows after m_ids, which exist only during applyUpdate()
    /// An empty value marks an entry that could not be read, so that painting does not query it repeatedly.
    mutable QCache<RecordId, std::optional<Entry>> m_cache{maxCachedRows};
    bool m_isCacheStale = false;
    bool m_needsScan = false;
    bool m_isScanning = false;
    QThreadPool m_scanThread; ///< separate from the global pool, which an import can occupy for minutes
    QFutureWatcher<Result<RowUpdate>> m_scan;
    QElapsedTimer m_scanDuration;
    QTimer m_scanDelay; ///< no scan starts while this timer is active
    DateWatcher m_dateWatcher;
};

} // namespace daybook
