#include "ui/report/reportdocument.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/omissiontext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/habit/habitcomparison.h"
#include "models/subjects/money/cumulativespending.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/chart/chartrenderer.h"
#include "ui/chart/fieldcomparisonrenderer.h"
#include "ui/presentation/theme.h"
#include "ui/report/reporttables.h"
#include "ui/subjects/habit/calendarrenderer.h"
#include "ui/widgets/printabletext.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QPrinter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

PageTextStyle reportText(int pixelSize, QFont::Weight weight = QFont::Normal)
{
    return {pixelSize, weight, lightPalette().text().color()};
}

PageTextStyle mutedReportText(int pixelSize)
{
    return {pixelSize, QFont::Normal, lightPalette().placeholderText().color()};
}

/// Returns \p style with the largest size, down to two thirds of its own, at which \p text fits into
/// \p width.
PageTextStyle shrunkToFit(PageTextStyle style, const QString &text, qreal width)
{
    const int minSize = (style.pixelSize * 2 + 2) / 3;
    while (style.pixelSize > minSize && QFontMetricsF(style.font()).horizontalAdvance(text) > width)
        --style.pixelSize;
    return style;
}

qreal reportChartHeight(const ChartData &chart)
{
    if (chart.items().isEmpty() || chart.isCalendar())
        return 150;
    const bool showsPrimaryField = chart.fields().contains(0);
    return showsPrimaryField ? 250 : 170;
}

/// Returns the title of the period, and uses the days of the entries for an unbounded limit.
QString reportPeriodText(const TrackerStatistics &statistics, const QLocale &locale)
{
    const bool isBounded = statistics.period.range.isBounded();
    return periodText(isBounded ? statistics.period : Period{statistics.overall.range}, locale);
}

Error reportPrintError()
{
    return {ErrorKind::InvalidArgument,
            ReportDocument::tr("The report could not be printed. Check the printer, or save a PDF instead."),
            u"FILE_ERROR"_s};
}

} // namespace

ReportDocument::ReportDocument(const ReportRequest &request, const QList<ReportSection> &sections,
                               const Progress &progress, const std::optional<FieldComparison> &comparison)
    : m_pageSize(request.paperSize == PaperSize::Letter ? QPageSize::Letter : QPageSize::A4),
      m_layout(m_pageSize.sizePixels(96))
{
    QStringList names;
    if (comparison) {
        const TrackerStatistics &first = sections.first().statistics;
        m_layout.startPage();
        addHeader(tr("Comparison"), periodText({request.range}, m_locale),
                  request.name.value_or(first.tracker.person), first);
        addComparison(*comparison);
        m_footers += tr("Comparison");
    }
    for (const auto &section : sections) {
        TrackerStatistics statistics = section.statistics;
        if (!request.includesNotes)
            statistics.notes.clear();
        const QString name = request.name.value_or(statistics.tracker.person);
        QString subtitle = periodText({statistics.overall.range}, m_locale);
        if (statistics.label)
            subtitle += u" · "_s + tr("Label: %1").arg(*statistics.label);
        m_layout.startPage();
        addHeader(statistics.tracker.title(), subtitle, name, statistics);
        if (statistics.overall.count > 0 || !ChartData(statistics).items().isEmpty())
            addFigures(statistics);
        addOmissions(statistics);
        addCharts(statistics);
        for (const PageTable &table : reportSummaryTables(statistics, m_locale))
            m_layout.addTable(table, progress);
        if (!section.entries.isEmpty())
            m_layout.addTable(reportEntryTable(section, request.includesNotes, m_locale), progress);

        QStringList footer{name, statistics.tracker.title(), reportPeriodText(statistics, m_locale)};
        footer.removeAll(QString());
        m_footers.resize(pageCount(), footer.join(u" · "_s));
        names += statistics.tracker.title();
    }
    names.removeDuplicates();
    constexpr qsizetype maxNamesInTitle = 3;
    const QString subject = names.size() > maxNamesInTitle ? tr("Report") : names.join(u", "_s);
    m_title = subject + u" – "_s + periodText(sections.first().statistics.period, m_locale);
}

