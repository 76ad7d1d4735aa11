#include "ui/report/reportblocks.h"

#include "models/figures/omissiontext.h"
#include "models/subjects/meter/advancetext.h"
#include "models/subjects/money/cumulativespending.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/chart/chartrenderer.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/habit/calendarrenderer.h"
#include "ui/subjects/medication/dosereport.h"

#include <QPainter>

namespace daybook {

namespace {

qreal reportChartHeight(const ChartData &chart)
{
    if (chart.items().isEmpty() || chart.isCalendar())
        return 150;
    const bool showsPrimaryField = chart.fields().contains(0);
    return showsPrimaryField ? 250 : 170;
}

} // namespace

PageTextStyle reportText(int pixelSize, QFont::Weight weight)
{
    return {pixelSize, weight, lightPalette().text().color()};
}

PageTextStyle mutedReportText(int pixelSize)
{
    return {pixelSize, QFont::Normal, lightPalette().placeholderText().color()};
}

PageTextStyle shrunkToFit(PageTextStyle style, const QString &text, qreal width)
{
    const int minSize = (style.pixelSize * 2 + 2) / 3;
    while (style.pixelSize > minSize && QFontMetricsF(style.font()).horizontalAdvance(text) > width)
        --style.pixelSize;
    return style;
}

QList<Figure> reportFigures(const TrackerStatistics &statistics, const QLocale &locale)
{
    if (statistics.overall.count == 0 && ChartData(statistics).items().isEmpty())
        return {};
    return summaryFigures(statistics, locale, FigureMedium::Paper).mid(0, maxShownFigures);
}

void addFigureTiles(PageLayout &layout, const QList<Figure> &figures)
{
    constexpr qreal gap = 8;
    if (figures.isEmpty())
        return;
    // A longer value gets a wider tile.
    const auto weightOf = [](const Figure &figure) {
        return qreal(std::clamp<qsizetype>(figure.value.size(), 7, 20) + 3);
    };
    qreal totalWeight = 0;
    for (const Figure &figure : figures)
        totalWeight += weightOf(figure);
    const auto widthOf = [&](const Figure &figure) {
        return (layout.contentRect().width() + gap) * weightOf(figure) / totalWeight - gap;
    };
    const PageTextStyle detailStyle = mutedReportText(9);
    const auto detailLines = [&](const Figure &figure) {
        return detailStyle.wrap(figure.detail, widthOf(figure) - 16);
    };
    qsizetype lineCount = 1;
    for (const Figure &figure : figures)
        lineCount = std::max(lineCount, detailLines(figure).size());
    QRectF tile = layout.allocate(58 + 12 * static_cast<qreal>(lineCount));
    for (const Figure &figure : figures) {
        tile.setWidth(widthOf(figure));
        layout.addItem([tile](QPainter &painter) {
            painter.setPen(QPen(QColor(0xdde3e3), 0.7));
            painter.setBrush(QColor(0xf6f8f8));
            painter.drawRoundedRect(tile, 6, 6);
        });
        const auto addLine = [&](qreal center, const QString &text, const PageTextStyle &style) {
            const QRectF line(tile.left() + 10, tile.top() + center - 10, tile.width() - 16, 20);
            layout.addText(line, text, shrunkToFit(style, text, line.width()));
        };
        PageTextStyle valueStyle = reportText(19, QFont::Bold);
        if (figure.isWarning)
            valueStyle.color = severityColor(Severity::Warning, lightPalette());
        addLine(15, figure.title, mutedReportText(10));
        addLine(35, figure.value, valueStyle);
        qreal center = 55;
        for (const QString &line : detailLines(figure))
            addLine(std::exchange(center, center + 12), line, detailStyle);
        tile.translate(tile.width() + gap, 0);
    }
    layout.addSpacing(16);
}

void addOmissionTexts(PageLayout &layout, const TrackerStatistics &statistics, const QLocale &locale)
{
    const PageTextStyle style{11, QFont::Normal, severityColor(Severity::Warning, lightPalette())};
    for (const Omission &omission : statistics.omissions) {
        layout.addParagraph(omissionText(statistics.tracker, omission, locale), style);
        layout.addSpacing(8);
    }
}

QList<ChartData> reportCharts(const TrackerStatistics &statistics)
{
    QList<ChartData> charts;
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    QSet<QString> units;
    for (const TrackerField &field : fields) {
        if (units.contains(field.displayUnit()))
            continue;
        // A salary would flatten the cumulative spending.
        const bool omitsIncome = units.isEmpty() && cumulativeSpendingOf(statistics).has_value();
        QHash<QString, bool> isShown;
        for (const TrackerField &other : fields)
            isShown[other.key] =
                other.displayUnit() == field.displayUnit() && !(omitsIncome && other.isIncome);
        TrackerStatistics shown = statistics;
        if (!units.isEmpty())
            shown.details.clear();
        if (const ChartData chart(shown, isShown); units.isEmpty() || !chart.items().isEmpty())
            charts += chart;
        units += field.displayUnit();
    }
    return charts;
}

void addReportChart(PageLayout &layout, const ChartData &chart, qreal height, const QLocale &locale,
                    const QList<DoseChange> &changes)
{
    const qreal markHeight = changes.isEmpty() ? 0 : doseMarkHeight;
    layout.addSpacing(
        -layout.allocate(height + markHeight + 24).height()); // Keeps the legend on the page of the chart.
    const qreal captionWidth = QFontMetricsF(mutedReportText(10).font()).horizontalAdvance(chart.caption());
    QRectF line = layout.allocate(20);
    layout.addText(line, chart.caption(), mutedReportText(10), Qt::AlignRight);
    line.setWidth(line.width() - captionWidth);
    for (const qsizetype field : chart.fields()) {
        const QString name = chart.legendText(field);
        const qreal width = QFontMetricsF(reportText(11).font()).horizontalAdvance(name) + 28;
        if (width > line.width())
            line = layout.allocate(20);
        layout.addItem([center = QPointF(line.left() + 4, line.center().y()),
                        color = chart.color(field, lightPalette())](QPainter &painter) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(color);
            painter.drawEllipse(center, 4, 4);
        });
        layout.addText(line.adjusted(13, 0, 0, 0), name, reportText(11));
        line.setLeft(line.left() + width);
    }
    layout.addSpacing(4 + markHeight);
    layout.addItem([chart, rect = layout.allocate(height), locale, changes](QPainter &painter) {
        const QFont font = mutedReportText(10).font();
        if (chart.isCalendar())
            return CalendarRenderer(chart.statistics(), rect, font, lightPalette(), locale).paint(painter);
        const ChartRenderer renderer(chart, rect, font, lightPalette(), locale);
        renderer.paint(painter);
        paintDoseChanges(painter, std::bind_front(&ChartRenderer::startOf, &renderer),
                         rect.top() - doseMarkHeight, changes, locale);
    });
}

void addFiguresAndCharts(PageLayout &layout, const TrackerStatistics &statistics, const QLocale &locale)
{
    addFigureTiles(layout, reportFigures(statistics, locale));
    if (const QString advance = advanceText(statistics, locale); !advance.isEmpty()) {
        layout.addParagraph(advance, PageTextStyle{11});
        layout.addSpacing(12);
    }
    addOmissionTexts(layout, statistics, locale);
    for (const ChartData &chart : reportCharts(statistics))
        addReportChart(layout, chart, reportChartHeight(chart), locale);
}

} // namespace daybook
