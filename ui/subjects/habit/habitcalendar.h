#pragma once

#include "models/subjects/habit/habitdays.h"

#include <QWidget>

namespace daybook {

class CalendarRenderer;

/// Shows the days of a habit, and lets the user check and skip them.
///
/// The arrow keys change the current day. A click, Space or Enter emits checkRequested(), and S emits
/// skipRequested(). The context menu has both commands.
class HabitCalendar final : public QWidget
{
    Q_OBJECT

public:
    explicit HabitCalendar(QWidget *parent = nullptr);

    /// Replaces the data. The widget is empty unless \p statistics has habit days.
    void setStatistics(const TrackerStatistics &statistics);
    QString caption() const; ///< explains the clicks; needs habit days
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Requests to add an entry on \p day, which is not in the future, or to remove one if \p isChecked is
    /// false.
    void checkRequested(QDate day, bool isChecked);
    void skipRequested(QDate day, bool isSkipped);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    CalendarRenderer createRenderer() const;
    QDate dayAt(const QPointF &position) const;
    void setCurrentDay(QDate day);
    void toggleCheck();
    void toggleSkip();

    TrackerStatistics m_statistics;
    HabitDays m_days;
    QDate m_currentDay;
};

} // namespace daybook
