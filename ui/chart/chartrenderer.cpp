#include "ui/chart/chartrenderer.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/printabletext.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace daybook {

namespace {

constexpr qreal chartHitRadius = 18;
constexpr qreal maxBarWidth = 44;
constexpr int maxConnectedGapDays = 35;
/// Qt takes quadratic time to antialias a long, flat line. Round caps hide the joints of shorter lines.
constexpr qsizetype maxSegmentsPerStroke = 16;

struct ChartPointStyle
{
    qreal radius;
    float opacity;
};

/// Returns a smaller and fainter style for denser points. \p spacing is their average distance in pixels.
ChartPointStyle chartPointStyle(qreal spacing)
{
    constexpr qreal sparseSpacing = 60;
    constexpr qreal denseSpacing = 6;
    if (spacing > sparseSpacing)
        return {4, 0.8F};
    if (spacing > denseSpacing)
        return {3, 0.5F};
    return {2, 0.3F};
}

QList<double> targetLimitsOf(const TrackerField &field)
{
    QList<double> limits;
    for (const auto &limit : {field.lowerLimit(), field.upperLimit()}) {
        if (limit)
            limits += (*limit * field.targetFactor()).toDouble();
    }
    return limits;
}

} // namespace

ChartRenderer::ChartRenderer(const ChartData &data, const QRectF &rect, const QFont &font,
                             const QPalette &palette, const QLocale &locale)
    : m_data(data),
      m_rect(rect),
      m_font(font),
      m_palette(palette),
      m_locale(locale),
      m_lineHeight(QFontMetricsF(font).height())
{
    const qreal topMarginLines = data.statistics().notes.isEmpty() ? 0.6 : 1.4;
    m_plot = rect.adjusted(0, m_lineHeight * topMarginLines, -1, -m_lineHeight * 1.55);
    if (data.items().isEmpty())
        return;
    m_valueTicks = createValueTicks();
    qreal labelWidth = 0;
    for (const AxisTick &tick : std::as_const(m_valueTicks))
        labelWidth = std::max(labelWidth, QFontMetricsF(font).horizontalAdvance(tick.text));
    m_plot.setLeft(rect.left() + std::min(labelWidth + m_lineHeight * 0.6, rect.width() / 2));
}

/// Returns the range of the points, averages and bars of \p series. It is inverted if there are none.
ChartRenderer::Range ChartRenderer::valueRange(qsizetype series) const
{
    Range range{qInf(), -qInf()};
    const auto include = [&range](double value) {
        range = {std::min(range.lowest, value), std::max(range.highest, value)};
    };
    for (const ChartItem &item : m_data.items()) {
        if (const auto value = item.values[series])
            include(*value);
    }
    if (m_data.hasBars())
        include(0);
    if (m_data.hasAverages()) { // The first averages include readings from before the period.
        for (const MovingAverage &average : m_data.statistics().averages.value(m_data.fields()[series]))
            include(average.value.toDouble());
    }
    return range;
}

