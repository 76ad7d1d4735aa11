#include "tests/bench/benchmarks.h"
#include "tests/bench/reference.h"
#include "tests/bench/testbed.h"

namespace daybook {

namespace {

constexpr double pullGoal = 2;
constexpr int pullRounds = 5;

} // namespace

// Daybook and the reference are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measurePull(const QDir &folder, const Scale &scale)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    TRY(testbed->fillServer(scale.pulledEntries));
    Durations pulls;
    Durations referencePulls;
    for (int round = 0; round < pullRounds; ++round) {
        TRY_ASSIGN(const auto reference, Reference::create(folder));
        TRY_ASSIGN(const double referenceMs, reference->download(scale.pulledEntries));
        referencePulls.add(referenceMs);
        TRY_ASSIGN(const auto pull, testbed->sync());
        pulls.add(pull.milliseconds);
        testbed->resetDevice();
    }
    return QList<ReportRow>{comparisonRow(
        "P10", QStringLiteral("pull %L1 entries to a new device vs. the reference").arg(scale.pulledEntries),
        "ms", pulls, referencePulls.median(), pullGoal)};
}

} // namespace daybook
