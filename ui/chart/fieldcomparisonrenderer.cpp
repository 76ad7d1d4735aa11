#include "ui/chart/fieldcomparisonrenderer.h"

#include "models/calendar/datepattern.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/printabletext.h"

#include <QPainter>

namespace daybook {

qreal FieldComparisonRenderer::Axis::fractionOf(double value) const
{
    return (value - ticks.first().position) / (ticks.last().position - ticks.first().position);
}

FieldComparisonRenderer::FieldComparisonRenderer(const FieldComparison &comparison, const QFont &font,
                                                 const QPalette &palette, const QLocale &locale)
    : m_comparison(comparison.withoutUnpairedDays()),
      m_font(font),
      m_palette(palette),
      m_locale(locale),
      m_line(QFontMetricsF(font).height())
{
}

FieldComparisonRenderer::Axis FieldComparisonRenderer::axisFor(const QList<const DayValues *> &sides,
                                                               qreal length) const
{
    QList<double> values;
    for (const DayValues *side : sides) {
        for (const Rational &value : side->values)
            values += value.toDouble();
    }
    const auto [lowest, highest] = std::ranges::minmax(values.isEmpty() ? QList{0.0, 1.0} : values);
    const bool areIntegers =
        std::ranges::all_of(values, [](double value) { return value == std::floor(value); });
    AxisScale scale = AxisScale::Decimal;
    if (sides.first()->field.isDuration())
        scale = AxisScale::Duration;
    else if (areIntegers)
        scale = AxisScale::Integer;
    return {valueAxisTicks(lowest, highest, scale,
                           std::clamp(static_cast<int>(length / (m_line * 2.5)), 3, 7), m_locale)};
}

qreal FieldComparisonRenderer::labelWidth(const Axis &axis) const
{
    qreal width = 0;
    for (const AxisTick &tick : axis.ticks)
        width = std::max(width, QFontMetricsF(m_font).horizontalAdvance(tick.text));
    return width + m_line / 2;
}

QColor FieldComparisonRenderer::colorOf(const DayValues &side) const
{
    // The colors of two trackers can be alike, whereas blue and orange suit color blindness too.
    constexpr int blue = 1;
    constexpr int orange = 2;
    const bool isFirst = &side == &m_comparison.first;
    return trackerColor(trackerColors().at(isFirst ? blue : orange), m_palette);
}

void FieldComparisonRenderer::paintTitle(QPainter &painter, const QRectF &rect, const DayValues &side,
                                         Qt::Alignment alignment) const
{
    const QString title = TrackerField{{}, side.title, side.field.unit}.title();
    painter.setPen(colorOf(side));
    drawPrintableText(painter, rect, alignment,
                      QFontMetricsF(m_font).elidedText(title, Qt::ElideMiddle, rect.width()));
}

/// Paints the labels of \p axis outside \p edge of \p plot. The right axis has no grid lines.
void FieldComparisonRenderer::paintAxis(QPainter &painter, const QRectF &plot, const Axis &axis,
                                        Qt::Edge edge, const QColor &color) const
{
    const QColor gridColor = translucent(m_palette.text().color(), 0.08F);
    const qreal width = labelWidth(axis);
    const auto drawLabel = [&painter](const QPointF &center, const QString &text) {
        painter.drawText(QRectF(center, QSizeF()), Qt::AlignCenter | Qt::TextDontClip, text);
    };
    painter.setPen(color);
    for (const AxisTick &tick : axis.ticks) {
        const qreal x = plot.left() + plot.width() * axis.fractionOf(tick.position);
        const qreal y = plot.bottom() - plot.height() * axis.fractionOf(tick.position);
        if (edge == Qt::BottomEdge) {
            drawLabel({x, plot.bottom() + m_line}, tick.text);
            painter.fillRect(QRectF(x, plot.top(), 1, plot.height()), gridColor);
        } else if (edge == Qt::LeftEdge) {
            drawLabel({plot.left() - width / 2 - 2, y}, tick.text);
            painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), gridColor);
        } else {
            drawLabel({plot.right() + width / 2 + 2, y}, tick.text);
        }
    }
}

