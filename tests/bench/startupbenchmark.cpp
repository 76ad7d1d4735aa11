#include "app/profile/profilepaths.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/programrun.h"
#include "tests/bench/storesetup.h"

#include <utility>

namespace daybook {

namespace {

constexpr double cliGoal = 10;
constexpr double windowGoal = 4;
constexpr double startupScalingGoal = 1.2;

/// The measurements for one store size.
struct StartupCase
{
    qint64 entries = 0;
    QString dataFolder;
    RunMeasurements cli;
    RunMeasurements cApi;
    RunMeasurements window;
    RunMeasurements emptyWindow;
};

Result<StartupCase> createStartupCase(const QDir &folder, qint64 entries)
{
    StartupCase startupCase;
    startupCase.entries = entries;
    startupCase.dataFolder = folder.filePath(QStringLiteral("first-rows-%1").arg(entries));
    TRY(fillEntries(ProfilePaths(startupCase.dataFolder).databasePath(), entries));
    return startupCase;
}

Result<void> runAll(StartupCase &startupCase)
{
    const QString file = ProfilePaths(startupCase.dataFolder).databasePath();
    const std::initializer_list<std::pair<QStringList, RunMeasurements *>> programs = {
        {{programPath("daybook-bench-select"), file, QStringLiteral("50")}, &startupCase.cApi},
        {{programPath("daybook-cli"), QStringLiteral("list"), QStringLiteral("--limit"), QStringLiteral("50"),
          QStringLiteral("--data"), startupCase.dataFolder},
         &startupCase.cli},
        {{programPath("daybook-bench-window"), QStringLiteral("empty")}, &startupCase.emptyWindow},
        {{programPath("daybook-bench-window"), startupCase.dataFolder}, &startupCase.window},
    };
    for (const auto &[command, runs] : programs)
        TRY(runOnce(command, *runs));
    return {};
}

ReportRow startupRow(const QString &description, const char *unit, const Durations &measured,
                     const Durations &baseline, double goal)
{
    return comparisonRow("P3", description, unit, measured, baseline.median(), goal);
}

QList<ReportRow> scalingRows(const StartupCase &smallest, const StartupCase &largest)
{
    const auto scalingRow = [&](const char *label, const char *unit, const Durations &measured,
                                const Durations &baseline) {
        const QString description = QStringLiteral("%1, %L2 entries vs. %L3")
                                        .arg(QLatin1StringView(label))
                                        .arg(largest.entries)
                                        .arg(smallest.entries);
        return startupRow(description, unit, measured, baseline, startupScalingGoal);
    };
    return {scalingRow("CLI time", "ms", largest.cli.milliseconds, smallest.cli.milliseconds),
            scalingRow("CLI peak memory", "MB", largest.cli.megabytes, smallest.cli.megabytes),
            scalingRow("window time", "ms", largest.window.milliseconds, smallest.window.milliseconds),
            scalingRow("window peak memory", "MB", largest.window.megabytes, smallest.window.megabytes)};
}

} // namespace

// The store sizes are interleaved, so that a change in background load is not mistaken for scaling.
Result<QList<ReportRow>> measureStartup(const QDir &folder, const Scale &scale)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QList<StartupCase> cases;
    for (const qint64 entries : scale.entries) {
        TRY_ASSIGN(auto created, createStartupCase(folder, entries));
        cases.append(std::move(created));
    }
    for (int run = 0; run < scale.startupRuns; ++run)
        for (StartupCase &startupCase : cases)
            TRY(runAll(startupCase));

    QList<ReportRow> rows;
    for (const StartupCase &startupCase : std::as_const(cases)) {
        QDir(startupCase.dataFolder).removeRecursively();
        rows.append(
            {startupRow(QStringLiteral("CLI lists 50 of %L1 entries vs. C program").arg(startupCase.entries),
                        "ms", startupCase.cli.milliseconds, startupCase.cApi.milliseconds, cliGoal),
             startupRow(
                 QStringLiteral("first paint with %L1 entries vs. empty window").arg(startupCase.entries),
                 "ms", startupCase.window.milliseconds, startupCase.emptyWindow.milliseconds, windowGoal)});
    }
    return rows + scalingRows(cases.first(), cases.last());
}

} // namespace daybook