QList<AxisTick> ChartRenderer::createValueTicks() const
{
    QList<double> values;
    bool areDurations = true;
    for (qsizetype series = 0; series < m_data.fields().size(); ++series) {
        const qsizetype field = m_data.fields()[series];
        areDurations = areDurations && m_data.definition(field).isDuration();
        const auto [lowest, highest] = valueRange(series);
        if (lowest > highest)
            continue;
        values << lowest << highest;
        const TrackerField &definition = m_data.definition(field);
        if (definition.type == FieldType::Rating) // Otherwise, 4 of 5 could look like the worst rating.
            values << 1 << static_cast<double>(definition.ratingWords.size());
        if (const auto budget = m_data.budget(field))
            values += *budget * 1.05; // Keeps the line apart from the edge of the plot.
        // A distant target would flatten the values, so it stays outside the chart.
        const double reach = std::max((highest - lowest) * 4, std::abs(highest) / 4);
        QList<double> levels = m_data.hasTarget(field) ? targetLimitsOf(definition) : QList<double>();
        if (const auto goal = m_data.goal(field))
            levels += *goal;
        for (const double level : std::as_const(levels)) {
            if (level < lowest - reach || level > highest + reach)
                continue;
            // Keep the line apart from the edge of the plot.
            const double margin = (std::max(highest, level) - std::min(lowest, level)) / 20;
            values += level + margin;
            values += m_data.hasBars() ? level : level - margin;
        }
    }
    const bool areIntegers = std::ranges::all_of(m_data.items(), [](const ChartItem &item) {
        return std::ranges::all_of(item.values,
                                   [](const auto &value) { return !value || *value == std::floor(*value); });
    });
    const auto [lowest, highest] = std::ranges::minmax(values);
    AxisScale scale = AxisScale::Decimal;
    if (areDurations)
        scale = AxisScale::Duration;
    else if (areIntegers)
        scale = AxisScale::Integer;
    const int maxTicks = std::clamp(static_cast<int>(m_plot.height() / (m_lineHeight * 1.6)) + 1, 3, 8);
    QList<AxisTick> ticks = valueAxisTicks(lowest, highest, scale, maxTicks, m_locale);
    // Round steps would extend a low chart of a rating from 1 to 5 to the points 0 and 6.
    if (m_data.definition(0).type == FieldType::Rating && lowest == 1 && ticks.first().position < 1) {
        ticks = valueAxisTicks(0, highest - 1, AxisScale::Integer, maxTicks, m_locale);
        for (AxisTick &tick : ticks)
            tick = {tick.position + 1, m_locale.toString(tick.position + 1)};
    }
    return ticks;
}

/// Returns the position of \p fraction (0 to 1) of \p day. Applies only to points: all bars have one width.
qreal ChartRenderer::dayX(QDate day, qreal fraction) const
{
    const DateRange &range = m_data.statistics().overall.range;
    return m_plot.left() + m_plot.width() * (static_cast<qreal>(range.from.daysTo(day)) + fraction) /
                               static_cast<qreal>(range.from.daysTo(range.to) + 1);
}

qreal ChartRenderer::bucketWidth() const
{
    return m_plot.width() / static_cast<qreal>(m_data.statistics().buckets.size());
}

/// Returns the center of the label or the bars of \p bucket.
qreal ChartRenderer::bucketX(qsizetype bucket) const
{
    if (m_data.hasBars())
        return m_plot.left() + bucketWidth() * (static_cast<qreal>(bucket) + 0.5);
    const DateRange &range = m_data.statistics().buckets[bucket].range;
    const bool isLabeledByFirstDay = m_data.statistics().bucketUnit == PeriodUnit::Week;
    const QDate lastDay = isLabeledByFirstDay ? range.from : range.to;
    return (dayX(range.from, 0) + dayX(lastDay, 1)) / 2;
}

qreal ChartRenderer::itemX(const ChartItem &item) const
{
    if (m_data.hasBars())
        return bucketX(item.source);
    return timeX(m_data.statistics().points[item.source].recordedAt);
}

qreal ChartRenderer::timeX(const EntryTime &recordedAt) const
{
    const Calendar &calendar = m_data.statistics().calendar;
    const QDate day = calendar.dayOf(recordedAt);
    if (const QList<Bucket> &buckets = m_data.statistics().buckets; m_data.hasBars())
        return bucketX(std::ranges::partition_point(
                           buckets, [day](const Bucket &bucket) { return bucket.range.to < day; }) -
                       buckets.begin());
    const auto &exact = recordedAt.time();
    if (!exact)
        return dayX(day, 0.5);
    const QTime time = exact->wallClock().time().addSecs(calendar.dayStartHour() * -3600);
    return dayX(day, time.msecsSinceStartOfDay() / 86'400'000.0);
}

QList<EntryNote> ChartRenderer::notesAt(const QPointF &position) const
{
    if (position.y() >= m_plot.top())
        return {};
    QList<EntryNote> notes = m_data.statistics().notes;
    notes.removeIf([&](const EntryNote &note) {
        return std::abs(timeX(note.recordedAt) - position.x()) > m_lineHeight;
    });
    return notes;
}

