#pragma once

#include "models/items/datewatcher.h"
#include "models/items/entrypagecache.h"
#include "models/items/rowcounter.h"

#include <QAbstractTableModel>
#include <QTimer>

namespace daybook {

/// A table of one account's entries, newest first, that caches a bounded number of rows.
///
/// The first page is available immediately. Shortly after the first access, the remaining rows are counted
/// and appended incrementally. Lives on the thread of its source.
class EntryTableModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Badge, Day, Time, Category, Value, Note, ColumnCount };
    enum Role {
        EntryRole = Qt::UserRole, ///< daybook::Entry
        IdRole,                   ///< daybook::ClientEntryId
        KeyRole,                  ///< daybook::EntryKey
        SyncStatusRole,           ///< daybook::SyncStatus
        DayStartRole,             ///< bool: true for the first row of each day.
    };

    /// \p source and \p clock must outlive the model.
    EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent = nullptr);

    const EntryFilter &filter() const { return m_filter; }
    void setFilter(const EntryFilter &filter);

    /// Returns the entry in \p row and loads its page if necessary. Returns nothing if loading fails.
    std::optional<Entry> entry(int row) const;
    /// Returns the number of cached entries.
    int cachedRowCount() const { return m_cache.cachedCount(); }

    /// Returns the sort key of the entry, or nothing if it does not exist or the filter hides it.
    std::optional<EntryKey> visibleKey(const ClientEntryId &id) const;
    /// Keeps the entry \p id cached until another entry is pinned, so that a selection stays on it.
    void pin(const std::optional<ClientEntryId> &id) { m_cache.pin(id); }
    /// Completes any pending row count synchronously. See RowCounter::finishCounting().
    void finishCounting() { m_counter->finishCounting(); }
    /// Looks up the row of \p key, including rows that are not counted yet, and emits seekFinished().
    void seek(const EntryKey &key);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

public Q_SLOTS:
    /// Updates the rows of entries that were added, edited or deleted, or whose sync status changed.
    ///
    /// Cached rows are updated individually; long lists are processed in batches. Changes to uncached rows
    /// are found by a later count.
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    /// Schedules a comparison of the cached rows and the first page with the source. Call this if the changed
    /// ids are unknown, for example after another process has written.
    void refresh();

Q_SIGNALS:
    void seekFinished(const std::optional<int> &row); ///< \p row is empty if the entry is not in the list.
    /// Emitted if the source cannot be read. Rows may be missing until the next change.
    void readFailed(const daybook::Error &error);

private:
    const Entry *loadRow(int row) const;
    bool startsDay(int row) const;
    void reportError(const Error &error) const;
    void resetFromSource();
    void applyNextBatch();
    void applyChanges(const QList<ClientEntryId> &ids);
    void emitRowChanged(int row);
    void emitDayStartChanged(int row);
    void removeCachedRows(QList<int> rows);
    void moveEntry(const Entry &entry);
    bool insertEntries(QList<Entry> entries);
    void reload();
    void refreshDayLabels();
    std::optional<int> rowForKey(const EntryKey &key);
    void appendRows(int count);
    void handleCountMismatch(const EntryPageCache::Anchor &from, int cachedCount, int actualCount);
    void reconcileCachedRows(const EntryPageCache::Anchor &from, int cachedCount, int actualCount);
    void handleCountFinished();
    void tryFinishSeek(bool isCountComplete);

    const EntrySource &m_source;
    EntryFilter m_filter;
    mutable EntryPageCache m_cache;
    std::optional<EntryKey> m_seekKey;
    mutable bool m_isStale = false; ///< An unreported change was detected. No page loads until a recount.
    /// Defers counting, so that it does not delay the first paint.
    mutable bool m_countOnFirstAccess = false;
    RowCounter *m_counter;
    QList<ClientEntryId> m_pendingChanges;
    QTimer *m_changeTimer;
    QTimer *m_refreshTimer; ///< Coalesces calls to refresh().
    DateWatcher *m_dateWatcher;
};

} // namespace daybook
