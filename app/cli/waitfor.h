#pragma once

#include <QEventLoop>
#include <QFutureWatcher>

namespace daybook {

/// Runs an event loop until \p future has finished, and returns its result, so that a command can be written
/// as sequential code. The future must not be canceled.
template<typename T>
T waitFor(const QFuture<T> &future)
{
    QEventLoop loop;
    QFutureWatcher<void> watcher;
    QObject::connect(&watcher, &QFutureWatcherBase::finished, &loop, &QEventLoop::quit);
    watcher.setFuture(QFuture<void>(future));
    loop.exec();
    return future.result();
}

} // namespace daybook
