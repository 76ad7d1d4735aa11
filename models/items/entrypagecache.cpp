#include "models/items/entrypagecache.h"

#include <algorithm>

namespace daybook {

namespace {

bool isBelow(const EntryKey &key, const EntryWindow::Mark &mark)
{
    return !mark.last || comesBefore(*mark.last, key);
}

} // namespace

void EntryWindow::reset(QList<Entry> firstPage)
{
    m_size = static_cast<int>(firstPage.size());
    m_endKnown = m_size < pageSize;
    m_pages.clear();
    m_held.clear();
    m_marks.clear();
    m_counted = {};
    hold(firstPage);
    if (m_size > 0)
        m_pages.push_back({0, std::move(firstPage), ++m_uses});
}

void EntryWindow::hold(const QList<Entry> &entries)
{
    for (const Entry &entry : entries)
        m_held.insert(entry.id);
}

void EntryWindow::letGo(const QList<Entry> &entries)
{
    for (const Entry &entry : entries)
        m_held.remove(entry.id);
}

int EntryWindow::loaded() const
{
    int count = 0;
    for (const Page &page : m_pages)
        count += page.end() - page.first;
    return count;
}

EntryWindow::Pages::const_iterator EntryWindow::pageAtOrAbove(int row) const
{
    const auto next = std::upper_bound(m_pages.begin(), m_pages.end(), row,
                                       [](int wanted, const Page &page) { return wanted < page.first; });
    return next == m_pages.begin() ? m_pages.end() : std::prev(next);
}

EntryWindow::Page &EntryWindow::pageOf(int row)
{
    return m_pages[static_cast<size_t>(pageAtOrAbove(row) - m_pages.cbegin())];
}

const Entry *EntryWindow::find(int row)
{
    const auto above = pageAtOrAbove(row);
    if (above == m_pages.end() || row >= above->end())
        return nullptr;
    pageOf(row).usedAt = ++m_uses;
    return &at(row);
}

bool EntryWindow::holds(int row) const
{
    const auto above = pageAtOrAbove(row);
    return above != m_pages.end() && row < above->end();
}

const Entry &EntryWindow::at(int row) const
{
    const auto page = pageAtOrAbove(row);
    return page->entries.at(row - page->first);
}

QHash<ClientEntryId, int> EntryWindow::rows() const
{
    QHash<ClientEntryId, int> rows;
    rows.reserve(loaded());
    for (const Page &page : m_pages) {
        for (int i = 0; i < page.entries.size(); ++i)
            rows.insert(page.entries[i].id, page.first + i);
    }
    return rows;
}

EntryWindow::Gap EntryWindow::gapAt(int row) const
{
    const auto above = pageAtOrAbove(row);
    const auto below = above == m_pages.end() ? m_pages.begin() : std::next(above);
    const Mark bottom = above == m_pages.end() ? Mark() : above->bottom();

    Gap gap;
    gap.first = std::max(bottom.rows, row / pageSize * pageSize);
    gap.length = std::min(below == m_pages.end() ? m_size : below->first, gap.first + pageSize) - gap.first;
    gap.above = bottom;
    for (const Mark &mark : m_marks) {
        if (mark.rows <= gap.first && mark.rows > gap.above.rows)
            gap.above = mark;
    }
    return gap;
}

bool EntryWindow::fill(const Gap &gap, QList<Entry> entries)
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
    if (std::any_of(entries.begin(), entries.end(), [this](const Entry &entry) { return holds(entry.id); }))
        return false;
    hold(entries);
    m_pages.insert(below, {gap.first, std::move(entries), ++m_uses});
    forgetUnused();
    return true;
}

std::optional<int> EntryWindow::placeOf(const EntryKey &key) const
{
    int knownUntil =
        0; // rows above here are placed for certain: the list starts there, or a page ended there
    for (const Page &page : m_pages) {
        if (comesBefore(key, keyOf(page.entries.first())))
            return page.first == knownUntil ? std::optional(page.first) : std::nullopt;
        if (!comesBefore(keyOf(page.entries.last()), key)) {
            const auto at = std::lower_bound(
                page.entries.begin(), page.entries.end(), key,
                [](const Entry &entry, const EntryKey &k) { return comesBefore(keyOf(entry), k); });
            return page.first + static_cast<int>(at - page.entries.begin());
        }
        knownUntil = page.end();
    }
    return m_endKnown && knownUntil == m_size ? std::optional(m_size) : std::nullopt;
}

EntryWindow::Mark EntryWindow::markAbove(const EntryKey &key) const
{
    Mark found;
    const auto take = [&](const Mark &mark) {
        if (!comesBefore(key, *mark.last) && isBelow(*mark.last, found))
            found = mark;
    };
    for (const Page &page : m_pages)
        take(page.bottom());
    std::for_each(m_marks.begin(), m_marks.end(), take);
    return found;
}

