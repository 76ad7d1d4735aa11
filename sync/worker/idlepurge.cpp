#include "sync/worker/idlepurge.h"

#include "sync/internal/logging.h"
#include "sync/storage/syncstore.h"

namespace daybook {

namespace {

/// Limits a batch to a few milliseconds in a database with a million records.
constexpr int purgeBatchSize = 100;
/// Lets other connections acquire the write lock between batches.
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
    if (!hasMore) // A failure is only logged, because the next purge retries.
        qCWarning(lcSync) << "purge failed:" << hasMore.error().detail;
    m_lastFinishedAt = m_clock.steady();
    return std::nullopt;
}

} // namespace daybook
