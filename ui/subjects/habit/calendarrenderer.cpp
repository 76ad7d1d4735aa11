#include "ui/subjects/habit/calendarrenderer.h"

#include "models/figures/numbertext.h"
#include "models/tracker/valuetext.h"
#include "ui/widgets/painting.h"

#include <QPainter>

namespace daybook {

QColor CalendarRenderer::fillColor(HabitDay::State state, const QColor &habitColor, const QColor &textColor,
                                   bool isFaint)
{
    switch (state) {
    case HabitDay::Done: return habitColor;
    case HabitDay::Begun: return translucent(habitColor, 0.35F);
    case HabitDay::Missed: return translucent(textColor, 0.14F);
    case HabitDay::Skipped:
    case HabitDay::Open: break;
    }
    return translucent(textColor, isFaint ? 0.03F : 0.07F);
}

QString CalendarRenderer::markOf(const HabitDay &habit, const Tracker &tracker, const QLocale &locale)
{
    const bool isDone = habit.state == HabitDay::Done;
    if (habit.total == Rational(1) && habit.isChecked && !isDone) // A lapse in a habit to avoid.
        return QStringLiteral("×");
    if (habit.total.sign() != 0 && !(isDone && habit.total == Rational(1)))
        return formatExact(tracker.visibleFields().constFirst(), habit.total, locale);
    if (isDone)
        return QStringLiteral("✓");
    if (habit.state == HabitDay::Skipped)
        return QStringLiteral("–");
    return {};
}

CalendarRenderer::CalendarRenderer(const TrackerStatistics &statistics, const QRectF &rect, const QFont &font,
                                   const QPalette &palette, const QLocale &locale)
    : m_statistics(statistics),
      m_days(habitDaysOf(statistics)),
      m_font(font),
      m_palette(palette),
      m_locale(locale),
      m_firstDay(statistics.calendar.period(PeriodUnit::Week, m_days.firstKey()).range.from),
      m_weekCount(m_firstDay.daysTo(m_days.lastKey()) / 7 + 1)
{
    const qreal line = QFontMetricsF(font).height();
    const qreal weekdayLabelWidth = hasWeeksAsRows() ? 0 : line * 2.4;
    const QRectF area = rect.adjusted(weekdayLabelWidth, line * 1.3, 0, 0);
    const auto weeks = static_cast<qreal>(m_weekCount);
    const qreal side = std::min(area.width() / weeks, area.height() / 7);
    if (hasWeeksAsRows())
        m_firstCell = {area.topLeft(), QSizeF(area.width() / 7, std::min(area.height() / weeks, line * 4))};
    else
        m_firstCell = {area.topLeft(), QSizeF(std::min(area.width() / weeks, side * 2.5), side)};
}

QRectF CalendarRenderer::cellOf(QDate day) const
{
    const std::lldiv_t position = std::lldiv(m_firstDay.daysTo(day), 7);
    const auto week = static_cast<qreal>(position.quot);
    const auto weekday = static_cast<qreal>(position.rem);
    const qreal gap = std::clamp(m_firstCell.height() / 14, 0.8, 2.0);
    const qreal column = hasWeeksAsRows() ? weekday : week;
    const qreal row = hasWeeksAsRows() ? week : weekday;
    return m_firstCell.translated(m_firstCell.width() * column, m_firstCell.height() * row)
        .adjusted(gap, gap, -gap, -gap);
}

QDate CalendarRenderer::dayAt(const QPointF &position) const
{
    const auto found = std::find_if(m_days.keyBegin(), m_days.keyEnd(),
                                    [&](QDate day) { return cellOf(day).contains(position); });
    return found == m_days.keyEnd() ? QDate() : *found;
}

QString CalendarRenderer::describe(QDate day, const HabitDay &habit, const Tracker &tracker,
                                   const QLocale &locale)
{
    const TrackerField field = tracker.visibleFields().constFirst();
    const QString openText = tracker.isExcused(day) ? tr("day off") : tr("no entry");
    // In the order of HabitDay::State.
    QStringList states{tr("done"), tr("begun"), tr("missed"), tr("skipped"), openText};
    if (isHabitToAvoid(tracker)) {
        states[HabitDay::Done] = tr("avoided");
        states[HabitDay::Missed] = tr("not avoided");
    }
    QStringList parts{locale.toString(day, QLocale::LongFormat), states.at(habit.state)};
    if (habit.total.sign() != 0 && field.type != FieldType::CheckMark)
        parts += withUnit(formatExact(field, habit.total, locale), field.unit, locale);
    return parts.join(QStringLiteral(" · "));
}

QString CalendarRenderer::dayText(QDate day) const
{
    QStringList parts{describe(day, m_days.value(day), m_statistics.tracker, m_locale)};
    for (const EntryNote &note : m_statistics.notes) {
        if (m_statistics.calendar.dayOf(note.recordedAt) == day)
            parts += note.text;
    }
    return parts.join(QStringLiteral(" · "));
}

void CalendarRenderer::paintHeadings(QPainter &painter) const
{
    const qreal line = QFontMetricsF(m_font).height();
    const qreal top = m_firstCell.top() - line * 1.2;
    painter.setPen(m_palette.placeholderText().color());
    for (int i = 0; i < 7; ++i) {
        const QRectF cell = cellOf(m_firstDay.addDays(i));
        const QString name =
            m_locale.standaloneDayName(m_firstDay.addDays(i).dayOfWeek(), QLocale::ShortFormat);
        if (hasWeeksAsRows())
            painter.drawText(QRectF(cell.left(), top, cell.width(), line), Qt::AlignCenter, name);
        else if (i % 2 == 0 || m_firstCell.height() >= line)
            painter.drawText(QRectF(cell.left() - line * 2.4, cell.top(), line * 2.4, cell.height()),
                             Qt::AlignVCenter | Qt::TextDontClip, name);
    }
    if (hasWeeksAsRows())
        return;
    constexpr int minLabeledDays = 14; // The name of a month needs some columns to its right.
    for (auto day = m_days.keyBegin(); day != m_days.keyEnd(); ++day) {
        if (day->day() == 1 && day->daysTo(m_days.lastKey()) > minLabeledDays)
            painter.drawText(QRectF(cellOf(*day).left(), top, line * 4, line), Qt::AlignVCenter,
                             m_locale.standaloneMonthName(day->month(), QLocale::ShortFormat));
    }
}

void CalendarRenderer::paint(QPainter &painter) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_font);
    paintHeadings(painter);
    const QColor color = trackerColor(m_statistics.tracker.color, m_palette);
    const QColor text = m_palette.text().color();
    QSet<QDate> notedDays;
    for (const EntryNote &note : m_statistics.notes)
        notedDays += m_statistics.calendar.dayOf(note.recordedAt);
    for (const auto &[day, habit] : m_days.asKeyValueRange()) {
        const QRectF cell = cellOf(day);
        const bool isDone = habit.state == HabitDay::Done;
        const bool isFaint = day > m_statistics.today ||
                             (habit.state == HabitDay::Open && m_statistics.tracker.isExcused(day));
        painter.setPen(day == m_statistics.today ? QPen(text, 1.2) : QPen(Qt::NoPen));
        painter.setBrush(fillColor(habit.state, color, text, isFaint));
        const qreal radius = std::min(cell.height() / 5, 5.0);
        painter.drawRoundedRect(cell, radius, radius);
        QColor markColor = text;
        if (isDone)
            markColor = m_palette.base().color();
        else if (isFaint)
            markColor = m_palette.placeholderText().color();
        painter.setPen(QPen(markColor, 1.5));
        if (notedDays.contains(day))
            painter.drawEllipse(cell.topRight() + QPointF(-radius - 1, radius + 1), 1, 1);
        if (hasWeeksAsRows()) {
            const QString mark = markOf(habit, m_statistics.tracker, m_locale);
            painter.drawText(cell.adjusted(6, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip,
                             m_locale.toString(day.day()));
            painter.drawText(cell.adjusted(12, 0, 0, 0), Qt::AlignCenter | Qt::TextDontClip, mark);
        } else if (habit.state == HabitDay::Skipped) {
            painter.drawLine(cell.center() - QPointF(cell.width() / 5, 0),
                             cell.center() + QPointF(cell.width() / 5, 0));
        }
    }
    painter.restore();
}

} // namespace daybook
