#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <optional>

namespace daybook {

class RecordStore;
struct QueueMetrics;

/// Formats \p metrics in the Prometheus text exposition format 0.0.4.
///
/// \p clockOffset is the server time minus the local time. Its metric is omitted if it is unknown.
QString prometheusText(const QueueMetrics &metrics, std::optional<Milliseconds> clockOffset, Instant now);

/// Returns a diagnostic report on the database and on the queue of \p store, for use in a support request.
///
/// The report is always in English. It contains no values, notes, categories, names, hosts, tokens or paths.
/// It includes an integrity check, which reads the whole database.
Result<QString> supportReport(const RecordStore &store, std::optional<Milliseconds> clockOffset,
                              const Progress &progress);

} // namespace daybook
