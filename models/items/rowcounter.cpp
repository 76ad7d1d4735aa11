#include "models/items/rowcounter.h"

#include <algorithm>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Lets the view paint first and coalesces bursts of changes.
constexpr Milliseconds countDelay = 100ms;
/// The cooldown is this multiple of the duration of the last pass.
constexpr int countCooldownFactor = 20;
constexpr Milliseconds maxCountCooldown = 5s;

} // namespace

RowCounter::RowCounter(const EntrySource &source, EntryPageCache &cache, QObject *parent)
    : QObject(parent),
      m_source(source),
      m_cache(cache)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &RowCounter::countChunk);
}

void RowCounter::reset(const EntryFilter &filter)
{
    m_timer.stop();
    m_filter = filter;
    m_counting = false;
    m_needsRecount = false;
    m_cooldown = {};
}

void RowCounter::scheduleCount()
{
    if (m_counting) {
        m_needsRecount = true;
    } else if (!m_timer.isActive()) {
        const Milliseconds elapsed(m_sinceLastPass.isValid() ? m_sinceLastPass.elapsed() : 0);
        m_timer.start(std::max(countDelay, m_cooldown - elapsed));
    }
}

void RowCounter::finishCounting()
{
    while ((m_counting || m_timer.isActive()) && countChunk()) {
    }
}

void RowCounter::restart(Milliseconds delay)
{
    m_counting = false;
    m_timer.start(delay);
}

bool RowCounter::countChunk()
{
    if (!m_counting) {
        emitRowsFound(); // Report the rows that a canceled pass found.
        m_counting = true;
        m_needsRecount = false;
        m_passDuration = {};
        m_cache.setCountProgress({});
    }
    QElapsedTimer timer;
    timer.start();
    const EntryPageCache::Anchor from = m_cache.countProgress();
    const std::optional<EntryPageCache::Anchor> to = m_cache.anchorBelow(from);
    const auto chunk = m_source.countRange(m_filter, from.last, to ? 2 * chunkSize : chunkSize,
                                           to ? to->last : std::nullopt);
    m_passDuration += std::chrono::nanoseconds(timer.nsecsElapsed());
    m_timer.start(chunk ? 0ms : retryDelay);
    if (!chunk) {
        emitRowsFound();
        Q_EMIT failed(chunk.error());
    } else if (to) {
        verifyChunk(from, *to, *chunk);
    } else {
        appendChunk(from, *chunk);
    }
    return bool(chunk);
}

void RowCounter::verifyChunk(const EntryPageCache::Anchor &from, const EntryPageCache::Anchor &to,
                             const EntryRange &chunk)
{
    const int cachedCount = to.rowCount - from.rowCount;
    const int actualCount = static_cast<int>(chunk.count);
    if (actualCount == 2 * chunkSize) {
        // The query hit its limit before the next anchor, so the exact size of the range is unknown.
        const EntryPageCache::Anchor reached{from.rowCount + actualCount, chunk.last};
        Q_EMIT countMismatch(from, cachedCount, std::max(cachedCount, actualCount));
        m_cache.addAnchor(reached);
        m_cache.setCountProgress(reached);
        return;
    }
    m_cache.setCountProgress(to);
    if (actualCount != cachedCount)
        Q_EMIT countMismatch(from, cachedCount, actualCount);
    if (!to.last)
        finishPass();
}

/// Records a chunk beyond the known end of the list. New rows are reported in batches that grow with the
/// list, because a view iterates over all of its rows on each insertion.
void RowCounter::appendChunk(const EntryPageCache::Anchor &from, const EntryRange &chunk)
{
    const EntryPageCache::Anchor reached{from.rowCount + static_cast<int>(chunk.count),
                                         chunk.last ? chunk.last : from.last};
    m_cache.setCountProgress(reached);
    if (chunk.last)
        m_cache.addAnchor(reached);
    const bool isEnd = chunk.count < chunkSize;
    if (isEnd || reached.rowCount - m_cache.size() >= m_cache.size() / 4)
        emitRowsFound();
    if (isEnd)
        finishPass();
}

void RowCounter::emitRowsFound()
{
    if (const int count = m_cache.countProgress().rowCount - m_cache.size(); count > 0)
        Q_EMIT rowsFound(count);
}

void RowCounter::finishPass()
{
    m_timer.stop();
    m_cache.setEndKnown();
    m_cache.setCountProgress({});
    m_counting = false;
    m_cooldown =
        std::min(std::chrono::ceil<Milliseconds>(m_passDuration) * countCooldownFactor, maxCountCooldown);
    m_sinceLastPass.start();
    if (m_needsRecount)
        scheduleCount();
    Q_EMIT finished();
}

} // namespace daybook
