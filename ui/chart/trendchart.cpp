#include "ui/chart/trendchart.h"

#include "models/items/datetimeformat.h"
#include "ui/chart/axisticks.h"

#include <QAccessibleWidget>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace daybook {

namespace {

/// The maximum distance in pixels between a click and the point that it activates.
constexpr qreal hitRadius = 16;
constexpr qreal pointRadius = 3;

QAccessibleInterface *createChartInterface(const QString &, QObject *object)
{
    auto *chart = qobject_cast<TrendChart *>(object);
    return chart ? new QAccessibleWidget(chart, QAccessible::Chart) : nullptr;
}

Instant startOfLocalDay(QDate day) { return fromEpochMilliseconds(day.startOfDay().toMSecsSinceEpoch()); }
QDate localDateOf(const TrendPoint &point)
{
    return toUtcDateTime(point.recordedAt.instant).toLocalTime().date();
}

/// Returns the minimum and maximum value. \p points must not be empty.
std::pair<Decimal, Decimal> valueBounds(const QList<TrendPoint> &points)
{
    const auto [lowest, highest] =
        std::minmax_element(points.begin(), points.end(), [](const TrendPoint &a, const TrendPoint &b) {
            return a.value.thousandths() < b.value.thousandths();
        });
    return {lowest->value, highest->value};
}

} // namespace

/// Maps times and values to widget coordinates.
struct TrendChart::Scale
{
    QRectF plot;
    ValueRange values;
    QList<Decimal> ticks; ///< The ticks of the value axis.
    Instant from;
    Instant until;

    qreal x(Instant time) const
    {
        return plot.left() + plot.width() * static_cast<qreal>((time - from).count()) /
                                 static_cast<qreal>((until - from).count());
    }
    qreal y(Decimal value) const
    {
        return plot.top() + plot.height() * static_cast<qreal>(values.until - value.thousandths()) /
                                static_cast<qreal>(values.until - values.from);
    }
    QPointF map(const TrendPoint &point) const { return {x(point.recordedAt.instant), y(point.value)}; }
};

TrendChart::TrendChart(QWidget *parent) : QWidget(parent)
{
    QAccessible::installFactory(createChartInterface); // Repeated calls have no effect.
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

QSize TrendChart::sizeHint() const { return {fontMetrics().height() * 20, fontMetrics().height() * 9}; }
QSize TrendChart::minimumSizeHint() const
{
    return {fontMetrics().height() * 10, fontMetrics().height() * 5};
}

void TrendChart::setTrend(const TrendRange &range, const Trend &trend)
{
    const auto currentId =
        m_currentIndex < 0 ? std::nullopt : std::optional(m_trend.points[m_currentIndex].id);
    m_trend = trend;
    m_maxConnectedGap = maxConnectedGap(trend.points);
    if (!trend.points.isEmpty()) {
        m_from = range.from.value_or(startOfLocalDay(localDateOf(trend.points.first())));
        m_until = range.until.value_or(startOfLocalDay(localDateOf(trend.points.last()).addDays(1)));
    }
    m_currentIndex = -1;
    setCurrentEntry(currentId);
    updateSummary();
    update();
}

void TrendChart::setCurrentEntry(const std::optional<RecordId> &id)
{
    const auto it = std::find_if(m_trend.points.begin(), m_trend.points.end(),
                                 [&id](const TrendPoint &point) { return point.id == id; });
    setCurrentIndex(it == m_trend.points.end() ? -1 : it - m_trend.points.begin());
}

void TrendChart::setCurrentIndex(qsizetype index)
{
    if (std::exchange(m_currentIndex, index) == index)
        return;
    updateSummary();
    update();
}

void TrendChart::updateSummary()
{
    setAccessibleDescription(summary());
    Q_EMIT summaryChanged();
}

QString TrendChart::pointText(const TrendPoint &point) const
{
    return tr("%1 on %2").arg(point.value.toUserText(locale()), dateTimeText(point.recordedAt, locale()));
}

QString TrendChart::summary() const
{
    if (m_currentIndex >= 0)
        return pointText(m_trend.points[m_currentIndex]);
    if (m_trend.points.isEmpty())
        return tr("No values");
    if (m_trend.count == 1)
        return tr("Single value: %1").arg(pointText(m_trend.points.first()));
    const auto [lowest, highest] = valueBounds(m_trend.points);
    return tr("%Ln value(s) from %1 to %2", nullptr, static_cast<int>(m_trend.count))
        .arg(lowest.toUserText(locale()), highest.toUserText(locale()));
}

TrendChart::Scale TrendChart::scale() const
{
    const QFontMetrics metrics = fontMetrics();
    const int lineHeight = metrics.height();
    const auto [lowest, highest] = valueBounds(m_trend.points);
    const ValueRange values = valueRange(lowest, highest);
    Scale result{QRectF(rect()).adjusted(lineHeight / 2.0, lineHeight * 0.75, -lineHeight, -lineHeight * 1.5),
                 values, valueTicks(values, std::max(3, height() / (lineHeight * 2))), m_from, m_until};
    int maxLabelWidth = 0;
    for (const Decimal tick : result.ticks)
        maxLabelWidth = std::max(maxLabelWidth, metrics.horizontalAdvance(tick.toUserText(locale())));
    result.plot.setLeft(result.plot.left() + maxLabelWidth + lineHeight / 2.0);
    return result;
}

void TrendChart::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), palette().color(QPalette::Base));
    if (m_trend.points.isEmpty()) {
        painter.setPen(palette().color(QPalette::PlaceholderText));
        painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         tr("No values to show.\nChoose a longer period or another category."));
    } else {
        const Scale currentScale = scale();
        paintAxes(painter, currentScale);
        paintValues(painter, currentScale);
    }
    painter.setPen(
        QPen(palette().color(hasFocus() ? QPalette::Highlight : QPalette::Mid), hasFocus() ? 2 : 1));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(rect()).adjusted(1, 1, -1, -1));
}

