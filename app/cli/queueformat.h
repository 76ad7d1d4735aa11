#pragma once

#include "models/diagnostics/metric.h"

#include <DaybookSync/Attempt>
#include <DaybookSync/Fault>
#include <DaybookSync/Operation>
#include <DaybookSync/QueueSummary>

#include <QJsonObject>

// Formats the queue, its operations and their attempts.

namespace daybook {

// JSON output. Scripts depend on the keys.
QJsonObject toJson(const Attempt &attempt);
QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts);
QJsonObject toJson(const QueueSummary &summary);
QJsonObject toJson(const QList<Metric> &metrics);
QJsonObject toJson(const FaultHit &hit);

// Text output. Each result ends with a line feed.
QString toText(const Attempt &attempt);
QString toText(const Operation &operation, const QList<Attempt> &attempts);
QString toLine(const FaultHit &hit);

} // namespace daybook
