#pragma once

#include "models/subjects/habit/habitdays.h"

#include <QWidget>

namespace daybook {

class HabitDayButton;

/// Shows the last seven days of a habit as buttons. Tab stops at today, and the arrow keys reach the other
/// days.
class HabitStrip final : public QWidget
{
    Q_OBJECT

public:
    explicit HabitStrip(QWidget *parent = nullptr);

    /// \p days has seven elements, or none while it is being loaded.
    void setDays(const Tracker &tracker, const HabitDays &days);
    QWidget *todayButton() const;

Q_SIGNALS:
    void checkRequested(QDate day, bool isChecked);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QList<HabitDayButton *> m_buttons; ///< oldest first
};

} // namespace daybook
