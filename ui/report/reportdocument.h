#pragma once

#include "ui/report/report.h"
#include "ui/widgets/pagelayout.h"

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <QCoreApplication>
#include <QPageSize>

class QPagedPaintDevice;
class QPrinter;

namespace daybook {

/// The pages of a report. It opens with the AppointmentPages. Each other tracker starts on a new page with
/// its summary and chart, followed by its entries.
///
/// The colors are always light. Requires a QGuiApplication, but can be created and used in any thread.
class ReportDocument
{
    Q_DECLARE_TR_FUNCTIONS(ReportDocument)

public:
    /// Lays out \p sections, which must not be empty. The document is incomplete if \p progress has
    /// returned true. \p comparison gets the first page.
    ReportDocument(const ReportRequest &request, QList<ReportSection> sections, const Progress &progress = {},
                   const std::optional<FieldComparison> &comparison = {});

    /// Returns the names of the trackers and the period.
    QString title() const { return m_title; }
    QPageSize pageSize() const { return m_pageSize; }
    int pageCount() const { return m_layout.pageCount(); }

    /// Paints the page with the index \p page, scaled to the painter's device.
    void paintPage(QPainter &painter, int page) const;
    /// Returns the content of a PDF file. Fails with Canceled if \p progress cancels it.
    Result<QByteArray> toPdf(const Progress &progress = {}) const;
    /// Prints the pages in the page ranges of \p printer, or all pages if it has none.
    ///
    /// Fails with Canceled if \p progress cancels it. Other errors have a translated detail.
    Result<void> print(QPrinter &printer, const Progress &progress = {}) const;

private:
    Result<void> paintPages(QPainter &painter, QPagedPaintDevice &device, const Progress &progress) const;
    void startPart(const QString &title, const DateRange &range, const TrackerStatistics &statistics);
    void endPart(const QString &title, const DateRange &range, const TrackerStatistics &statistics);
    void addHeader(const QString &title, const QString &subtitle, const QString &name,
                   const TrackerStatistics &statistics);
    void addComparison(const FieldComparison &comparison);

    QLocale m_locale;
    QPageSize m_pageSize;
    PageLayout m_layout;
    QString m_title;
    QStringList m_footers; ///< by page
};

} // namespace daybook