void ReportDocument::addComparison(const FieldComparison &comparison)
{
    if (!comparison.pairs().isEmpty()) {
        m_layout.addItem([comparison, rect = m_layout.allocate(300), locale = m_locale](QPainter &painter) {
            FieldComparisonRenderer(comparison, mutedReportText(10).font(), lightPalette(), locale)
                .paint(painter, rect);
        });
        m_layout.addSpacing(16);
    }
    const QString text = comparisonLines(comparison, m_locale).join(QChar::LineSeparator);
    for (const QString &line : reportText(12).wrap(text, m_layout.contentRect().width() - 4))
        m_layout.addText(m_layout.allocate(18), line, reportText(12));
}

void ReportDocument::addHeader(const QString &title, const QString &subtitle, const QString &name,
                               const TrackerStatistics &statistics)
{
    QRectF line = m_layout.allocate(34);
    const qreal nameWidth = std::min(
        QFontMetricsF(reportText(13, QFont::Bold).font()).horizontalAdvance(name) + 2, line.width() * 0.4);
    m_layout.addText(line.adjusted(line.width() - nameWidth, 8, 0, 0), name, reportText(13, QFont::Bold),
                     Qt::AlignRight);
    line.setWidth(line.width() - nameWidth - 16);
    m_layout.addText(line, title, shrunkToFit(reportText(24, QFont::Bold), title, line.width()));

    line = m_layout.allocate(22);
    m_layout.addText(line.adjusted(0, 0, -150, 0), subtitle, mutedReportText(13));
    m_layout.addText(line, tr("Created on %1").arg(m_locale.toString(statistics.today, dateFormat(m_locale))),
                     mutedReportText(10), Qt::AlignRight);
    m_layout.addSpacing(8);
    m_layout.addItem([rule = m_layout.allocate(2), color = QColor(statistics.tracker.color)](
                         QPainter &painter) { painter.fillRect(rule, color); });
    m_layout.addSpacing(16);
}

void ReportDocument::addFigures(const TrackerStatistics &statistics)
{
    constexpr qreal gap = 8;
    const QList<Figure> figures = summaryFigures(statistics, m_locale).mid(0, maxShownFigures);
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
        return (m_layout.contentRect().width() + gap) * weightOf(figure) / totalWeight - gap;
    };
    const PageTextStyle detailStyle = mutedReportText(9);
    const auto detailLines = [&](const Figure &figure) {
        return detailStyle.wrap(figure.detail, widthOf(figure) - 16);
    };
    qsizetype lineCount = 1;
    for (const Figure &figure : figures)
        lineCount = std::max(lineCount, detailLines(figure).size());
    QRectF tile = m_layout.allocate(58 + 12 * static_cast<qreal>(lineCount));
    for (const Figure &figure : figures) {
        tile.setWidth(widthOf(figure));
        m_layout.addItem([tile](QPainter &painter) {
            painter.setPen(QPen(QColor(0xdde3e3), 0.7));
            painter.setBrush(QColor(0xf6f8f8));
            painter.drawRoundedRect(tile, 6, 6);
        });
        const auto addLine = [&](qreal center, const QString &text, const PageTextStyle &style) {
            const QRectF line(tile.left() + 10, tile.top() + center - 10, tile.width() - 16, 20);
            m_layout.addText(line, text, shrunkToFit(style, text, line.width()));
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
    m_layout.addSpacing(16);
}

void ReportDocument::addOmissions(const TrackerStatistics &statistics)
{
    const PageTextStyle style{11, QFont::Normal, severityColor(Severity::Warning, lightPalette())};
    for (const Omission &omission : statistics.omissions) {
        const QString text = omissionText(statistics.tracker, omission, m_locale);
        for (const QString &line : style.wrap(text, m_layout.contentRect().width() - 4))
            m_layout.addText(m_layout.allocate(16), line, style);
        m_layout.addSpacing(8);
    }
}

/// Adds a chart for each unit, because paper has no legend to click.
void ReportDocument::addCharts(const TrackerStatistics &statistics)
{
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
            addChart(chart);
        units += field.displayUnit();
    }
}

