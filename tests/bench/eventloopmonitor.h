#pragma once

#include "tests/bench/durations.h"
#include "tests/bench/report.h"

#include <QTimer>

namespace daybook {

/// Measures event loop stalls with a 1 ms timer. The interval between two timeouts is the longest delay that
/// an input event could have had.
class EventLoopMonitor
{
public:
    EventLoopMonitor()
    {
        m_timer.setTimerType(Qt::PreciseTimer);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
            m_intervals.add(elapsedMs(m_sinceLast));
            m_sinceLast.start();
        });
    }

    void start()
    {
        m_sinceLast.start();
        m_timer.start(1);
    }

    const Durations &intervals() const { return m_intervals; }

private:
    QTimer m_timer;
    QElapsedTimer m_sinceLast;
    Durations m_intervals;
};

} // namespace daybook
