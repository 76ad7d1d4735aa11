#pragma once

#include "models/statistics/fieldcomparison.h"
#include "ui/chart/chartaxis.h"

#include <QFont>
#include <QPalette>
#include <QRectF>

class QPainter;

namespace daybook {

/// Paints two fields over time, and their pairs as a scatter plot. The window and the report both use it.
class FieldComparisonRenderer
{
public:
    /// Plots only the days of \p comparison that have both values.
    FieldComparisonRenderer(const FieldComparison &comparison, const QFont &font, const QPalette &palette,
                            const QLocale &locale);

    void paint(QPainter &painter, const QRectF &rect) const;

private:
    /// Maps values to the range from 0 to 1.
    struct Axis
    {
        QList<AxisTick> ticks;

        qreal fractionOf(double value) const;
    };

    Axis axisFor(const QList<const DayValues *> &sides, qreal length) const;
    qreal labelWidth(const Axis &axis) const;
    QColor colorOf(const DayValues &side) const;
    void paintTitle(QPainter &painter, const QRectF &rect, const DayValues &side,
                    Qt::Alignment alignment) const;
    void paintAxis(QPainter &painter, const QRectF &plot, const Axis &axis, Qt::Edge edge,
                   const QColor &color) const;
    void paintTimeline(QPainter &painter, const QRectF &rect) const;
    void paintScatter(QPainter &painter, const QRectF &rect) const;

    FieldComparison m_comparison;
    QFont m_font;
    QPalette m_palette;
    QLocale m_locale;
    qreal m_line; ///< the height of the font
};

} // namespace daybook
