#pragma once

#include "models/entry/entrysource.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <vector>

namespace daybook {

/// What is known of a long list: how many rows it has, which entries stand in some of them, and where in
/// between a row can be found again. Entries are held in pages of neighbours, of which the least recently
/// used are forgotten. It reads nothing itself.
class EntryPageCache
{
public:
    static constexpr int pageSize = 128; ///< what is read at once; a page grows to twice that by insertions
    static constexpr int maxPages = 32;

    /// A place in the list: so many rows stand at or above that key. Stays true when the entry with the key
    /// is gone.
    struct Anchor
    {
        int rows = 0;
        std::optional<EntryKey> last; ///< empty at the top of the list
    };

    /// Rows that are not in memory.
    struct Gap
    {
        int first = 0;
        int length = 0;
        Anchor above; ///< where reading them starts
    };

    /// Forgets everything; the list now starts with \p firstPage. A full page is not known to be all.
    void reset(QList<Entry> firstPage);
    /// The list is as long as size() says.
    void setEndKnown() { m_endKnown = true; }

    int size() const { return m_size; }
    /// How many entries are in memory.
    int cachedCount() const;
    /// Null where the row is not in memory; otherwise it counts as used. The pointer lives until the next
    /// change.
    const Entry *find(int row);
    bool contains(int row) const;
    /// Wherever it stands.
    bool contains(const ClientEntryId &id) const { return m_ids.contains(id); }
    /// An entry that is in memory.
    const Entry &at(int row) const;
    QHash<ClientEntryId, int> rowsById() const;
    /// The page's worth of missing rows to read for \p row.
    Gap gapAt(int row) const;
    /// Takes in what was read for a gap. False, and nothing is taken, where it does not fit between its
    /// neighbours or has an entry that is held elsewhere: the list changed without this window being told.
    bool fill(const Gap &gap, QList<Entry> entries);

    /// The row an entry with \p key has or would get; empty where that lies among rows not in memory.
    std::optional<int> rowForKey(const EntryKey &key) const;
    /// The lowest known place that is not below \p key.
    Anchor anchorAbove(const EntryKey &key) const;
    /// The next known place below \p mark, in the end the end of the list, which has no key; empty where the
    /// list is not known any further. Between the two either all rows are in memory or none.
    std::optional<Anchor> anchorBelow(const Anchor &anchor) const;
    void addAnchor(const Anchor &anchor);
    /// How far the list has been counted; moves along with the rows above it.
    const Anchor &countProgress() const { return m_countProgress; }
    void setCountProgress(const Anchor &anchor) { m_countProgress = anchor; }

    /// This entry stays in memory, so that its row is always known.
    void pin(const std::optional<ClientEntryId> &id) { m_pinnedId = id; }

    void replace(int row, const Entry &entry);
    /// Rows that stand together in the list, none of them held so far; they are in memory afterwards.
    void insert(int row, const QList<Entry> &entries);
    /// Rows right below \p mark of which nothing but the number is known.
    void insertUncached(const Anchor &anchor, int count);
    void remove(int row, int count);
    /// More rows at the end, up to a mark that has been added below it.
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
    /// Moves the pages that start at \p row or below, and each mark by what \p anchorDelta says of it.
    void shift(int row, int delta, const std::function<int(const Anchor &)> &anchorDelta);
    void splitLargePages();
    void evictPages();

    Pages m_pages;                 ///< by first row, never overlapping, never empty
    QSet<ClientEntryId> m_ids;     ///< the entries of all pages, each once
    std::vector<Anchor> m_anchors; ///< from top to bottom
    Anchor m_countProgress;
    std::optional<ClientEntryId> m_pinnedId;
    int m_size = 0;
    bool m_endKnown = true;
    quint64 m_useCounter = 0;
};

} // namespace daybook