void ReportDocument::addChart(const ChartData &chart)
{
    const qreal height = reportChartHeight(chart);
    m_layout.addSpacing(
        -m_layout.allocate(height + 24).height()); // Keeps the legend on the page of the chart.
    const qreal captionWidth = QFontMetricsF(mutedReportText(10).font()).horizontalAdvance(chart.caption());
    QRectF line = m_layout.allocate(20);
    m_layout.addText(line, chart.caption(), mutedReportText(10), Qt::AlignRight);
    line.setWidth(line.width() - captionWidth);
    for (const qsizetype field : chart.fields()) {
        const QString name = chart.legendText(field);
        const qreal width = QFontMetricsF(reportText(11).font()).horizontalAdvance(name) + 28;
        if (width > line.width())
            line = m_layout.allocate(20);
        m_layout.addItem([center = QPointF(line.left() + 4, line.center().y()),
                          color = chart.color(field, lightPalette())](QPainter &painter) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(color);
            painter.drawEllipse(center, 4, 4);
        });
        m_layout.addText(line.adjusted(13, 0, 0, 0), name, reportText(11));
        line.setLeft(line.left() + width);
    }
    m_layout.addSpacing(4);
    m_layout.addItem([chart, rect = m_layout.allocate(height), locale = m_locale](QPainter &painter) {
        if (chart.isCalendar())
            CalendarRenderer(chart.statistics(), rect, mutedReportText(10).font(), lightPalette(), locale)
                .paint(painter);
        else
            ChartRenderer(chart, rect, mutedReportText(10).font(), lightPalette(), locale).paint(painter);
    });
}

void ReportDocument::paintPage(QPainter &painter, int page) const
{
    const QSizeF size = m_layout.pageSize();
    const qreal scale =
        std::min(painter.device()->width() / size.width(), painter.device()->height() / size.height());
    painter.save();
    painter.scale(scale, scale);
    m_layout.paintPage(painter, page);

    const PageTextStyle style = mutedReportText(9);
    const QRectF content = m_layout.contentRect();
    const QRectF footer(content.left(), content.bottom() + 20, content.width(), 20);
    painter.setFont(style.font());
    painter.setPen(style.color);
    drawPrintableText(
        painter, footer, Qt::AlignLeft,
        QFontMetricsF(style.font()).elidedText(m_footers[page], Qt::ElideMiddle, footer.width() * 0.8));
    painter.drawText(footer, Qt::AlignRight,
                     tr("Page %1 of %2").arg(m_locale.toString(page + 1), m_locale.toString(pageCount())));
    painter.restore();
}

Result<void> ReportDocument::paintPages(QPainter &painter, QPagedPaintDevice &device,
                                        const Progress &progress) const
{
    const QPageRanges ranges = device.pageRanges();
    bool isFirstPage = true;
    for (int page = 0; page < pageCount(); ++page) {
        TRY(progress.check());
        if (!ranges.isEmpty() && !ranges.contains(page + 1))
            continue;
        if (!std::exchange(isFirstPage, false) && !device.newPage())
            return reportPrintError();
        paintPage(painter, page);
    }
    return {};
}

Result<QByteArray> ReportDocument::toPdf(const Progress &progress) const
{
    // QPdfWriter ignores write errors, so it writes to memory.
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setTitle(m_title);
    writer.setCreator(u"Daybook"_s);
    writer.setPageLayout({m_pageSize, QPageLayout::Portrait, {}});
    QPainter painter(&writer);
    TRY(paintPages(painter, writer, progress));
    painter.end();
    return buffer.data();
}

Result<void> ReportDocument::print(QPrinter &printer, const Progress &progress) const
{
    printer.setFullPage(true); // The layout includes the margins.
    QPainter painter;
    if (!painter.begin(&printer))
        return reportPrintError();
    const Result<void> painted = paintPages(painter, printer, progress);
    if (!painted)
        printer.abort();
    const bool isEnded = painter.end();
    TRY(painted);
    if (!isEnded || printer.printerState() == QPrinter::Error)
        return reportPrintError();
    return {};
}

} // namespace daybook
