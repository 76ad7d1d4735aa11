#pragma once

#include "models/items/entrypagecache.h"
#include "sync/core/clock.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace daybook {

/// Counts a list piece by piece, one piece a turn of the event loop, and compares each with what the window
/// knows of it: at first it learns so how long the list is, later which rows came or went unheard. The marks
/// it leaves keep every jump short.
/// **Thread:** that of its source.
class RowCounter final : public QObject
{
    Q_OBJECT

public:
    /// Marks are so far apart when they are made. No turn goes through more than twice as many entries, and
    /// no jump passes over more, unless very many came in since the last count.
    static constexpr int chunkSize = 8192;

    /// What could not be read is left alone for so long.
    static constexpr Milliseconds retryDelay{1000};

    /// Borrows source and window.
    RowCounter(const EntrySource &source, EntryPageCache &cache, QObject *parent);

    /// The window was reset and shows this. Whatever was being counted is dropped; nothing starts.
    void reset(const EntryFilter &filter);
    /// Starts a count unless one is due, a moment later and never so often that it keeps the computer busy.
    /// While one is under way: another after it.
    void scheduleCount();
    /// All that is due, before it returns: for a million entries about as long as people notice.
    void finishCounting();
    /// Counts from the top after \p delay, whatever was under way.
    void restart(Milliseconds delay);

Q_SIGNALS:
    /// The list goes on below the last row of the window, at least for so many rows. The receiver appends
    /// them before it returns.
    void rowsFound(int count);
    /// Right below \p from the window knows \p known rows, and the list has \p found. The receiver changes
    /// the window before it returns.
    void countMismatch(const daybook::EntryPageCache::Anchor &from, int cachedCount, int actualCount);
    /// The window knows the whole list.
    void finished();
    /// It goes on by itself, after a rest.
    void failed(const daybook::Error &error);

private:
    bool countChunk(); ///< false where it cannot be read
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
    bool m_needsRecount = false;               ///< something may have changed above what is counted already
    Milliseconds m_cooldown{};                 ///< how long no other count starts after the last one
    QElapsedTimer m_sinceLastPass;             ///< of the last count
    std::chrono::nanoseconds m_passDuration{}; ///< of this count
};

} // namespace daybook