void FieldComparisonRenderer::paintTimeline(QPainter &painter, const QRectF &rect) const
{
    const DayValues &first = m_comparison.first;
    const DayValues &second = m_comparison.second;
    const bool sharesAxis =
        !first.field.displayUnit().isEmpty() && first.field.displayUnit() == second.field.displayUnit();
    const Axis left = axisFor(sharesAxis ? QList{&first, &second} : QList{&first}, rect.height());
    const Axis right = sharesAxis ? left : axisFor({&second}, rect.height());
    const qreal rightMargin = sharesAxis ? 4 : labelWidth(right);
    const QRectF plot = rect.adjusted(labelWidth(left), m_line * 2, -rightMargin, -m_line * 2.8);
    const QRectF title(rect.topLeft(), QSizeF(rect.width() / 2 - 4, m_line));
    paintTitle(painter, title, first, Qt::AlignLeft);
    paintTitle(painter, title.translated(rect.width() / 2 + 4, 0), second, Qt::AlignRight);
    if (sharesAxis) {
        paintAxis(painter, plot, left, Qt::LeftEdge, m_palette.placeholderText().color());
    } else {
        paintAxis(painter, plot, left, Qt::LeftEdge, colorOf(first));
        paintAxis(painter, plot, right, Qt::RightEdge, colorOf(second));
    }
    QList<QDate> days = first.values.keys();
    days += second.values.keys();
    if (days.isEmpty())
        return;

    const auto [from, to] = std::ranges::minmax(days);
    const DateRange range{from, to};
    const qreal dayWidth = plot.width() / static_cast<qreal>(range.dayCount());
    const auto dayX = [&](QDate day) {
        return plot.left() + dayWidth * (static_cast<qreal>(range.from.daysTo(day)) + 0.5);
    };
    const bool exceedsYear = range.dayCount() > 366;
    const QString format = namedDateFormat(m_locale, exceedsYear ? QStringView(u"yM") : QStringView(u"Md"));
    const auto step = static_cast<qint64>(m_line * 5.5 / dayWidth) + 1;
    painter.setPen(m_palette.placeholderText().color());
    for (QDate day = from.addDays(step / 3); day <= to; day = day.addDays(step))
        painter.drawText(QRectF(dayX(day), plot.bottom() + m_line, 0, 0), Qt::AlignCenter | Qt::TextDontClip,
                         m_locale.toString(day, format));
    constexpr qreal denseDayWidth = 6;
    const qreal radius = dayWidth > denseDayWidth ? 2 : 1.2;
    for (const auto &[side, axis] : {std::pair(&first, &left), std::pair(&second, &right)}) {
        QPointF previous;
        painter.setBrush(colorOf(*side));
        for (const auto &[day, value] : side->values.asKeyValueRange()) {
            const QPointF point(dayX(day),
                                plot.bottom() - plot.height() * axis->fractionOf(value.toDouble()));
            painter.setPen(QPen(translucent(colorOf(*side), 0.45F), 1));
            if (side->values.contains(day.addDays(-1)))
                painter.drawLine(previous, point);
            painter.drawEllipse(point, radius, radius);
            previous = point;
        }
    }
}

void FieldComparisonRenderer::paintScatter(QPainter &painter, const QRectF &rect) const
{
    const Axis x = axisFor({&m_comparison.first}, rect.width() * 0.7);
    const Axis y = axisFor({&m_comparison.second}, rect.height());
    const QRectF plot = rect.adjusted(labelWidth(y), m_line * 2, -labelWidth(x) / 2, -m_line * 2.8);
    paintTitle(painter, rect, m_comparison.second, Qt::AlignLeft | Qt::AlignTop);
    paintTitle(painter, rect, m_comparison.first, Qt::AlignRight | Qt::AlignBottom);
    paintAxis(painter, plot, x, Qt::BottomEdge, colorOf(m_comparison.first));
    paintAxis(painter, plot, y, Qt::LeftEdge, colorOf(m_comparison.second));
    painter.setPen(Qt::NoPen);
    painter.setBrush(translucent(m_palette.text().color(), 0.35F));
    for (const FieldComparison::Pair &pair : m_comparison.pairs())
        painter.drawEllipse(QPointF(plot.left() + plot.width() * x.fractionOf(pair.first.toDouble()),
                                    plot.bottom() - plot.height() * y.fractionOf(pair.second.toDouble())),
                            3, 3);
}

void FieldComparisonRenderer::paint(QPainter &painter, const QRectF &rect) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_font);
    paintTimeline(painter, rect.adjusted(0, 0, -rect.width() * 0.38 - m_line * 1.5, 0));
    paintScatter(painter, rect.adjusted(rect.width() * 0.62, 0, 0, 0));
    painter.restore();
}

} // namespace daybook
