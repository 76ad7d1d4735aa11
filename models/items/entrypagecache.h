#pragma once

#include "models/entry/entrysource.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <vector>

namespace daybook {

/// Caches pages of a long entry list, together with its row count and anchors for seeking.
///
/// The least recently used pages are evicted. The cache does not read from the source.
class EntryPageCache
{
public:
    static constexpr int pageSize = 128; ///< Rows per read. Insertions can grow a page to twice this size.
    static constexpr int maxPages = 32;

    /// A known position in the list: \c rowCount rows sort at or before the key \c last. It remains valid if
    /// the entry with that key is deleted.
    struct Anchor
    {
        int rowCount = 0;
        std::optional<EntryKey> last; ///< Empty at the top of the list.
    };

    /// A range of uncached rows.
    struct Gap
    {
        int first = 0;
        int length = 0;
        Anchor above; ///< The position from which to read the range.
    };

    /// Clears the cache and stores \p firstPage. If the page is full, the end of the list is unknown.
    void reset(QList<Entry> firstPage);
    /// Marks size() as the full length of the list.
    void setEndKnown() { m_endKnown = true; }

    int size() const { return m_size; }
    int cachedCount() const;
    /// Returns the entry in \p row and marks its page as used, or returns null if it is not cached. The
    /// pointer is valid until the cache changes.
    const Entry *find(int row);
    bool contains(int row) const;
    bool contains(const ClientEntryId &id) const { return m_ids.contains(id); }
    /// Returns the entry in \p row, which must be cached.
    const Entry &at(int row) const;
    QHash<ClientEntryId, int> rowsById() const;
    /// Returns the range of at most pageSize uncached rows that contains \p row.
    Gap gapAt(int row) const;
    /// Stores the \p entries that were read for \p gap.
    ///
    /// Returns false, without storing anything, if their number differs from the length of the gap, they do
    /// not sort between the adjacent pages, or an entry is already cached. Each case means that the source
    /// has changed without notification.
    bool fill(const Gap &gap, QList<Entry> entries);

    /// Returns the row that \p key has or would have, or nothing if that position is among uncached rows.
    std::optional<int> rowForKey(const EntryKey &key) const;
    /// Returns the nearest anchor at or above \p key.
    Anchor anchorAbove(const EntryKey &key) const;
    /// Returns the next anchor below \p anchor, or nothing if the list is not known further.
    ///
    /// The last anchor marks the end of the list and has no key. The rows between the two anchors are either
    /// all cached or all uncached.
    std::optional<Anchor> anchorBelow(const Anchor &anchor) const;
    void addAnchor(const Anchor &anchor);
    /// Returns the position that RowCounter has reached. Insertions and removals above it adjust it.
    const Anchor &countProgress() const { return m_countProgress; }
    void setCountProgress(const Anchor &anchor) { m_countProgress = anchor; }

    /// Protects the page that contains \p id from eviction.
    void pin(const std::optional<ClientEntryId> &id) { m_pinnedId = id; }

    void replace(int row, const Entry &entry);
    /// Inserts and caches adjacent \p entries. None of them may be cached already.
    void insert(int row, const QList<Entry> &entries);
    /// Inserts \p count uncached rows directly below \p anchor.
    void insertUncached(const Anchor &anchor, int count);
    void remove(int row, int count);
    /// Appends \p count uncached rows. An anchor at or below the new end must exist.
    void append(int count) { m_size += count; }

private:
    struct Page
    {
        int first = 0;
        QList<Entry> entries;
        quint64 lastUsed = 0;

        int end() const { return first + static_cast<int>(entries.size()); }
        Anchor top() const { return {first, keyBefore(keyOf(entries.first()))}; }
        Anchor bottom() const { return {end(), keyOf(entries.last())}; }
    };
    using Pages = std::vector<Page>;

    Pages::const_iterator pageAtOrAbove(int row) const;
    Page &pageForRow(int row);
    void addIds(const QList<Entry> &entries);
    void removeIds(const QList<Entry> &entries);
    /// Moves the pages that start at or after \p row by \p delta, and each anchor by \p anchorDelta.
    void shift(int row, int delta, const std::function<int(const Anchor &)> &anchorDelta);
    void splitLargePages();
    void evictPages();

    Pages m_pages;                 ///< Sorted by first row. Pages are non-empty and do not overlap.
    QSet<ClientEntryId> m_ids;     ///< The ids of all cached entries.
    std::vector<Anchor> m_anchors; ///< Sorted from top to bottom.
    Anchor m_countProgress;
    std::optional<ClientEntryId> m_pinnedId;
    int m_size = 0;
    bool m_endKnown = true;
    quint64 m_useCounter = 0;
};

} // namespace daybook
