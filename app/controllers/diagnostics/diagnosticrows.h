#pragma once

#include "models/diagnostics/metric.h"
#include "ui/inspector/diagnosticsview.h"

#include <DaybookSync/Clock>

#include <QList>

namespace daybook {

struct InvalidRecord;

/// Returns a translated row of the DiagnosticsView for each sample of \p metrics.
QList<DiagnosticMetric> diagnosticRows(QList<Metric> metrics, Instant now);

/// Returns rows with the number of \p records and the reasons for the first few, or no rows if there are
/// none.
QList<DiagnosticMetric> invalidRecordRows(const QList<InvalidRecord> &records);

} // namespace daybook
