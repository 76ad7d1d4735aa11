#pragma once

#include "sync/core/clock.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"

#include <optional>

namespace daybook {

class Connection;
struct QueueMetrics;

/// The figures of one account's queue in Prometheus text exposition format 0.0.4. \p clockDifference as in
/// ServiceStatus; left out where it is not known.
QString prometheusText(const QueueMetrics &metrics, std::optional<Milliseconds> clockDifference, Instant now);

/// All that somebody who is asked for help needs to know about a store and the queue of one account, and
/// nothing of what people recorded or who they are: no values, notes, categories, names, hosts, tokens or
/// paths. Runs `verify`, so it reads the whole file. In English whatever the language of the window, since it
/// is read by whoever helps.
Result<QString> supportReport(Connection &connection, AccountId account,
                              std::optional<Milliseconds> clockDifference, Instant now);

} // namespace daybook
