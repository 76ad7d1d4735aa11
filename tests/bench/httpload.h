#pragma once

#include "sync/core/result.h"
#include "tests/bench/durations.h"

#include <QByteArray>
#include <QList>

namespace daybook {

/// What came of requests that were sent over several connections at once.
struct LoadResult
{
    double milliseconds = 0; ///< until the last answer
    Durations requests;
};

/// Sends \p requests to servers of this computer, over \p connections to one \p ports after the other, each
/// of which sends the next one when its answer is here. An error where one is not answered with a success.
Result<LoadResult> generateLoad(const QList<quint16> &ports, int connections,
                                const QList<QByteArray> &requests);

} // namespace daybook
