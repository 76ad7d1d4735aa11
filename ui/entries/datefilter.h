#pragma once

#include "models/items/datewatcher.h"

#include <QWidget>

class QComboBox;
class QDateEdit;

namespace daybook {

/// Selects a range of dates: a common period from a combo box, or a custom range.
///
/// The widget itself holds the fields of the custom range, and is visible only while that is selected. The
/// owner places periodCombo() in its own layout. Periods such as Today follow the clock.
class DateFilter final : public QWidget
{
    Q_OBJECT

public:
    /// The values are the indexes in periodCombo().
    enum Period { AllDates, Today, Last7Days, Last30Days, ThisMonth, LastMonth, ThisYear, CustomRange };

    /// \p clock must outlive the widget.
    DateFilter(const Clock &clock, QWidget *parent);

    QComboBox *periodCombo() const { return m_periodCombo; }
    /// Returns the first and last date. Both are null for AllDates.
    std::pair<QDate, QDate> range() const;
    void reset(); ///< Selects AllDates.

Q_SIGNALS:
    void rangeChanged();

private:
    QDateEdit *addDateEdit(const QString &label);
    void updatePeriod();

    DateWatcher m_dateWatcher;
    QComboBox *m_periodCombo;
    QDateEdit *m_fromEdit = nullptr;
    QDateEdit *m_toEdit = nullptr;
};

} // namespace daybook