void TrendChart::paintAxes(QPainter &painter, const Scale &scale) const
{
    const QColor gridColor = palette().color(QPalette::Midlight);
    const QColor textColor = palette().color(QPalette::PlaceholderText);
    const QFontMetrics metrics = fontMetrics();
    const qreal height = metrics.height();
    for (const Decimal tick : scale.ticks) {
        const qreal y = scale.y(tick);
        painter.setPen(gridColor);
        painter.drawLine(QPointF(scale.plot.left(), y), QPointF(scale.plot.right(), y));
        painter.setPen(textColor);
        painter.drawText(QRectF(0, y - height / 2, scale.plot.left() - height / 2, height),
                         Qt::AlignRight | Qt::AlignVCenter, tick.toUserText(locale()));
    }
    const int maxTicks =
        static_cast<int>(scale.plot.width()) / metrics.horizontalAdvance(QStringLiteral("00.00.00"));
    for (const TimeTick &tick : timeTicks(m_from, m_until, std::max(maxTicks, 2), locale())) {
        const qreal x = scale.x(tick.time);
        painter.setPen(gridColor);
        painter.drawLine(QPointF(x, scale.plot.top()), QPointF(x, scale.plot.bottom()));
        painter.setPen(textColor);
        painter.drawText(
            QRectF(x - scale.plot.width(), scale.plot.bottom() + height / 4, scale.plot.width() * 2, height),
            Qt::AlignHCenter | Qt::AlignTop, tick.text);
    }
}

/// Draws a dot for every point if the dots fit, and otherwise only for unconnected points.
void TrendChart::paintValues(QPainter &painter, const Scale &scale) const
{
    const QList<TrendPoint> &points = m_trend.points;
    const auto isConnected = [&](qsizetype i) { // Whether point i is connected to its predecessor.
        return i > 0 && i < points.size() &&
               points[i].recordedAt.instant - points[i - 1].recordedAt.instant <= m_maxConnectedGap;
    };
    const bool showAllDots = static_cast<qreal>(points.size()) * pointRadius * 3 < scale.plot.width();
    QList<QLineF> lines;
    QList<QPointF> dots;
    for (qsizetype i = 0; i < points.size(); ++i) {
        if (isConnected(i))
            lines.append({scale.map(points[i - 1]), scale.map(points[i])});
        if (showAllDots || (!isConnected(i) && !isConnected(i + 1)))
            dots.append(scale.map(points[i]));
    }
    const QColor color = palette().color(QPalette::Link);
    painter.setPen(QPen(color, 1.5));
    painter.drawLines(lines); // A single polyline with thousands of points takes about 500 ms.
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    for (const QPointF &dot : dots)
        painter.drawEllipse(dot, pointRadius, pointRadius);
    if (m_currentIndex < 0)
        return;
    painter.setPen(QPen(palette().color(QPalette::Text), 2));
    painter.setBrush(palette().color(QPalette::Base));
    painter.drawEllipse(scale.map(points[m_currentIndex]), pointRadius * 1.7, pointRadius * 1.7);
}

void TrendChart::keyPressEvent(QKeyEvent *event)
{
    const qsizetype last = m_trend.points.size() - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        setCurrentIndex(m_currentIndex < 0 ? last : std::max<qsizetype>(m_currentIndex - 1, 0));
        return;
    case Qt::Key_Right: setCurrentIndex(std::min(m_currentIndex + 1, last)); return;
    case Qt::Key_Home: setCurrentIndex(std::min<qsizetype>(0, last)); return;
    case Qt::Key_End: setCurrentIndex(last); return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_currentIndex >= 0)
            Q_EMIT entryActivated(m_trend.points[m_currentIndex].id);
        return;
    default: QWidget::keyPressEvent(event);
    }
}

/// Returns the index of the nearest point within hitRadius, or -1.
qsizetype TrendChart::pointAt(const QPointF &position) const
{
    if (m_trend.points.isEmpty())
        return -1;
    const Scale currentScale = scale();
    qsizetype nearest = -1;
    qreal minDistance = hitRadius * hitRadius;
    for (qsizetype i = 0; i < m_trend.points.size(); ++i) {
        const QPointF delta = currentScale.map(m_trend.points[i]) - position;
        if (const qreal distance = QPointF::dotProduct(delta, delta); distance < minDistance) {
            nearest = i;
            minDistance = distance;
        }
    }
    return nearest;
}

void TrendChart::mouseMoveEvent(QMouseEvent *event)
{
    setCursor(pointAt(event->position()) < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

void TrendChart::mousePressEvent(QMouseEvent *event)
{
    const qsizetype point = event->button() == Qt::LeftButton ? pointAt(event->position()) : -1;
    if (point < 0)
        return;
    setCurrentIndex(point);
    Q_EMIT entryActivated(m_trend.points[point].id);
}

bool TrendChart::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const qsizetype point = pointAt(help->pos());
    QToolTip::showText(help->globalPos(), point < 0 ? QString() : pointText(m_trend.points[point]), this);
    return true;
}

} // namespace daybook
