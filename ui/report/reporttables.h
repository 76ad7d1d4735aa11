#pragma once

#include "ui/report/report.h"
#include "ui/widgets/pagelayout.h"

namespace daybook {

/// Returns the tables that follow the chart: the statistics by field and time of day for a measurement, and
/// otherwise the totals by period and label. Omits tables that would be empty.
QList<PageTable> reportSummaryTables(const TrackerStatistics &statistics, const QLocale &locale);

/// Returns the tables of the entries in \p section: a list, or a grid and its notes for a blood pressure.
/// Marks values outside the target with a symbol and a color. Omits tables that would be empty.
QList<PageTable> reportEntryTables(const ReportSection &section, bool includesNotes, const QLocale &locale);

} // namespace daybook
