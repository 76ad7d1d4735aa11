#pragma once

#include "ui/report/reportdocument.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Ids>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <memory>

namespace daybook {

/// Reads the trackers that \p request selects from the database, and lays out their report.
///
/// Opens its own connection, so it can run in any thread. A range that is exactly a calendar week, month or
/// year is titled and compared as such.
///
/// Fails with InvalidArgument and a translated detail if the report would be too long, and with Stale once
/// \p progress returns true. \p request must select at least one tracker.
Result<std::shared_ptr<const ReportDocument>> loadReport(const DatabaseHandle &database,
                                                         const ReportRequest &request,
                                                         const Calendar &calendar, Instant now,
                                                         const Progress &progress);

} // namespace daybook
