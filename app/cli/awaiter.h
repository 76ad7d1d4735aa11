#pragma once

#include <QEventLoop>

#include <optional>

namespace daybook {

/// Runs an event loop until an asynchronous operation delivers its result, so that a command can be written
/// as sequential code. The awaiter must outlive the operation.
template<typename T>
class Awaiter
{
public:
    /// Returns a callback or slot that delivers the result.
    auto callback()
    {
        return [this](const T &result) {
            m_result = result;
            m_loop.quit();
        };
    }

    /// Processes events until the callback has been called, and returns its argument.
    T wait()
    {
        while (!m_result)
            m_loop.exec();
        return *m_result;
    }

private:
    QEventLoop m_loop;
    std::optional<T> m_result;
};

} // namespace daybook
