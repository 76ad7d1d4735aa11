#pragma once

#include <QList>
#include <QThreadPool>

#include <memory>

namespace daybook {

/// A shared list that the GUI thread can release without a stall. See makeLargeList().
template<typename T>
using LargeList = std::shared_ptr<const QList<T>>;

/// Returns a pointer to \p items that destroys them in a worker thread if there are many.
template<typename T>
LargeList<T> makeLargeList(QList<T> items)
{
    const auto destroy = [](const QList<T> *list) {
        constexpr qsizetype maxDestroyedDirectly = 10'000;
        if (list->size() > maxDestroyedDirectly)
            QThreadPool::globalInstance()->start([list] { delete list; });
        else
            delete list;
    };
    return LargeList<T>(new QList<T>(std::move(items)), destroy);
}

} // namespace daybook
