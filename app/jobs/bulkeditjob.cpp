#include "app/jobs/bulkeditjob.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Whoever wants to save meanwhile looks for a free store each millisecond.
constexpr qint64 shortestPause = 3;

} // namespace

BulkEditJob::BulkEditJob(ProfilePaths paths, QObject *parent) : QObject(parent), m_paths(std::move(paths)) {}

BulkEditJob::~BulkEditJob() { stop(); }

void BulkEditJob::stop() { ++m_stops; }

void BulkEditJob::run(EntryStore &store, const Work &work)
{
    ++m_running;
    m_thread.run([this, account = store.account().id, history = store.takeUndoHistory(), work,
                  stops = m_stops.load()] {
        SystemClock clock;
        SystemRandom random;
        const auto own = EntryStore::open(m_paths.databasePath(), account, clock, random);
        if (!own)
            return tell(account, history, own.error());
        ListThrottle list;
        QElapsedTimer piece;
        (*own)->restoreUndoHistory(history);
        (*own)->setBatchCallback([&] {
            if (piece.isValid())
                QThread::msleep(static_cast<unsigned long>(std::max(shortestPause, piece.elapsed())));
            piece.start();
            if (list.isDue())
                Q_EMIT progressed();
            return m_stops == stops;
        });
        const Result<void> outcome = work(**own);
        tell(account, (*own)->takeUndoHistory(), outcome);
    });
}

/// From the worker's thread. The history of one piece of work stands before that of the next, which has begun
/// already.
void BulkEditJob::tell(AccountId account, const UndoHistory &history, const Result<void> &outcome)
{
    QMetaObject::invokeMethod(this, [this, account, history, outcome] {
        --m_running;
        if (std::exchange(m_account, account) != account)
            m_history = {};
        m_history.append(history);
        Q_EMIT finished(account, isBusy() ? UndoHistory() : std::exchange(m_history, {}), outcome);
    });
}

} // namespace daybook
