#pragma once

#include "models/items/entrypagecache.h"
#include "sync/core/clock.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace daybook {

/// Counts the rows of a filtered entry list, one chunk per event loop iteration.
///
/// The first pass finds the length of the list. Later passes compare each chunk with the page cache to detect
/// unreported insertions and removals. The counter adds an anchor to the cache after each chunk, which bounds
/// the cost of seeking to a row. Lives on the thread of its source.
class RowCounter final : public QObject
{
    Q_OBJECT

public:
    /// The initial distance between anchors, in rows. One event loop iteration counts at most twice as many
    /// rows. The same bound applies to a seek, unless many entries were inserted since the last pass.
    static constexpr int chunkSize = 8192;

    /// The delay before a failed read is retried.
    static constexpr Milliseconds retryDelay{1000};

    /// \p source and \p cache must outlive the counter.
    RowCounter(const EntrySource &source, EntryPageCache &cache, QObject *parent);

    /// Cancels the current pass and sets the filter. Call this after the cache is reset.
    void reset(const EntryFilter &filter);
    /// Schedules a pass after a cooldown that limits CPU use. If a pass is running, another one follows it.
    void scheduleCount();
    /// Completes any running or scheduled pass synchronously. With a million entries, this causes a
    /// noticeable pause.
    void finishCounting();
    /// Cancels the current pass and starts a new one after \p delay.
    void restart(Milliseconds delay);

Q_SIGNALS:
    /// Emitted when \p count rows are found after the last known row. The slot must append them before it
    /// returns.
    void rowsFound(int count);
    /// Emitted when the range after \p from has \p actualCount rows but the cache expects \p cachedCount. The
    /// slot must update the cache before it returns.
    void countMismatch(const daybook::EntryPageCache::Anchor &from, int cachedCount, int actualCount);
    /// Emitted when a pass reaches the end of the list.
    void finished();
    /// Emitted when a read fails. The pass resumes after retryDelay.
    void failed(const daybook::Error &error);

private:
    bool countChunk(); ///< Returns false if the read fails.
    void verifyChunk(const EntryPageCache::Anchor &from, const EntryPageCache::Anchor &to,
                     const EntryRange &chunk);
    void appendChunk(const EntryPageCache::Anchor &from, const EntryRange &chunk);
    void emitRowsFound();
    void finishPass();

    const EntrySource &m_source;
    EntryPageCache &m_cache;
    EntryFilter m_filter;
    QTimer m_timer;
    bool m_counting = false;
    bool m_needsRecount = false; ///< Rows that this pass has already counted may have changed.
    Milliseconds m_cooldown{};   ///< The minimum time between two passes.
    QElapsedTimer m_sinceLastPass;
    std::chrono::nanoseconds m_passDuration{};
};

} // namespace daybook
