#pragma once

#include "sync/core/clock.h"
#include "ui/diagnostics/diagnosticsdialog.h"

#include <QList>

#include <optional>

namespace daybook {

struct QueueMetrics;

/// Returns the metrics of prometheusText(), under the same names, as rows for the diagnostics dialog.
QList<DiagnosticMetric> diagnosticRows(const QueueMetrics &metrics, std::optional<Milliseconds> clockOffset,
                                       Instant now);

} // namespace daybook
