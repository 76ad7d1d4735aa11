#pragma once

#include <QFutureWatcher>
#include <QObject>
#include <QPromise>

namespace daybook {

/// Holds the promise of an asynchronous function, and is the parent of the objects that do its work. Deletes
/// itself after it has finished or was canceled. The destructor cancels an unfinished future.
template<typename T>
class PendingCall : public QObject
{
public:
    explicit PendingCall(QObject *parent) : QObject(parent)
    {
        m_promise.start();
        connect(&m_watcher, &QFutureWatcherBase::canceled, this, &QObject::deleteLater);
        m_watcher.setFuture(QFuture<void>(future()));
    }

    QFuture<T> future() const { return m_promise.future(); }
    bool isCanceled() const { return m_promise.isCanceled(); }

    void finish(const T &result)
    {
        m_promise.addResult(result);
        m_promise.finish();
        deleteLater();
    }

private:
    QPromise<T> m_promise;
    QFutureWatcher<void> m_watcher;
};

} // namespace daybook
