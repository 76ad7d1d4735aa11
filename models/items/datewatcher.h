#pragma once

#include "sync/core/clock.h"

#include <QObject>
#include <QTimer>

namespace daybook {

/// Which date it is here, and when it becomes another.
class DateWatcher final : public QObject
{
    Q_OBJECT

public:
    /// Borrows the clock.
    explicit DateWatcher(const Clock &clock, QObject *parent = nullptr);

    /// As of the last signal.
    QDate today() const { return m_today; }

Q_SIGNALS:
    void dateChanged();

private:
    void checkDate();

    const Clock &m_clock;
    QDate m_today;
    QTimer m_timer;
};

} // namespace daybook