/// Returns the position of \p value, limited to the plot area.
qreal ChartRenderer::valueY(double value) const
{
    const double lowest = m_valueTicks.first().position;
    const double fraction = (value - lowest) / (m_valueTicks.last().position - lowest);
    return m_plot.bottom() - m_plot.height() * std::clamp(fraction, 0.0, 1.0);
}

QColor ChartRenderer::seriesColor(qsizetype series, float opacity) const
{
    return translucent(m_data.color(m_data.fields()[series], m_palette), opacity);
}

QPointF ChartRenderer::positionOf(qsizetype item) const
{
    const ChartItem &shown = m_data.items()[item];
    return {itemX(shown), valueY(std::ranges::max(shown.values).value_or(0))};
}

qsizetype ChartRenderer::itemAt(const QPointF &position) const
{
    if (m_data.items().isEmpty())
        return -1;
    qsizetype nearest = -1;
    qreal minDistance = m_data.hasBars() ? bucketWidth() / 2 : chartHitRadius;
    for (qsizetype i = 0; i < m_data.items().size(); ++i) {
        const ChartItem &item = m_data.items()[i];
        const qreal dx = itemX(item) - position.x();
        for (const auto &value : item.values) {
            if (!value)
                continue;
            const qreal dy = m_data.hasBars() ? 0 : valueY(*value) - position.y();
            const qreal distance = std::hypot(dx, dy);
            if (distance <= minDistance) {
                nearest = i;
                minDistance = distance;
            }
        }
    }
    return nearest;
}

void ChartRenderer::paint(QPainter &painter) const
{
    if (m_data.statistics().buckets.isEmpty())
        return;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_font);
    paintAxes(painter);
    paintNotes(painter);
    if (m_data.items().isEmpty()) {
        painter.setPen(m_palette.placeholderText().color());
        painter.drawText(m_plot, Qt::AlignCenter | Qt::TextWordWrap, m_data.summary(m_locale));
    } else {
        const QList barLayers{&ChartRenderer::paintBars, &ChartRenderer::paintCumulative,
                              &ChartRenderer::paintTarget};
        const QList pointLayers{&ChartRenderer::paintTarget, &ChartRenderer::paintGoal,
                                &ChartRenderer::paintPoints, &ChartRenderer::paintConnection,
                                &ChartRenderer::paintAverage};
        const auto &layers = m_data.hasBars() ? barLayers : pointLayers;
        for (const auto paintLayer : layers) {
            for (qsizetype series = 0; series < m_data.fields().size(); ++series)
                (this->*paintLayer)(painter, series);
        }
    }
    paintIrregularReadings(painter);
    painter.restore();
}

void ChartRenderer::paintAxes(QPainter &painter) const
{
    const QColor labelColor = m_palette.placeholderText().color();
    constexpr float gridOpacity = 0.08F;
    constexpr float baselineOpacity = 0.22F;
    const auto drawGridLine = [&](qreal y, float opacity) {
        painter.fillRect(QRectF(m_plot.left(), std::floor(y), m_plot.width(), 1),
                         translucent(m_palette.text().color(), opacity));
    };
    painter.setPen(labelColor);
    if (m_valueTicks.isEmpty())
        drawGridLine(m_plot.bottom(), gridOpacity);
    for (const AxisTick &tick : m_valueTicks) {
        const qreal y = valueY(tick.position);
        drawGridLine(y, tick.position == 0 ? baselineOpacity : gridOpacity);
        painter.drawText(QRectF(m_rect.left(), y - m_lineHeight,
                                m_plot.left() - m_rect.left() - m_lineHeight / 2, m_lineHeight * 2),
                         Qt::AlignRight | Qt::AlignVCenter, tick.text);
    }

    const QFontMetricsF metrics(m_font);
    const qreal tickWidthInLines = m_data.statistics().bucketUnit <= PeriodUnit::Week ? 4.5 : 3;
    const qreal tickWidth = m_lineHeight * tickWidthInLines;
    const int maxTicks = std::clamp(static_cast<int>(m_plot.width() / tickWidth), 1, 14);
    qreal freeFrom = m_rect.left();
    for (const AxisTick &tick : timeAxisTicks(m_data.statistics(), maxTicks, m_locale)) {
        const qreal width = metrics.horizontalAdvance(tick.text) + 2;
        const qreal centered = bucketX(static_cast<qsizetype>(tick.position)) - width / 2;
        const qreal left = std::max(m_rect.left(), std::min(centered, m_rect.right() - width));
        if (left < freeFrom) // The first and last buckets can be narrow.
            continue;
        painter.drawText(QRectF(left, m_plot.bottom() + m_lineHeight * 0.5, width, m_lineHeight),
                         Qt::AlignCenter | Qt::TextDontClip, tick.text);
        freeFrom = left + width + m_lineHeight / 2;
    }
}

