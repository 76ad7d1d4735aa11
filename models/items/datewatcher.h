#pragma once

#include "models/calendar/calendar.h"

#include <DaybookSync/Clock>

#include <QObject>
#include <QTimer>

namespace daybook {

/// Tracks the current day and emits dateChanged() when it changes, either at the start of the day or within a
/// minute of a clock adjustment.
class DateWatcher final : public QObject
{
    Q_OBJECT

public:
    /// \p clock must outlive the watcher.
    explicit DateWatcher(const Clock &clock, QObject *parent = nullptr);

    /// Sets the time zone and the hour at which a day starts. The default is local midnight.
    void setCalendar(const Calendar &calendar);
    /// Returns the date as of the last dateChanged() signal.
    QDate today() const { return m_today; }

Q_SIGNALS:
    void dateChanged();

private:
    void checkDate();

    const Clock &m_clock;
    Calendar m_calendar;
    QDate m_today;
    QTimer m_timer;
};

} // namespace daybook
