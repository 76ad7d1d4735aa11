#pragma once

#include "tests/simulation/scheduler.h"

#include <QStringList>

namespace daybook {

/// Records the events of a run with their virtual times, and the first failure.
class Trace
{
public:
    explicit Trace(const Scheduler &scheduler) : m_scheduler(scheduler) {}

    void log(const QString &message)
    {
        m_lines.append(QStringLiteral("%1 %2")
                           .arg(static_cast<double>(m_scheduler.now().count()) / 1000, 12, 'f', 3)
                           .arg(message));
    }
    void fail(const QString &message)
    {
        log(QStringLiteral("FAILED: ") + message);
        if (m_failure.isEmpty())
            m_failure = message;
    }

    bool isPassing() const { return m_failure.isEmpty(); }
    const QString &failure() const { return m_failure; }
    const QStringList &lines() const { return m_lines; }

private:
    const Scheduler &m_scheduler;
    QString m_failure;
    QStringList m_lines;
};

} // namespace daybook
