#pragma once

#include "models/items/datewatcher.h"
#include "models/items/entrypagecache.h"
#include "models/items/rowcounter.h"

#include <QAbstractTableModel>
#include <QTimer>

namespace daybook {

/// The entries of one account, newest first, as a table that never holds more than a window of them. The
/// first page is there at once; the rows that follow come in while they are counted, from a moment after
/// somebody looked at it.
/// **Thread:** that of its source, which must outlive it.
class EntryTableModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Badge, Day, Time, Category, Value, Note, ColumnCount };
    enum Role {
        EntryRole = Qt::UserRole, ///< the whole daybook::Entry
        IdRole,                   ///< daybook::ClientEntryId
        KeyRole,                  ///< daybook::EntryKey
        SyncStatusRole,           ///< daybook::SyncStatus
        DayStartRole,             ///< bool: the row above shows another day, or there is none
    };

    /// Borrows both.
    EntryTableModel(const EntrySource &source, const Clock &clock, QObject *parent = nullptr);

    const EntryFilter &filter() const { return m_filter; }
    void setFilter(const EntryFilter &filter);

    /// Reads the row if it is not in memory; empty where that fails.
    std::optional<Entry> entry(int row) const;
    /// How many entries are in memory.
    int loadedRows() const { return m_cache.cachedCount(); }

    /// Where the entry stands; nothing where the filter hides it.
    std::optional<EntryKey> visibleKey(const ClientEntryId &id) const;
    /// Its row stays known until there is another one, so that whoever selected it does not get a neighbour.
    void pin(const std::optional<ClientEntryId> &id) { m_cache.pin(id); }
    /// Where a count is due, it does not wait: rows are right then. See RowCounter::finishCounting().
    void finishCounting() { m_counter->finishCounting(); }
    /// Looks for an entry, also where the list is not known so far; found() follows.
    void seek(const EntryKey &key);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

public Q_SLOTS:
    /// These entries were added, edited, deleted or got another badge. Rows in memory change one by one, and
    /// only those that have to, where they are many piece by piece; what became of rows not in memory is
    /// found out by counting, a little later.
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    /// Something changed that nobody named, in another process say: the rows in memory and the newest entries
    /// are compared with the source as in entriesChanged(), a little later.
    void refresh();

Q_SIGNALS:
    void seekFinished(const std::optional<int> &row); ///< empty where the list does not show the entry
    /// The source could not be read; rows may be missing until the next change.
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
    mutable bool m_isStale = false; ///< the list changed unheard: nothing is read before it was counted
    mutable bool m_countOnFirstAccess = false; ///< so that the first paint never waits for a count
    RowCounter *m_counter;
    QList<ClientEntryId> m_pendingChanges; ///< and not looked at so far
    QTimer *m_changeTimer;
    QTimer *m_refreshTimer; ///< refreshes asked for meanwhile are one
    DateWatcher *m_dateWatcher;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::EntryKey)
