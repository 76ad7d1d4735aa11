#pragma once

#include "models/diagnostics/metric.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <optional>

namespace daybook {

class RecordStore;
struct IntegrityReport;

/// Formats \p metrics in the Prometheus text exposition format 0.0.4. Omits an unknown offset.
QString prometheusText(const QList<Metric> &metrics, Instant now);

/// Counts all violations. IntegrityReport::violations lists only the first few for each invariant.
qint64 countViolations(const IntegrityReport &report);
/// Returns a line with the totals of \p report, and a line for each listed violation.
QString describeIntegrity(const IntegrityReport &report);

/// Returns a diagnostic report on the database and on the queue of \p store, for use in a support request.
///
/// The report is always in English. It contains no values, notes, categories, names, hosts, tokens or paths.
/// It includes an integrity check, which reads the whole database.
Result<QString> supportReport(const RecordStore &store, std::optional<Milliseconds> clockOffset,
                              const Progress &progress);

} // namespace daybook
