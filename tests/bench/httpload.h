#pragma once

#include "sync/core/result.h"
#include "tests/bench/durations.h"

#include <QByteArray>
#include <QList>

namespace daybook {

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
