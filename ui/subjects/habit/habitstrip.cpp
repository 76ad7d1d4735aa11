#include "ui/subjects/habit/habitstrip.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/habit/calendarrenderer.h"
#include "ui/widgets/painting.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>

namespace daybook {

/// One day in a HabitStrip.
class HabitDayButton final : public QAbstractButton
{
public:
    using QAbstractButton::QAbstractButton;

    QDate day() const { return m_day; }
    bool isDayChecked() const { return m_habit.isChecked; }

    void setDay(const Tracker &tracker, QDate day, const HabitDay &habit)
    {
        m_day = day;
        m_habit = habit;
        m_color = tracker.color;
        m_mark = CalendarRenderer::markOf(habit, tracker, locale());
        // The day is null until the summary is loaded.
        const QString description =
            day.isValid() ? CalendarRenderer::describe(day, habit, tracker, locale()) : tracker.title();
        setAccessibleName(description);
        setAccessibleDescription(tracker.title());
        setToolTip(plainToolTip(description));
        update();
    }

    QSize sizeHint() const override { return {fontMetrics().height() * 3 / 2, fontMetrics().height() * 3}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const int line = fontMetrics().height();
        const bool isToday = (focusPolicy() & Qt::TabFocus) != 0;
        painter.setFont(scaledFont(font(), 0.85, isToday ? QFont::Bold : QFont::Normal));
        painter.setPen(palette().color(isToday ? QPalette::Text : QPalette::PlaceholderText));
        painter.drawText(QRect(0, 0, width(), line), Qt::AlignCenter,
                         locale().standaloneDayName(m_day.dayOfWeek(), QLocale::ShortFormat));

        const QRectF cell = QRectF(rect()).adjusted(1.5, line + 2, -1.5, -1.5);
        const QColor text = palette().color(QPalette::Text);
        QPen outline(Qt::NoPen);
        if (hasFocus() || underMouse())
            outline =
                QPen(m_habit.state == HabitDay::Done ? text : accentColor(palette()), hasFocus() ? 2 : 1);
        painter.setPen(outline);
        painter.setBrush(
            CalendarRenderer::fillColor(m_habit.state, trackerColor(m_color, palette()), text, false));
        painter.drawRoundedRect(cell, 6, 6);
        painter.setFont(font());
        painter.setPen(m_habit.state == HabitDay::Done ? palette().color(QPalette::Base) : text);
        painter.drawText(cell, Qt::AlignCenter, m_mark);
    }

    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
            click();
        else if (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right)
            event->ignore();
        else
            QAbstractButton::keyPressEvent(event);
    }

private:
    QDate m_day;
    HabitDay m_habit;
    QString m_color;
    QString m_mark;
};

HabitStrip::HabitStrip(QWidget *parent) : QWidget(parent)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(2);
    for (int age = 6; age >= 0; --age) {
        auto *button = new HabitDayButton;
        button->setObjectName(QStringLiteral("habitDay%1").arg(age));
        button->setAttribute(Qt::WA_Hover);
        button->setFocusPolicy(age == 0 ? Qt::StrongFocus : Qt::ClickFocus);
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        row->addWidget(button);
        m_buttons += button;
        connect(button, &QAbstractButton::clicked, this, [this, button] {
            if (button->day().isValid())
                Q_EMIT checkRequested(button->day(), !button->isDayChecked());
        });
    }
}

void HabitStrip::setDays(const Tracker &tracker, const HabitDays &days)
{
    const QList<QDate> dates = days.keys();
    for (qsizetype i = 0; i < m_buttons.size(); ++i)
        m_buttons[i]->setDay(tracker, dates.value(i), days.value(dates.value(i)));
}

QWidget *HabitStrip::todayButton() const { return m_buttons.last(); }

void HabitStrip::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right)
        return QWidget::keyPressEvent(event);
    const bool isBackward = (event->key() == Qt::Key_Left) == isLeftToRight();
    const qsizetype current =
        std::ranges::find_if(std::as_const(m_buttons), &QWidget::hasFocus) - m_buttons.cbegin();
    if (HabitDayButton *next = m_buttons.value(isBackward ? current - 1 : current + 1))
        next->setFocus(Qt::TabFocusReason);
}

} // namespace daybook
