#include "app/jobs/bulkeditjob.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Whoever wants to save meanwhile looks for a free store each millisecond.
constexpr qint64 shortestPause = 3;

} // namespace

BulkWork::BulkWork(DataFolder folder, QObject *parent) : QObject(parent), m_folder(std::move(folder)) {}

BulkWork::~BulkWork() { stop(); }

void BulkWork::stop() { ++m_stops; }

void BulkWork::run(AccountStore &store, const Work &work)
{
    ++m_running;
    m_thread.run(
        [this, account = store.account().id, history = store.takeHistory(), work, stops = m_stops.load()] {
            SystemClock clock;
            SystemRandom random;
            const auto own = AccountStore::open(m_folder.databasePath(), account, clock, random);
            if (!own)
                return tell(account, history, own.error());
            ListThrottle list;
            QElapsedTimer piece;
            (*own)->giveHistory(history);
            (*own)->setPace([&] {
                if (piece.isValid())
                    QThread::msleep(static_cast<unsigned long>(std::max(shortestPause, piece.elapsed())));
                piece.start();
                if (list.isDue())
                    Q_EMIT progressed();
                return m_stops == stops;
            });
            const Result<void> outcome = work(**own);
            tell(account, (*own)->takeHistory(), outcome);
        });
}

/// From the worker's thread. The history of one piece of work stands before that of the next, which has begun
/// already.
void BulkWork::tell(AccountId account, const UndoHistory &history, const Result<void> &outcome)
{
    QMetaObject::invokeMethod(this, [this, account, history, outcome] {
        --m_running;
        if (std::exchange(m_account, account) != account)
            m_history = {};
        m_history.append(history);
        Q_EMIT done(account, isBusy() ? UndoHistory() : std::exchange(m_history, {}), outcome);
    });
}

} // namespace daybook
