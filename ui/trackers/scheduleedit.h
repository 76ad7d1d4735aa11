#pragma once

#include "models/calendar/schedule.h"

#include <QWidget>

#include <array>

class QCheckBox;
class QComboBox;
class QSpinBox;

namespace daybook {

/// Edits a Schedule.
///
/// The object names are a prefix followed by `RepeatComboBox`, `DaySpinBox`, and `Weekday1` to `Weekday7`.
class ScheduleEdit final : public QWidget
{
    Q_OBJECT

public:
    /// The schedules that the user can choose from.
    enum class Choices { Weekdays, WeekdaysOrMonthly, All };

    ScheduleEdit(const QString &namePrefix, Choices choices, const Schedule &schedule,
                 QWidget *parent = nullptr);

    /// Returns no value if no weekday is selected.
    std::optional<Schedule> schedule() const;

Q_SIGNALS:
    void edited();

private:
    void followInterval();
    void followWeekdays();
    void updateControls();

    QComboBox *m_repeat; ///< the data of an item is its interval: 0 for daily, and negative for months
    QSpinBox *m_dayOfMonth;
    std::array<QCheckBox *, 7> m_weekdays{}; ///< Monday first
};

} // namespace daybook