void ChartRenderer::paintTarget(QPainter &painter, qsizetype series) const
{
    const qsizetype field = m_data.fields()[series];
    const auto [lowest, highest] = valueRange(series);
    if (!m_data.hasTarget(field) || lowest > highest)
        return;
    // Each run of buckets shows the target that applied on their last days.
    const QList<Bucket> &buckets = m_data.statistics().buckets;
    const auto targetOf = [&](qsizetype bucket) {
        return m_data.definition(field).asOf(buckets[bucket].period.range.to);
    };
    const auto leftEdgeOf = [&](qsizetype bucket) {
        if (bucket == 0)
            return m_plot.left();
        if (bucket == buckets.size())
            return m_plot.right();
        return bucketX(bucket) - bucketWidth() / 2;
    };
    for (qsizetype first = 0, last = 0; first < buckets.size(); first = ++last) {
        while (last + 1 < buckets.size() && targetOf(last + 1) == targetOf(first))
            ++last;
        if (targetOf(first).hasTarget())
            paintTargetBetween(painter, series, targetOf(first), leftEdgeOf(first), leftEdgeOf(last + 1));
    }
}

void ChartRenderer::paintIrregularReadings(QPainter &painter) const
{
    const TrackerStatistics &statistics = m_data.statistics();
    painter.setPen(severityColor(Severity::Warning, m_palette));
    for (qsizetype bucket = 0; bucket < statistics.buckets.size(); ++bucket) {
        const auto isInBucket = [&](const IrregularReading &irregular) {
            return statistics.buckets[bucket].range.contains(
                statistics.calendar.dayOf(irregular.reading.recordedAt));
        };
        if (std::ranges::any_of(statistics.irregularReadings, isInBucket))
            drawPrintableText(
                painter, QRectF(bucketX(bucket) - m_lineHeight, m_plot.top(), 2 * m_lineHeight, m_lineHeight),
                Qt::AlignCenter, QStringLiteral("⚠"));
    }
}

/// Marks each note, and writes as much of its text as fits before the next mark.
void ChartRenderer::paintNotes(QPainter &painter) const
{
    constexpr qsizetype maxGuideLines = 12;
    const QList<EntryNote> &notes = m_data.statistics().notes;
    const QFontMetricsF metrics(m_font);
    const QColor color = m_palette.placeholderText().color();
    const qreal y = m_rect.top() + m_lineHeight / 2;
    qreal freeFrom = m_rect.left();
    for (qsizetype i = 0; i < notes.size(); ++i) {
        const qreal x = timeX(notes[i].recordedAt);
        painter.setPen(QPen(translucent(color, 0.5F), 1, Qt::DotLine));
        if (notes.size() <= maxGuideLines)
            painter.drawLine(QPointF(x, y), QPointF(x, m_plot.bottom()));
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawPolygon(QList<QPointF>{{x - 3.5, y - 3}, {x + 3.5, y - 3}, {x, y + 4}});
        const qreal nextX = i + 1 < notes.size() ? timeX(notes[i + 1].recordedAt) : m_rect.right();
        const qreal after = nextX - x - 14;
        const qreal before = x - 7 - freeFrom;
        const bool isBefore = after < metrics.horizontalAdvance(notes[i].text) && before > after;
        const qreal space = isBefore ? before : after;
        const QString text = metrics.elidedText(notes[i].text, Qt::ElideRight, space);
        const qreal width = metrics.horizontalAdvance(text);
        freeFrom = x + 7;
        if (text != notes[i].text && width < m_lineHeight * 4)
            continue;
        painter.setPen(m_palette.text().color());
        const qreal left = isBefore ? x - 7 - width : x + 7;
        drawPrintableText(painter, QRectF(left, m_rect.top(), width, m_lineHeight), Qt::AlignVCenter, text);
        if (!isBefore)
            freeFrom += width + 7;
    }
}

