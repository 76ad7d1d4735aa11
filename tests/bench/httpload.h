#pragma once

#include "sync/core/result.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/record/operation.h"
#include "tests/bench/durations.h"

#include <QByteArray>
#include <QList>

namespace daybook {

/// Returns an HTTP request that posts the JSON \p body. Each line of \p headers must end with CRLF.
QByteArray postMessage(const QByteArray &path, const QByteArray &headers, const QByteArray &body);
/// Returns the header lines that authenticate a request with \p session.
QByteArray authenticationHeaders(const SessionResource &session);
/// Returns the HTTP request for \p operation, which must be a create.
QByteArray createRequest(const Operation &operation, const QByteArray &headers);

/// The timings of a load test.
struct LoadResult
{
    double milliseconds = 0; ///< Time until the last response.
    Durations requests;
};

/// Sends \p requests over \p connections concurrent connections, which are distributed round-robin over the
/// loopback \p ports.
///
/// Each connection has one request in flight at a time. Fails if any response is not 2xx.
Result<LoadResult> generateLoad(const QList<quint16> &ports, int connections,
                                const QList<QByteArray> &requests);

} // namespace daybook
