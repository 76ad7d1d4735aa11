#pragma once

#include "models/figures/figurebuilder.h"
#include "models/subjects/medication/dosechanges.h"
#include "ui/chart/chartdata.h"
#include "ui/widgets/pagelayout.h"

// The parts of a report other than its tables.

namespace daybook {

PageTextStyle reportText(int pixelSize, QFont::Weight weight = QFont::Normal);
PageTextStyle mutedReportText(int pixelSize);
/// Returns \p style with the largest size, down to two thirds of its own, at which \p text fits into
/// \p width.
PageTextStyle shrunkToFit(PageTextStyle style, const QString &text, qreal width);

/// Returns the figures of the tracker's page, with dates instead of words such as "today".
QList<Figure> reportFigures(const TrackerStatistics &statistics, const QLocale &locale);
/// Returns a chart for each unit, because paper has no legend to click. The first one can be without items.
QList<ChartData> reportCharts(const TrackerStatistics &statistics);

void addFigureTiles(PageLayout &layout, const QList<Figure> &figures);
void addOmissionTexts(PageLayout &layout, const TrackerStatistics &statistics, const QLocale &locale);
/// Adds \p chart below its legend, and marks \p changes in it, which must lie in its range.
void addReportChart(PageLayout &layout, const ChartData &chart, qreal height, const QLocale &locale,
                    const QList<DoseChange> &changes = {});
/// Adds the tiles, the omissions and all charts of \p statistics at their full size.
void addFiguresAndCharts(PageLayout &layout, const TrackerStatistics &statistics, const QLocale &locale);

} // namespace daybook
