#pragma once

#include "ui/chart/chartaxis.h"
#include "ui/chart/chartdata.h"

#include <QFont>
#include <QRectF>

class QPainter;

namespace daybook {

/// Lays out and paints a chart on any paint device. The window and the report both use it.
///
/// Measurements are drawn as points with their 7-day average and a band for a range. Amounts and meters
/// are drawn as bars, and cumulative spending as a line. Notes are marked above the plot. The renderer paints
/// no background, and can be used in any thread.
class ChartRenderer
{
public:
    /// Lays out \p data and the axis labels within \p rect. \p data must outlive the renderer.
    ChartRenderer(const ChartData &data, const QRectF &rect, const QFont &font, const QPalette &palette,
                  const QLocale &locale);

    void paint(QPainter &painter) const;
    /// Paints rings around the points of \p item, or a highlight over its bars.
    void paintHighlight(QPainter &painter, qsizetype item) const;

    /// Returns the point near \p position or the bar in its column, or -1.
    qsizetype itemAt(const QPointF &position) const;
    /// Returns the notes whose marks are near \p position.
    QList<EntryNote> notesAt(const QPointF &position) const;

    /// Returns the position of the highest point or bar of \p item.
    QPointF positionOf(qsizetype item) const;
    /// Returns the position at which \p day starts on the time axis of a chart without bars.
    QPointF startOf(QDate day) const { return {dayX(day, 0), m_plot.bottom()}; }

private:
    struct Range
    {
        double lowest;
        double highest;
    };

    Range valueRange(qsizetype series) const;
    QList<AxisTick> createValueTicks() const;
    void paintAxes(QPainter &painter) const;
    void paintTarget(QPainter &painter, qsizetype series) const;
    void paintTargetBetween(QPainter &painter, qsizetype series, const TrackerField &definition, qreal left,
                            qreal right) const;
    void paintIrregularReadings(QPainter &painter) const;
    void paintNotes(QPainter &painter) const;
    void paintGoal(QPainter &painter, qsizetype series) const;
    void paintLevel(QPainter &painter, double value, qreal left, qreal right) const;
    void paintPoints(QPainter &painter, qsizetype series) const;
    void paintConnection(QPainter &painter, qsizetype series) const;
    void paintAverage(QPainter &painter, qsizetype series) const;
    void paintLine(QPainter &painter, const QList<QPointF> &line, qsizetype series) const;
    void paintCumulative(QPainter &painter, qsizetype series) const;
    void paintBars(QPainter &painter, qsizetype series) const;

    qreal dayX(QDate day, qreal fraction) const;
    qreal bucketX(qsizetype bucket) const;
    qreal itemX(const ChartItem &item) const;
    qreal timeX(const EntryTime &recordedAt) const;
    qreal bucketWidth() const;
    qreal valueY(double value) const;
    QColor seriesColor(qsizetype series, float opacity = 1) const;

    const ChartData &m_data; ///< a series is an index in ChartData::fields()
    QRectF m_rect;
    QFont m_font;
    QPalette m_palette;
    QLocale m_locale;
    qreal m_lineHeight;
    QRectF m_plot;
    QList<AxisTick> m_valueTicks; ///< empty if there are no items
};

} // namespace daybook