/// Draws a horizontal line at \p value with the current pen, unless it is outside the plot.
void ChartRenderer::paintLevel(QPainter &painter, double value, qreal left, qreal right) const
{
    const qreal y = std::floor(valueY(value)) + 0.5;
    if (value >= m_valueTicks.first().position && value <= m_valueTicks.last().position)
        painter.drawLine(QPointF(left, y), QPointF(right, y));
}

void ChartRenderer::paintGoal(QPainter &painter, qsizetype series) const
{
    painter.setPen(QPen(seriesColor(series), 1.5, Qt::DashLine, Qt::FlatCap));
    if (const auto goal = m_data.goal(m_data.fields()[series]))
        paintLevel(painter, *goal, m_plot.left(), m_plot.right());
}

void ChartRenderer::paintTargetBetween(QPainter &painter, qsizetype series, const TrackerField &definition,
                                       qreal left, qreal right) const
{
    const QList<double> limits = targetLimitsOf(definition);
    const bool isBand = !m_data.hasBars() && limits.size() == 2;
    if (isBand) {
        painter.fillRect(QRectF(QPointF(left, valueY(limits.last())), QPointF(right, valueY(limits.first()))),
                         seriesColor(series, 0.08F));
        painter.setPen(QPen(seriesColor(series, 0.3F), 1, Qt::SolidLine, Qt::FlatCap));
    } else {
        const Qt::PenStyle style = m_data.hasBars() ? Qt::DashLine : Qt::DotLine;
        painter.setPen(QPen(seriesColor(series), 1.5, style, Qt::FlatCap));
    }
    for (const double limit : limits)
        paintLevel(painter, limit, left, right);
}

