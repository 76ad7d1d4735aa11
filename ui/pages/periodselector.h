#pragma once

#include "models/calendar/calendar.h"
#include "models/items/datewatcher.h"

#include <QWidget>

class QComboBox;
class QPushButton;

namespace daybook {

class DateTimeEdit;

/// Selects a week, a month, a year, the last days, all days or a custom range. The initial period is all
/// days.
///
/// The title of the period opens a menu of months. The last days, and a calendar period that contains today,
/// follow the date.
class PeriodSelector final : public QWidget
{
    Q_OBJECT

public:
    /// The values are the indexes in the combo box. The names are stored in the settings file.
    enum Length { Week, Month, Year, Last30Days, Last90Days, Last365Days, AllTime, Custom };
    Q_ENUM(Length)

    /// \p clock must outlive the widget.
    explicit PeriodSelector(const Clock &clock, QWidget *parent = nullptr);

    const Period &period() const { return m_period; }
    void setPeriod(const Period &period);
    void setCalendar(const Calendar &calendar);
    /// Returns the length to which showDays() and showToday() return. It is never Custom.
    Length preferredLength() const { return m_preferredLength; }
    /// Sets the preferred length, and selects the current period of that length.
    void setPreferredLength(Length length);

    /// Moves the period by \p count times its length.
    void shift(int count);
    /// Selects a period that contains the bounded range \p days, unless the period already does. Tries the
    /// preferred length, then the rolling lengths, and then all days.
    void showDays(const DateRange &days);
    void showToday();
    void showMonthMenu();

Q_SIGNALS:
    void periodChanged(const daybook::Period &period);
    /// Emitted when the user chooses the preferred length.
    void lengthChosen(daybook::PeriodSelector::Length length);
    /// Emitted with a message after the user has entered an invalid day, and with an empty \p text after the
    /// next change.
    void inputErrorChanged(const QString &text);

private:
    QPushButton *createShiftButton(const char *icon, const QString &name, int count);
    DateTimeEdit *createDateEdit(const QString &name);
    void applyDate(DateTimeEdit *edit);
    void chooseLength(int index);
    Period periodAt(Length length, QDate day) const;
    Period currentPeriod() const;
    void followDate();
    QDate anchorDay() const;
    void updateWidgets();

    DateWatcher m_dateWatcher;
    Calendar m_calendar;
    QDate m_today;
    Period m_period;
    Length m_preferredLength = AllTime;
    QPushButton *m_previousButton;
    QPushButton *m_titleButton;
    DateTimeEdit *m_fromEdit;
    DateTimeEdit *m_toEdit;
    QPushButton *m_nextButton;
    QComboBox *m_lengthCombo;
};

} // namespace daybook