std::optional<EntryWindow::Mark> EntryWindow::markBelow(const Mark &mark) const
{
    const auto page = std::find_if(m_pages.begin(), m_pages.end(),
                                   [&mark](const Page &p) { return isBelow(*p.bottom().last, mark); });
    std::optional<Mark> found;
    if (page != m_pages.end()) {
        if (!isBelow(*page->top().last, mark))
            return page->bottom();
        found = page->top();
    }
    const auto other = std::find_if(m_marks.begin(), m_marks.end(),
                                    [&mark](const Mark &m) { return isBelow(*m.last, mark); });
    if (other != m_marks.end() && (!found || comesBefore(*other->last, *found->last)))
        found = *other;
    return found || !m_endKnown ? found : Mark{m_size, {}};
}

void EntryWindow::addMark(const Mark &mark)
{
    const auto below = std::find_if(m_marks.begin(), m_marks.end(),
                                    [&mark](const Mark &m) { return !comesBefore(*m.last, *mark.last); });
    if (below == m_marks.end() || *below->last != *mark.last)
        m_marks.insert(below, mark);
}

void EntryWindow::replace(int row, const Entry &entry)
{
    Page &page = pageOf(row);
    page.entries[row - page.first] = entry;
}

void EntryWindow::shift(int row, int by, const std::function<int(const Mark &)> &marksBy)
{
    for (Page &page : m_pages) {
        if (page.first >= row)
            page.first += by;
    }
    for (Mark &mark : m_marks)
        mark.rows += marksBy(mark);
    m_counted.rows += marksBy(m_counted);
    m_size += by;
}

void EntryWindow::insert(int row, const QList<Entry> &entries)
{
    const auto page = std::find_if(m_pages.begin(), m_pages.end(),
                                   [row](const Page &p) { return p.first <= row && row <= p.end(); });
    const int count = static_cast<int>(entries.size());
    hold(entries);
    const auto countAbove = [&entries](const Mark &mark) {
        return static_cast<int>(std::count_if(entries.begin(), entries.end(), [&mark](const Entry &entry) {
            return !isBelow(keyOf(entry), mark);
        }));
    };
    if (page == m_pages.end()) {
        const auto below =
            std::find_if(m_pages.begin(), m_pages.end(), [row](const Page &p) { return p.first > row; });
        const auto at = below - m_pages.begin();
        shift(row, count, countAbove);
        m_pages.insert(m_pages.begin() + at, {row, entries, ++m_uses});
    } else {
        const int first = page->first;
        QList<Entry> &held = page->entries;
        held = held.first(row - first) + entries + held.sliced(row - first);
        shift(row, count, countAbove);
        page->first = first;
    }
    splitLargePages();
    forgetUnused();
}

void EntryWindow::insertUnread(const Mark &mark, int count)
{
    shift(mark.rows, count,
          [&](const Mark &other) { return other.last && isBelow(*other.last, mark) ? count : 0; });
}

void EntryWindow::remove(int row, int count)
{
    const int end = row + count;
    for (Page &page : m_pages) {
        const int from = std::max(row, page.first);
        const int until = std::min(end, page.end());
        if (from < until) {
            letGo(page.entries.sliced(from - page.first, until - from));
            page.entries.remove(from - page.first, until - from);
        }
        page.first = page.first <= row ? page.first : std::max(row, page.first - count);
    }
    const auto lift = [row, count](Mark &mark) { mark.rows -= std::clamp(mark.rows - row, 0, count); };
    std::for_each(m_marks.begin(), m_marks.end(), lift);
    lift(m_counted);
    std::erase_if(m_pages, [](const Page &page) { return page.entries.isEmpty(); });
    m_size -= count;
}

void EntryWindow::splitLargePages()
{
    for (size_t i = 0; i < m_pages.size(); ++i) {
        if (m_pages[i].entries.size() <= 2 * pageSize)
            continue;
        Page rest{m_pages[i].first + pageSize, m_pages[i].entries.sliced(pageSize), m_pages[i].usedAt};
        m_pages[i].entries = m_pages[i].entries.first(pageSize);
        m_pages.insert(m_pages.begin() + static_cast<std::ptrdiff_t>(i) + 1, std::move(rest));
    }
}

/// The first page stays: nearly everything new arrives there.
void EntryWindow::forgetUnused()
{
    if (m_pages.size() <= maximumPages)
        return;
    for (Page &page : m_pages)
        if (std::any_of(page.entries.begin(), page.entries.end(),
                        [this](const Entry &entry) { return entry.id == m_kept; }))
            page.usedAt = ++m_uses;
    while (m_pages.size() > maximumPages) {
        const auto begin = m_pages.begin() + (m_pages.front().first == 0 ? 1 : 0);
        const auto oldest = std::min_element(
            begin, m_pages.end(), [](const Page &a, const Page &b) { return a.usedAt < b.usedAt; });
        letGo(oldest->entries);
        m_pages.erase(oldest);
    }
}

} // namespace daybook
