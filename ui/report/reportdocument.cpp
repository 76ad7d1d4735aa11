#include "ui/report/reportdocument.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/periodtext.h"
#include "models/subjects/habit/habitcomparison.h"
#include "ui/chart/fieldcomparisonrenderer.h"
#include "ui/presentation/theme.h"
#include "ui/report/appointmentpages.h"
#include "ui/report/reportblocks.h"
#include "ui/report/reporttables.h"
#include "ui/widgets/printabletext.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QPrinter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error reportPrintError()
{
    return {ErrorKind::InvalidArgument,
            ReportDocument::tr("The report could not be printed. Check the printer, or save a PDF instead."),
            u"FILE_ERROR"_s};
}

} // namespace

ReportDocument::ReportDocument(const ReportRequest &request, QList<ReportSection> sections,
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
    for (ReportSection &section : sections) {
        if (!request.includesNotes)
            section.statistics.notes.clear();
        section.statistics.tracker.person = request.name.value_or(section.statistics.tracker.person);
        names += section.statistics.tracker.title();
    }
    const Period period = sections.first().statistics.period;
    for (const AppointmentPages &pages : AppointmentPages::takeFrom(sections)) {
        startPart(pages.title(), pages.range(), pages.labeledStatistics());
        pages.addTo(m_layout, request.includesNotes, m_locale, progress);
        endPart(pages.title(), pages.range(), pages.labeledStatistics());
    }
    for (const ReportSection &section : std::as_const(sections)) {
        const TrackerStatistics &statistics = section.statistics;
        startPart(statistics.tracker.title(), statistics.overall.range, statistics);
        addFiguresAndCharts(m_layout, statistics, m_locale);
        for (const PageTable &table : reportSummaryTables(statistics, m_locale) +
                                          reportEntryTables(section, request.includesNotes, m_locale))
            m_layout.addTable(table, progress);
        endPart(statistics.tracker.title(), statistics.overall.range, statistics);
    }
    names.removeDuplicates();
    constexpr qsizetype maxNamesInTitle = 3;
    const QString subject = names.size() > maxNamesInTitle ? tr("Report") : names.join(u", "_s);
    m_title = subject + u" – "_s + periodText(period, m_locale);
}

/// Starts a page for the days of \p range. \p statistics provides the person, the label and the color.
void ReportDocument::startPart(const QString &title, const DateRange &range,
                               const TrackerStatistics &statistics)
{
    QString subtitle = periodText({range}, m_locale);
    if (statistics.label)
        subtitle += u" · "_s + tr("Label: %1").arg(*statistics.label);
    m_layout.startPage();
    addHeader(title, subtitle, statistics.tracker.person, statistics);
}

/// Sets the footer of the pages since startPart().
void ReportDocument::endPart(const QString &title, const DateRange &range,
                             const TrackerStatistics &statistics)
{
    const Period period = statistics.period.range.isBounded() ? statistics.period : Period{range};
    QStringList footer{statistics.tracker.person, title, periodText(period, m_locale)};
    footer.removeAll(QString());
    m_footers.resize(pageCount(), footer.join(u" · "_s));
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
