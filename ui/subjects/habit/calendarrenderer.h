#pragma once

#include "models/subjects/habit/habitdays.h"

#include <QCoreApplication>
#include <QFont>
#include <QPalette>
#include <QRectF>

class QPainter;

namespace daybook {

/// Lays out and paints habitDaysOf() as a heat map. The window and the report both use it.
///
/// Up to six weeks are the rows of a wall calendar. In a longer period, each week is a column.
class CalendarRenderer
{
    Q_DECLARE_TR_FUNCTIONS(CalendarRenderer)

public:
    /// \p statistics must have habit days, and must outlive the renderer.
    CalendarRenderer(const TrackerStatistics &statistics, const QRectF &rect, const QFont &font,
                     const QPalette &palette, const QLocale &locale);

    void paint(QPainter &painter) const;
    bool hasWeeksAsRows() const { return m_weekCount <= maxWeekRows; }
    QRectF cellOf(QDate day) const;
    QDate dayAt(const QPointF &position) const; ///< null outside the cells
    /// Returns the date of \p day, followed by its state.
    QString dayText(QDate day) const;

    /// Returns the date \p day of a habit, followed by its state and its total.
    static QString describe(QDate day, const HabitDay &habit, const Tracker &tracker, const QLocale &locale);
    /// Returns the total of \p habit or a symbol, which shows the state without color too.
    static QString markOf(const HabitDay &habit, const Tracker &tracker, const QLocale &locale);
    static QColor fillColor(HabitDay::State state, const QColor &habitColor, const QColor &textColor,
                            bool isFaint);

private:
    static constexpr int maxWeekRows = 6; ///< the most weeks that a month can overlap

    void paintHeadings(QPainter &painter) const;

    const TrackerStatistics &m_statistics;
    HabitDays m_days;
    QFont m_font;
    QPalette m_palette;
    QLocale m_locale;
    QDate m_firstDay; ///< the start of the first week
    qint64 m_weekCount;
    QRectF m_firstCell; ///< includes the gaps
};

} // namespace daybook
