#pragma once

#include "tests/simulation/scheduler.h"

#include <QStringList>

namespace daybook {

/// What happened, in the order in which it did, and the first thing that must not.
class Story
{
public:
    explicit Story(const Schedule &schedule) : m_schedule(schedule) {}

    void tell(const QString &what)
    {
        m_lines.append(QStringLiteral("%1 %2")
                           .arg(static_cast<double>(m_schedule.now().count()) / 1000, 12, 'f', 3)
                           .arg(what));
    }
    void fail(const QString &what)
    {
        tell(QStringLiteral("FAILED: ") + what);
        if (m_failure.isEmpty())
            m_failure = what;
    }

    bool goesOn() const { return m_failure.isEmpty(); }
    const QString &failure() const { return m_failure; }
    const QStringList &lines() const { return m_lines; }

private:
    const Schedule &m_schedule;
    QString m_failure;
    QStringList m_lines;
};

} // namespace daybook
