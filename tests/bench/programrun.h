#pragma once

#include "sync/core/result.h"
#include "tests/bench/durations.h"

#include <QStringList>

namespace daybook {

/// The wall time and peak memory of each run of an executable.
struct RunMeasurements
{
    Durations milliseconds;
    Durations megabytes;
};

/// Returns the path of the executable \p name, which is next to daybook-bench.
QString programPath(const char *name);

/// Runs \p command with the standard input \p input, and adds its measurements to \p runs. Fails unless the
/// exit status is 0.
/// \returns the standard output.
Result<QByteArray> runOnce(const QStringList &command, RunMeasurements &runs, const QByteArray &input = {});

} // namespace daybook
