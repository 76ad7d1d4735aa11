#include "tests/simulation/expectations.h"
#include "tests/simulation/referencesimulation.h"
#include "tests/simulation/simulation.h"
#include "tests/simulation/trackersimulation.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QHashSeed>
#include <QLoggingCategory>

#include <cstdio>

using namespace daybook;

namespace {

struct RunOptions
{
    quint64 firstSeed = 1;
    quint64 seedCount = 1;
    bool printsTrace = false; ///< If false, only failing seeds print their trace.
    bool withLifecycle = false;
    bool onlyRollbacks = false;  ///< If true, the odd seeds are skipped.
    bool withTrackers = false;   ///< If true, runs TrackerSimulation instead of Simulation.
    bool withReferences = false; ///< If true, runs ReferenceSimulation instead of Simulation.
};

void print(const QString &line)
{
    std::printf("%s\n", qUtf8Printable(line));
    std::fflush(stdout);
}

/// Puts temporary files on tmpfs. The simulation does not model power failures, so it needs no disk.
void useTmpfs()
{
    if (qEnvironmentVariableIsEmpty("TMPDIR") && QFileInfo(QStringLiteral("/dev/shm")).isWritable())
        qputenv("TMPDIR", "/dev/shm");
}

/// Runs each seed and returns the number of failures.
int runSeeds(const ServerSnapshot &snapshot, const RunOptions &options, Coverage &coverage)
{
    int failureCount = 0;
    for (quint64 seed = options.firstSeed; seed < options.firstSeed + options.seedCount; ++seed) {
        if (options.onlyRollbacks && seed % 2 != 0)
            continue;
        const auto run = [&](auto &&simulation) {
            simulation.run();
            const Trace &trace = simulation.trace();
            if (options.printsTrace || !trace.isPassing())
                print(trace.lines().join(QLatin1Char('\n')));
            if (trace.isPassing())
                return;
            print(QStringLiteral("seed %1: %2").arg(seed).arg(trace.failure()));
            ++failureCount;
        };
        if (options.withTrackers)
            run(TrackerSimulation(snapshot, seed, coverage));
        else if (options.withReferences)
            run(ReferenceSimulation(snapshot, seed, coverage));
        else
            run(Simulation(snapshot, seed, coverage, options.withLifecycle));
    }
    return failureCount;
}

int reportCoverage(const Coverage &coverage, bool requireAll)
{
    for (const auto &[name, count] : coverage.counts())
        print(QStringLiteral("%1  %2").arg(count, 10).arg(name));
    const QStringList missing = requireAll ? coverage.uncovered() : QStringList();
    for (const QString &name : missing)
        print(QStringLiteral("not covered: ") + name);
    return static_cast<int>(missing.size());
}

} // namespace

int main(int argc, char **argv)
{
    QHashSeed::setDeterministicGlobalSeed();
    useTmpfs();
    // The trace replaces the log. Qt also warns about the connections that killed clients leave open.
    QLoggingCategory::setFilterRules(QStringLiteral("default.warning=false\ndaybook.*=false"));
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    const QCommandLineOption first(QStringLiteral("first-seed"), QStringLiteral("The first seed."),
                                   QStringLiteral("N"), QStringLiteral("1"));
    const QCommandLineOption count(QStringLiteral("seeds"), QStringLiteral("The number of seeds to run."),
                                   QStringLiteral("K"), QStringLiteral("1"));
    const QCommandLineOption trace(
        QStringList{QStringLiteral("trace"), QStringLiteral("story")},
        QStringLiteral("Print the trace of every seed, not only of failing seeds."));
    const QCommandLineOption fullCoverage(
        QStringLiteral("everything"),
        QStringLiteral("Fail if any action, fault or state transition was not covered."));
    const QCommandLineOption lifecycle(
        QStringList{QStringLiteral("lifecycle"), QStringLiteral("passages")},
        QStringLiteral("Also simulate records without an account, sign-out with "
                       "discard, and restores of data folders."));
    const QCommandLineOption rollbacks(
        QStringLiteral("only-rollbacks"),
        QStringLiteral("Skip the odd seeds, which never roll the server back."));
    const QCommandLineOption trackers(
        QStringLiteral("trackers"),
        QStringLiteral("Simulate weeks of tracker actions, and check the meaning of each value."));
    const QCommandLineOption references(
        QStringLiteral("references"),
        QStringLiteral("Simulate related records, and a backend that enforces foreign keys."));
    parser.addOptions({first, count, trace, fullCoverage, lifecycle, rollbacks, trackers, references});
    parser.addHelpOption();
    parser.process(application);

    const RunOptions options{
        parser.value(first).toULongLong(), parser.value(count).toULongLong(), parser.isSet(trace),
        parser.isSet(lifecycle),           parser.isSet(rollbacks),           parser.isSet(trackers),
        parser.isSet(references)};
    const ServerSnapshot snapshot;
    QElapsedTimer timer;
    timer.start();
    Coverage coverage;
    if (!options.withTrackers && !options.withReferences)
        addCoverageGoals(coverage);
    const int failureCount = runSeeds(snapshot, options, coverage);
    const int uncoveredCount = reportCoverage(coverage, parser.isSet(fullCoverage));
    print(QStringLiteral("%1 seeds in %2 s, %3 failed")
              .arg(options.seedCount)
              .arg(static_cast<double>(timer.elapsed()) / 1000.0, 0, 'f', 1)
              .arg(failureCount));
    return failureCount > 0 || uncoveredCount > 0 ? 1 : 0;
}
