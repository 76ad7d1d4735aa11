#pragma once

#include "sync/core/clock.h"
#include "ui/diagnostics/diagnosticsdialog.h"

#include <QList>

#include <optional>

namespace daybook {

struct QueueMetrics;

/// The figures of prometheusText(), under the same names, as the window shows them.
QList<DiagnosticMetric> diagnosticRows(const QueueMetrics &metrics,
                                       std::optional<Milliseconds> clockDifference, Instant now);

} // namespace daybook
