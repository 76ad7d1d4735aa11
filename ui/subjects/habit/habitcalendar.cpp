#include "ui/subjects/habit/habitcalendar.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/habit/calendarrenderer.h"
#include "ui/widgets/painting.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPainter>

namespace daybook {

HabitCalendar::HabitCalendar(QWidget *parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAccessibleName(tr("Calendar"));
}

QSize HabitCalendar::minimumSizeHint() const { return QSize(10, 7) * fontMetrics().height(); }

void HabitCalendar::setStatistics(const TrackerStatistics &statistics)
{
    const bool isSameTracker = std::exchange(m_statistics, statistics).tracker.id == statistics.tracker.id;
    m_days = habitDaysOf(statistics);
    const bool keepsDay = isSameTracker && m_days.contains(m_currentDay);
    setCurrentDay(keepsDay ? m_currentDay : statistics.today);
}

QString HabitCalendar::caption() const
{
    return isHabitToAvoid(m_statistics.tracker) ? tr("Click a day on which you did not avoid it")
                                                : tr("Click a day to check it, or right-click to skip it");
}

void HabitCalendar::setCurrentDay(QDate day)
{
    update();
    if (m_days.isEmpty())
        return;
    m_currentDay = std::clamp(day, m_days.firstKey(), m_days.lastKey());
    const QString text = createRenderer().dayText(m_currentDay);
    if (text != accessibleDescription() && hasFocus())
        announce(this, text);
    setAccessibleDescription(text);
}

CalendarRenderer HabitCalendar::createRenderer() const
{
    return {m_statistics, rect().adjusted(1, 1, -1, -1), scaledFont(font(), 0.9), palette(), locale()};
}

QDate HabitCalendar::dayAt(const QPointF &position) const
{
    return m_days.isEmpty() ? QDate() : createRenderer().dayAt(position);
}

void HabitCalendar::toggleCheck()
{
    if (m_currentDay <= m_statistics.today)
        Q_EMIT checkRequested(m_currentDay, !m_days.value(m_currentDay).isChecked);
}

void HabitCalendar::toggleSkip()
{
    Q_EMIT skipRequested(m_currentDay, !m_statistics.tracker.skippedDays.contains(m_currentDay));
}

void HabitCalendar::paintEvent(QPaintEvent *)
{
    if (m_days.isEmpty())
        return;
    QPainter painter(this);
    const CalendarRenderer renderer = createRenderer();
    renderer.paint(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(accentColor(palette()), 2));
    if (hasFocus())
        painter.drawRoundedRect(renderer.cellOf(m_currentDay).adjusted(-1, -1, 1, 1), 4, 4);
}

void HabitCalendar::keyPressEvent(QKeyEvent *event)
{
    if (m_days.isEmpty() || event->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier))
        return QWidget::keyPressEvent(event);
    const int right = createRenderer().hasWeeksAsRows() ? 1 : 7;
    const int down = 7 / right;
    switch (event->key()) {
    case Qt::Key_Left: return setCurrentDay(m_currentDay.addDays(-right));
    case Qt::Key_Right: return setCurrentDay(m_currentDay.addDays(right));
    case Qt::Key_Up: return setCurrentDay(m_currentDay.addDays(-down));
    case Qt::Key_Down: return setCurrentDay(m_currentDay.addDays(down));
    case Qt::Key_Home: return setCurrentDay(m_days.firstKey());
    case Qt::Key_End: return setCurrentDay(m_statistics.today);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (!event->isAutoRepeat())
            toggleCheck();
        return;
    case Qt::Key_S:
        if (!event->isAutoRepeat())
            toggleSkip();
        return;
    default: QWidget::keyPressEvent(event);
    }
}

void HabitCalendar::mouseMoveEvent(QMouseEvent *event)
{
    const QDate day = dayAt(event->position());
    const bool isCheckable = day.isValid() && day <= m_statistics.today;
    setCursor(isCheckable ? Qt::PointingHandCursor : Qt::ArrowCursor);
    setToolTip(day.isValid() ? plainToolTip(createRenderer().dayText(day)) : QString());
}

void HabitCalendar::mousePressEvent(QMouseEvent *event)
{
    const QDate day = dayAt(event->position());
    if (day.isNull())
        return;
    setCurrentDay(day);
    if (event->button() == Qt::LeftButton)
        toggleCheck();
}

/// A double click checks a day once.
void HabitCalendar::mouseDoubleClickEvent(QMouseEvent *event) { event->accept(); }

void HabitCalendar::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isMouse = event->reason() == QContextMenuEvent::Mouse;
    if (m_days.isEmpty() || (isMouse && dayAt(event->pos()).isNull()))
        return;
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const bool isChecked = m_days.value(m_currentDay).isChecked;
    menu->addAction(isChecked ? tr("Un&check") : tr("&Check"), this, &HabitCalendar::toggleCheck)
        ->setEnabled(m_currentDay <= m_statistics.today);
    const bool isSkipped = m_statistics.tracker.skippedDays.contains(m_currentDay);
    menu->addAction(isSkipped ? tr("Do Not &Skip") : tr("&Skip This Day"), this, &HabitCalendar::toggleSkip);
    if (isMouse)
        menu->popup(event->globalPos());
    else
        menu->popup(mapToGlobal(createRenderer().cellOf(m_currentDay).center().toPoint()));
}

} // namespace daybook
