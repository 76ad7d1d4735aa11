#include "models/items/entrypagecache.h"

#include <algorithm>

namespace daybook {

namespace {

bool isBelow(const EntryKey &key, const EntryPageCache::Anchor &anchor)
{
    return !anchor.last || comesBefore(*anchor.last, key);
}

} // namespace

void EntryPageCache::reset(QList<Entry> firstPage)
{
    m_size = static_cast<int>(firstPage.size());
    m_endKnown = m_size < pageSize;
    m_pages.clear();
    m_ids.clear();
    m_anchors.clear();
    m_countProgress = {};
    addIds(firstPage);
    if (m_size > 0)
        m_pages.push_back({0, std::move(firstPage), ++m_useCounter});
}

void EntryPageCache::addIds(const QList<Entry> &entries)
{
    for (const Entry &entry : entries)
        m_ids.insert(entry.id);
}

void EntryPageCache::removeIds(const QList<Entry> &entries)
{
    for (const Entry &entry : entries)
        m_ids.remove(entry.id);
}

int EntryPageCache::cachedCount() const
{
    int count = 0;
    for (const Page &page : m_pages)
        count += page.end() - page.first;
    return count;
}

EntryPageCache::Pages::const_iterator EntryPageCache::pageAtOrAbove(int row) const
{
    const auto next = std::upper_bound(m_pages.begin(), m_pages.end(), row,
                                       [](int value, const Page &page) { return value < page.first; });
    return next == m_pages.begin() ? m_pages.end() : std::prev(next);
}

EntryPageCache::Page &EntryPageCache::pageForRow(int row)
{
    return m_pages[static_cast<size_t>(pageAtOrAbove(row) - m_pages.cbegin())];
}

const Entry *EntryPageCache::find(int row)
{
    const auto above = pageAtOrAbove(row);
    if (above == m_pages.end() || row >= above->end())
        return nullptr;
    pageForRow(row).lastUsed = ++m_useCounter;
    return &at(row);
}

bool EntryPageCache::contains(int row) const
{
    const auto above = pageAtOrAbove(row);
    return above != m_pages.end() && row < above->end();
}

const Entry &EntryPageCache::at(int row) const
{
    const auto page = pageAtOrAbove(row);
    return page->entries.at(row - page->first);
}

QHash<ClientEntryId, int> EntryPageCache::rowsById() const
{
    QHash<ClientEntryId, int> rows;
    rows.reserve(cachedCount());
    for (const Page &page : m_pages) {
        for (int i = 0; i < page.entries.size(); ++i)
            rows.insert(page.entries[i].id, page.first + i);
    }
    return rows;
}

EntryPageCache::Gap EntryPageCache::gapAt(int row) const
{
    const auto above = pageAtOrAbove(row);
    const auto below = above == m_pages.end() ? m_pages.begin() : std::next(above);
    const Anchor bottom = above == m_pages.end() ? Anchor() : above->bottom();

    Gap gap;
    gap.first = std::max(bottom.rowCount, row / pageSize * pageSize);
    gap.length = std::min(below == m_pages.end() ? m_size : below->first, gap.first + pageSize) - gap.first;
    gap.above = bottom;
    for (const Anchor &anchor : m_anchors) {
        if (anchor.rowCount <= gap.first && anchor.rowCount > gap.above.rowCount)
            gap.above = anchor;
    }
    return gap;
}

bool EntryPageCache::fill(const Gap &gap, QList<Entry> entries)
{
    if (entries.size() != gap.length)
        return false;
    const auto below = std::find_if(m_pages.begin(), m_pages.end(),
                                    [&gap](const Page &page) { return page.first > gap.first; });
    const EntryKey first = keyOf(entries.first());
    const EntryKey last = keyOf(entries.last());
    if (below != m_pages.begin() && !comesBefore(keyOf(std::prev(below)->entries.last()), first))
        return false;
    if (below != m_pages.end() && !comesBefore(last, keyOf(below->entries.first())))
        return false;
    if (std::any_of(entries.begin(), entries.end(),
                    [this](const Entry &entry) { return contains(entry.id); }))
        return false;
    addIds(entries);
    m_pages.insert(below, {gap.first, std::move(entries), ++m_useCounter});
    evictPages();
    return true;
}

std::optional<int> EntryPageCache::rowForKey(const EntryKey &key) const
{
    int contiguousEnd = 0; // The end of the previous page, or the top of the list.
    for (const Page &page : m_pages) {
        if (comesBefore(key, keyOf(page.entries.first())))
            return page.first == contiguousEnd ? std::optional(page.first) : std::nullopt;
        if (!comesBefore(keyOf(page.entries.last()), key)) {
            const auto it = std::lower_bound(
                page.entries.begin(), page.entries.end(), key,
                [](const Entry &entry, const EntryKey &k) { return comesBefore(keyOf(entry), k); });
            return page.first + static_cast<int>(it - page.entries.begin());
        }
        contiguousEnd = page.end();
    }
    return m_endKnown && contiguousEnd == m_size ? std::optional(m_size) : std::nullopt;
}

EntryPageCache::Anchor EntryPageCache::anchorAbove(const EntryKey &key) const
{
    Anchor result;
    const auto consider = [&](const Anchor &anchor) {
        if (!comesBefore(key, *anchor.last) && isBelow(*anchor.last, result))
            result = anchor;
    };
    for (const Page &page : m_pages)
        consider(page.bottom());
    std::for_each(m_anchors.begin(), m_anchors.end(), consider);
    return result;
}

std::optional<EntryPageCache::Anchor> EntryPageCache::anchorBelow(const Anchor &anchor) const
{
    const auto page = std::find_if(m_pages.begin(), m_pages.end(),
                                   [&anchor](const Page &p) { return isBelow(*p.bottom().last, anchor); });
    std::optional<Anchor> result;
    if (page != m_pages.end()) {
        if (!isBelow(*page->top().last, anchor))
            return page->bottom();
        result = page->top();
    }
    const auto other = std::find_if(m_anchors.begin(), m_anchors.end(),
                                    [&anchor](const Anchor &m) { return isBelow(*m.last, anchor); });
    if (other != m_anchors.end() && (!result || comesBefore(*other->last, *result->last)))
        result = *other;
    return result || !m_endKnown ? result : Anchor{m_size, {}};
}

void EntryPageCache::addAnchor(const Anchor &anchor)
{
    const auto below = std::find_if(m_anchors.begin(), m_anchors.end(), [&anchor](const Anchor &m) {
        return !comesBefore(*m.last, *anchor.last);
    });
    if (below == m_anchors.end() || *below->last != *anchor.last)
        m_anchors.insert(below, anchor);
}

void EntryPageCache::replace(int row, const Entry &entry)
{
    Page &page = pageForRow(row);
    page.entries[row - page.first] = entry;
}

void EntryPageCache::shift(int row, int delta, const std::function<int(const Anchor &)> &anchorDelta)
{
    for (Page &page : m_pages) {
        if (page.first >= row)
            page.first += delta;
    }
    for (Anchor &anchor : m_anchors)
        anchor.rowCount += anchorDelta(anchor);
    m_countProgress.rowCount += anchorDelta(m_countProgress);
    m_size += delta;
}

void EntryPageCache::insert(int row, const QList<Entry> &entries)
{
    const auto page = std::find_if(m_pages.begin(), m_pages.end(),
                                   [row](const Page &p) { return p.first <= row && row <= p.end(); });
    const int count = static_cast<int>(entries.size());
    addIds(entries);
    const auto countAbove = [&entries](const Anchor &anchor) {
        return static_cast<int>(std::count_if(entries.begin(), entries.end(), [&anchor](const Entry &entry) {
            return !isBelow(keyOf(entry), anchor);
        }));
    };
    if (page == m_pages.end()) {
        const auto below =
            std::find_if(m_pages.begin(), m_pages.end(), [row](const Page &p) { return p.first > row; });
        const auto pageIndex = below - m_pages.begin();
        shift(row, count, countAbove);
        m_pages.insert(m_pages.begin() + pageIndex, {row, entries, ++m_useCounter});
    } else {
        const int first = page->first;
        QList<Entry> &pageEntries = page->entries;
        pageEntries = pageEntries.first(row - first) + entries + pageEntries.sliced(row - first);
        shift(row, count, countAbove);
        page->first = first;
    }
    splitLargePages();
    evictPages();
}

void EntryPageCache::insertUncached(const Anchor &anchor, int count)
{
    shift(anchor.rowCount, count,
          [&](const Anchor &other) { return other.last && isBelow(*other.last, anchor) ? count : 0; });
}

void EntryPageCache::remove(int row, int count)
{
    const int end = row + count;
    for (Page &page : m_pages) {
        const int from = std::max(row, page.first);
        const int until = std::min(end, page.end());
        if (from < until) {
            removeIds(page.entries.sliced(from - page.first, until - from));
            page.entries.remove(from - page.first, until - from);
        }
        page.first = page.first <= row ? page.first : std::max(row, page.first - count);
    }
    const auto moveUp = [row, count](Anchor &anchor) {
        anchor.rowCount -= std::clamp(anchor.rowCount - row, 0, count);
    };
    std::for_each(m_anchors.begin(), m_anchors.end(), moveUp);
    moveUp(m_countProgress);
    std::erase_if(m_pages, [](const Page &page) { return page.entries.isEmpty(); });
    m_size -= count;
}

void EntryPageCache::splitLargePages()
{
    for (size_t i = 0; i < m_pages.size(); ++i) {
        if (m_pages[i].entries.size() <= 2 * pageSize)
            continue;
        Page tail{m_pages[i].first + pageSize, m_pages[i].entries.sliced(pageSize), m_pages[i].lastUsed};
        m_pages[i].entries = m_pages[i].entries.first(pageSize);
        m_pages.insert(m_pages.begin() + static_cast<std::ptrdiff_t>(i) + 1, std::move(tail));
    }
}

/// Evicts the least recently used pages until maxPages remain. Keeps the page with the pinned entry, and the
/// page at row 0, where most new entries are inserted.
void EntryPageCache::evictPages()
{
    if (m_pages.size() <= maxPages)
        return;
    for (Page &page : m_pages)
        if (std::any_of(page.entries.begin(), page.entries.end(),
                        [this](const Entry &entry) { return entry.id == m_pinnedId; }))
            page.lastUsed = ++m_useCounter;
    while (m_pages.size() > maxPages) {
        const auto begin = m_pages.begin() + (m_pages.front().first == 0 ? 1 : 0);
        const auto oldest = std::min_element(
            begin, m_pages.end(), [](const Page &a, const Page &b) { return a.lastUsed < b.lastUsed; });
        removeIds(oldest->entries);
        m_pages.erase(oldest);
    }
}

} // namespace daybook
