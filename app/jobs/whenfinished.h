#pragma once

#include <QFuture>
#include <QPointer>

namespace daybook {

/// Calls \p handler with the result of \p future, unless the future is canceled or \p context is destroyed
/// first. The future must finish in the thread of \p context, like the futures of AccountManager.
///
/// Before Qt 6.6, QFuture::then() requires that its context object outlives the future.
template<typename T, typename Handler>
void whenFinished(QFuture<T> future, QObject *context, Handler handler)
{
    future.then([context = QPointer(context), handler = std::move(handler)](const T &result) {
        if (context)
            handler(result);
    });
}

} // namespace daybook
