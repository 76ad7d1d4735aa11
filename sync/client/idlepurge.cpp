#include "sync/client/idlepurge.h"

#include "sync/core/logging.h"
#include "sync/store/syncstore.h"

namespace daybook {

namespace {

/// So few that writing them takes a few milliseconds in a store of a million.
constexpr int purgeBatchSize = 50;
/// Saves and the disk have the time between two steps to themselves.
constexpr Milliseconds purgeBatchPause = std::chrono::milliseconds(20);
constexpr Milliseconds purgeInterval = std::chrono::hours(1);

} // namespace

std::optional<Milliseconds> IdlePurge::step()
{
    if (m_lastFinishedAt && m_clock.steady() - *m_lastFinishedAt < purgeInterval)
        return std::nullopt;
    const auto hasMore = m_store.purge(purgeBatchSize);
    if (hasMore && *hasMore)
        return purgeBatchPause;
    if (!hasMore) // nothing waits for it; the next pass tries again
        qCWarning(lcSync) << "nothing forgotten:" << hasMore.error().detail;
    m_lastFinishedAt = m_clock.steady();
    return std::nullopt;
}

} // namespace daybook
