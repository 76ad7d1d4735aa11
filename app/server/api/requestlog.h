#pragma once

#include "app/server/common/metrics.h"
#include "sync/internal/protocol/problem.h"

#include <DaybookSync/Schema>

#include <QLoggingCategory>

namespace daybook::server {

/// The access log, with one JSON object per request. Status 5xx is logged as a warning, all others as info.
Q_DECLARE_LOGGING_CATEGORY(lcRequests)

/// Sends all log messages to standard error as JSON lines. The minimum \p level is `debug`, `info` or
/// `warning`; QT_LOGGING_RULES overrides it.
void installJsonLogger(const QString &level);

/// Returns a callback that logs \p request, records it in \p metrics and calls \p respond. The log contains
/// the route, the client address and a hash of the idempotency key, but no content. \p metrics must outlive
/// the callback.
ResponseCallback withAccessLog(const Schema &schema, const ServerRequest &request, Metrics &metrics,
                               ResponseCallback respond);
/// Logs and counts a request that the HTTP server rejected before routing.
void logRejectedRequest(const Problem &problem, const QString &peer, Metrics &metrics);

} // namespace daybook::server