void ChartRenderer::paintPoints(QPainter &painter, qsizetype series) const
{
    const qreal spacing = m_plot.width() / static_cast<qreal>(m_data.items().size());
    const auto [radius, opacity] = chartPointStyle(spacing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(seriesColor(series, opacity));
    for (const ChartItem &item : m_data.items()) {
        if (const auto value = item.values[series])
            painter.drawEllipse(QPointF(itemX(item), valueY(*value)), radius, radius);
    }
}

void ChartRenderer::paintConnection(QPainter &painter, qsizetype series) const
{
    if (!m_data.connectsPoints())
        return;
    QPolygonF line;
    for (const ChartItem &item : m_data.items()) {
        if (const auto value = item.values[series])
            line += QPointF(itemX(item), valueY(*value));
    }
    paintLine(painter, line, series);
}

void ChartRenderer::paintAverage(QPainter &painter, qsizetype series) const
{
    if (!m_data.hasAverages())
        return;
    const TrackerStatistics &statistics = m_data.statistics();
    QList<QPolygonF> lines;
    QDate previousDay;
    QSet<QDate> readingDays;
    for (const ChartItem &item : m_data.items()) {
        if (item.values[series])
            readingDays += statistics.calendar.dayOf(statistics.points[item.source].recordedAt);
    }
    const QDate lastDay = statistics.calendar.dayOf(statistics.points.last().recordedAt);
    for (const MovingAverage &average : statistics.averages.value(m_data.fields()[series])) {
        // On other days, the average changes only because old readings drop out, which would draw steps.
        if (average.day > lastDay || (statistics.averageStep == 1 && !readingDays.contains(average.day)))
            continue;
        const QPointF point(dayX(average.day, 0.5), valueY(average.value.toDouble()));
        const int maxGapDays = std::max(statistics.averageStep, maxConnectedGapDays);
        if (!previousDay.isValid() || previousDay.daysTo(average.day) > maxGapDays)
            lines.emplaceBack();
        lines.last() += point;
        previousDay = average.day;
    }
    for (const QPolygonF &line : std::as_const(lines))
        paintLine(painter, line, series);
}

void ChartRenderer::paintLine(QPainter &painter, const QList<QPointF> &line, qsizetype series) const
{
    painter.setPen(QPen(seriesColor(series), 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    for (qsizetype first = 0; first + 1 < line.size(); first += maxSegmentsPerStroke)
        painter.drawPolyline(line.mid(first, maxSegmentsPerStroke + 1));
}

void ChartRenderer::paintCumulative(QPainter &painter, qsizetype series) const
{
    const qsizetype field = m_data.fields()[series];
    if (!m_data.isCumulative(field))
        return;
    const qreal baseline = valueY(0);
    QPolygonF line;
    line += QPointF(m_plot.left(), baseline);
    for (const ChartItem &item : m_data.items()) {
        if (const auto value = item.values[series])
            line += QPointF(itemX(item), valueY(*value));
    }
    QPolygonF area = line;
    area += QPointF(line.constLast().x(), baseline);
    painter.setPen(Qt::NoPen);
    painter.setBrush(seriesColor(series, 0.12F));
    painter.drawPolygon(area);

    painter.setPen(QPen(m_palette.placeholderText().color(), 1.5, Qt::DashLine, Qt::FlatCap));
    if (const auto budget = m_data.budget(field))
        paintLevel(painter, *budget, m_plot.left(), m_plot.right());
    painter.setPen(QPen(seriesColor(series), 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(seriesColor(series));
    painter.drawPolyline(line);
    painter.drawEllipse(line.constLast(), 2.5, 2.5);
}

void ChartRenderer::paintBars(QPainter &painter, qsizetype series) const
{
    if (m_data.isCumulative(m_data.fields()[series]))
        return;
    const auto seriesCount = static_cast<qreal>(m_data.fields().size());
    const qreal width = std::min(bucketWidth() * 0.72 / seriesCount, maxBarWidth);
    const qreal radius = std::min(width / 6, 2.5);
    const qreal baseline = valueY(0);
    for (const ChartItem &item : m_data.items()) {
        const double value = item.values[series].value_or(0);
        if (value == 0)
            continue;
        // A value that is tiny next to the others remains visible.
        const qreal height = std::max(std::abs(valueY(value) - baseline), 1.5);
        const qreal top = value > 0 ? baseline - height : baseline;
        const QRectF bar(itemX(item) + width * (static_cast<qreal>(series) - seriesCount / 2), top, width,
                         height);
        if (m_data.statistics().buckets[item.source].isPartial) {
            painter.setPen(QPen(seriesColor(series), 1));
            painter.setBrush(seriesColor(series, 0.2F));
            painter.drawRoundedRect(bar.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        } else {
            painter.setPen(Qt::NoPen);
            painter.setBrush(seriesColor(series, 0.8F));
            painter.drawRoundedRect(bar, radius, radius);
        }
    }
}

void ChartRenderer::paintHighlight(QPainter &painter, qsizetype item) const
{
    const ChartItem &shown = m_data.items()[item];
    const qreal x = itemX(shown);
    if (m_data.hasBars()) {
        painter.fillRect(QRectF(x - bucketWidth() / 2, m_plot.top(), bucketWidth(), m_plot.height()),
                         translucent(m_palette.text().color(), 0.07F));
        return;
    }
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(m_palette.base());
    for (qsizetype series = 0; series < shown.values.size(); ++series) {
        painter.setPen(QPen(seriesColor(series), 2.5));
        if (const auto value = shown.values[series])
            painter.drawEllipse(QPointF(x, valueY(*value)), 4.5, 4.5);
    }
    painter.restore();
}

} // namespace daybook
