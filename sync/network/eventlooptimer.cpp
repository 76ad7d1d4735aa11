#include "sync/network/eventlooptimer.h"

namespace daybook {

EventLoopTimer::EventLoopTimer()
{
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
        if (m_handler)
            m_handler();
    });
}

void EventLoopTimer::setCallback(std::function<void()> handler) { m_handler = std::move(handler); }

void EventLoopTimer::start(Milliseconds delay) { m_timer.start(delay); }

void EventLoopTimer::stop() { m_timer.stop(); }

} // namespace daybook
