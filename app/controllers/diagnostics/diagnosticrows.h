#pragma once

#include "ui/inspector/diagnosticsview.h"

#include <DaybookSync/Clock>

#include <QList>

#include <optional>

namespace daybook {

struct InvalidRecord;
struct QueueMetrics;

/// Returns the metrics of prometheusText(), under the same names, as rows for the DiagnosticsView.
QList<DiagnosticMetric> diagnosticRows(const QueueMetrics &metrics, std::optional<Milliseconds> clockOffset,
                                       Instant now);

/// Returns rows with the number of \p records and the reasons for the first few, or no rows if there are
/// none.
QList<DiagnosticMetric> invalidRecordRows(const QList<InvalidRecord> &records);

} // namespace daybook
