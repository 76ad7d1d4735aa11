#pragma once

#include "sync/protocol/problem.h"
#include "sync/server/common/metrics.h"

#include <QLoggingCategory>

namespace daybook::server {

/// One line for each request, an object of JSON: Info, and Warning where the server itself failed.
Q_DECLARE_LOGGING_CATEGORY(lcRequests)

/// From now on everything that is logged goes to standard error, one object of JSON a line. \p level is the
/// least that is written: `debug`, `info` or `warning`; QT_LOGGING_RULES may say otherwise.
void installJsonLogger(const QString &level);

/// \p done, which also counts the request and writes its line. Neither holds what came in the request, but
/// where it went and a short hash of its key. \p metrics must outlive the reply.
ResponseCallback withAccessLog(const ServerRequest &request, Metrics &metrics, ResponseCallback respond);
/// The same for what was refused before anybody could tell where it was going.
void logRejectedRequest(const Problem &problem, const QString &peer, Metrics &metrics);

} // namespace daybook::server
