#pragma once

#include <DaybookSync/Query>

#include <QAbstractTableModel>
#include <QHash>
#include <QSet>

#include <memory>

namespace daybook {

class RecordSource;

/// Provides one row for each record that a Query selects. A subclass provides the columns; see RecordModel.
///
/// The model holds the id of every row, and loads the records by page into a bounded cache. The first rows
/// are available immediately. A worker thread scans for the complete list of ids, and does so again after
/// every change. The previous rows remain until the scan has finished. Changes do not reset the model, so
/// persistent indexes stay on their records. Lives on the thread of its source.
class DAYBOOKSYNC_EXPORT AbstractRecordModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// Number of rows that are available before the first scan.
    static constexpr int initialRowCount = 64;
    /// Number of records that are read together. The view waits for the read while it paints.
    static constexpr int pageSize = 16;
    static constexpr int maxCachedRows = 512;

    ~AbstractRecordModel() override; ///< Cancels a running scan and waits for it.

    /// Returns true while a scan is scheduled or running.
    bool isLoading() const;
    /// Returns the record in \p row and loads its page if necessary. Returns nothing if loading fails.
    std::optional<Record> record(int row) const;
    /// Returns the ids of all rows.
    const QList<RecordId> &ids() const;
    /// Returns the row of the record \p id, or -1 if it has none. Takes linear time.
    int rowOf(const RecordId &id) const;
    /// Returns the rows of those \p ids that have one, in ascending order. Reads the list of rows once.
    QList<int> rowsOf(const QSet<RecordId> &ids) const;
    /// Returns true if the record \p id exists and meets the query's conditions, even if it has no row yet.
    bool matchesFilter(const RecordId &id) const;

    int rowCount(const QModelIndex &parent = {}) const override;

public Q_SLOTS:
    /// Updates the rows of records that were added, edited or deleted, or whose sync status changed.
    ///
    /// Cached records are updated immediately. Rows are inserted, moved and removed immediately if there are
    /// few \p ids, and otherwise by the next scan. Ignores the ids of other collections.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Schedules a scan and reloads the cached records afterwards. Call this if the changed ids are unknown,
    /// for example after another process has written.
    void refresh();

Q_SIGNALS:
    void loaded(); ///< Emitted after the result of a scan has been applied.
    /// Emitted if the query is invalid or the source cannot be read. The model tries again after a delay,
    /// unless the query is invalid or the source is corrupt.
    void readFailed(const daybook::Error &error);

protected:
    /// \cond
    explicit AbstractRecordModel(QObject *parent);

    /// Replaces all rows with the first rows of \p query. Call it in a constructor, or between
    /// beginResetModel() and endResetModel(). The model is empty while \p source is null, and does not own
    /// it.
    void load(const RecordSource *source, const Query &query);
    /// Starts a scan for \p query, which must have the same collection as the previous query.
    void applyQuery(const Query &query);
    /// Works like recordsChanged(), but leaves inserting, moving and removing rows to the next scan.
    void reloadRecords(const QList<RecordId> &ids);
    /// Replaces the list of rows with \p ids immediately. The next scan removes an id that the query does not
    /// select, unless keptRecords() contains it.
    void setIds(const QList<RecordId> &ids);
    /// Emits dataChanged() for the rows from \p first to \p last. Does nothing if the range is empty.
    void emitRowsChanged(int first, int last);
    /// Reports that the records in these rows may have changed. \p previous has the records that were cached
    /// before the change. The default calls emitRowsChanged().
    virtual void emitRecordsChanged(int first, int last, const QHash<RecordId, Record> &previous);
    /// Returns the last known state of the records that keep their rows even if the query no longer selects
    /// them. The model shows that state if the source lacks the record.
    virtual QHash<RecordId, Record> keptRecords() const;
    /// Schedules the removal of unneeded rows. Call this if keptRecords() may have lost a record.
    void releaseKeptRows();
    /// \endcond

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
