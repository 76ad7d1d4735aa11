#include "tests/bench/benchmarks.h"
#include "tests/bench/programrun.h"
#include "tests/bench/samples.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QTemporaryDir>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr double syncScalingGoal = 1.5;
constexpr double maxImportMegabytes = 200;
/// A larger size runs only once, and without the baseline.
constexpr qint64 maxRepeatedSize = 100'000;

/// A command of `daybook-cli`.
struct CommandStep
{
    const char *name;
    const char *device;    ///< the name of the data folder
    const char *arguments; ///< `@` is replaced by the folder of the run
    const char *countPath; ///< the JSON member that shows that the command has processed all entries
};

/// The device "copy" starts with the state of "first" after the sync.
constexpr CommandStep commandSteps[] = {
    {"import", "first", "import @/sensor.csv --tracker Sensor --accept", "added"},
    {"sync", "first", "sync", "sent"},
    {"download", "second", "sync", "received"},
    {"statistics", "second", "stats Sensor", "overall/fields/Glucose/count"},
    {"export", "second", "export @/export.csv", "exported"},
    {"undo of the import", "copy", "import @/sensor.csv --undo", "removed"},
    {"merge", "first", "tracker merge Sensor Glucose", "moved"},
    {"sync after the merge", "first", "sync", "sent"},
    {"delete", "first", "tracker delete Glucose --yes", "deleted"},
    {"sync after the deletion", "first", "sync", "sent"},
};

using CommandMeasurements = QMap<QByteArray, RunMeasurements>; ///< by CommandStep::name

/// Returns the file of a glucose sensor, with one row per five minutes.
QByteArray sensorCsv(qint64 rowCount)
{
    QByteArray csv = "Time,Glucose (mg/dL)\n";
    const QDateTime end(QDate(2026, 1, 1), QTime(0, 0), utcZone);
    for (qint64 row = 0; row < rowCount; ++row)
        csv += end.addSecs(300 * (row - rowCount)).toString(Qt::ISODate).toLatin1() + ',' +
               QByteArray::number(70 + row * 7 % 110) + '\n';
    return csv;
}

Result<void> copyFolder(const QDir &source, const QDir &target)
{
    for (QDirIterator files(source.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QFileInfo copy(target, source.relativeFilePath(files.next()));
        if (!QDir().mkpath(copy.path()) || !QFile::copy(files.filePath(), copy.filePath()))
            return Error{ErrorKind::Internal, u"cannot write %1"_s.arg(copy.filePath())};
    }
    return {};
}

/// Runs all steps once for \p size entries, with the client and the server in the folder \p programs.
Result<void> runCommandSteps(const QDir &parent, const QDir &programs, qint64 size,
                             CommandMeasurements &results)
{
    const QTemporaryDir folder(parent.absoluteFilePath(u"commands-XXXXXX"_s));
    ServerProcess server(folder.filePath(u"server.sqlite"_s));
    server.setProgram(programs.absoluteFilePath(u"daybook-server"_s));
    if (!folder.isValid() || !overwriteFile(folder.filePath(u"sensor.csv"_s), sensorCsv(size)) ||
        !server.addAccount(sampleUsername, samplePassword) || !server.start())
        return Error{ErrorKind::Internal, u"cannot start the server in %1"_s.arg(programs.path())};
    const auto run = [&](const char *device, const QString &arguments, RunMeasurements &runs) {
        return runOnce(QStringList{programs.absoluteFilePath(u"daybook-cli"_s), u"--json"_s, u"--data"_s,
                                   folder.filePath(QLatin1StringView(device))} +
                           arguments.split(u' ').replaceInStrings(u"@"_s, folder.path()),
                       runs, samplePassword.toUtf8() + '\n');
    };

    // The first sync writes the daily snapshot, so that no measured command does.
    RunMeasurements setup;
    for (const char *device : {"first", "second"})
        TRY(run(device,
                u"sign-in --keep-session-in-file --server %1 --username %2"_s.arg(server.url().toString(),
                                                                                  sampleUsername),
                setup));
    for (const QString &arguments :
         {u"tracker add Glucose --field Glucose:mg/dL"_s, u"tracker add Sensor --field Glucose:mg/dL"_s,
          u"add Glucose 100"_s, u"sync"_s})
        TRY(run("first", arguments, setup));
    TRY(run("second", u"sync"_s, setup));

    for (const CommandStep &step : commandSteps) {
        const QString arguments = QLatin1StringView(step.arguments);
        if (step.device == "copy"_ba)
            TRY(copyFolder(folder.filePath(u"first"_s), folder.filePath(u"copy"_s)));
        ::sync(); // A command must not pay for the unflushed writes of the benchmark.
        TRY_ASSIGN(const QByteArray output, run(step.device, arguments, results[step.name]));
        QJsonValue count = QJsonDocument::fromJson(output).object();
        for (const QLatin1StringView key : QLatin1StringView(step.countPath).tokenize(u'/'))
            count = count[key];
        if (count.toInteger() < size)
            return Error{ErrorKind::Internal,
                         u"%1 is incomplete: %2"_s.arg(arguments, QString::fromUtf8(output))};
    }
    return {};
}

} // namespace

// The programs and their baseline alternate, so that background load affects them equally.
Result<QList<ReportRow>> measureCommands(const QDir &folder, const Scale &scale)
{
    QList<ReportRow> rows;
    std::optional<double> smallestSyncMsPerEntry;
    for (const qint64 size : scale.commandSizes) {
        CommandMeasurements current;
        CommandMeasurements baseline;
        for (int round = 0; round < (size > maxRepeatedSize ? 1 : scale.commandRounds); ++round) {
            TRY(runCommandSteps(folder, QDir(programPath(".")), size, current));
            if (!scale.baselineFolder.isEmpty() && size <= maxRepeatedSize)
                TRY(runCommandSteps(folder, QDir(scale.baselineFolder), size, baseline));
        }
        const auto title = [size](const QByteArray &work) {
            return u"%L1 entries: %2"_s.arg(size).arg(QLatin1StringView(work));
        };
        for (const CommandStep &step : commandSteps) {
            const auto add = [&](const char *suffix, const char *unit, Durations RunMeasurements::*values) {
                rows += comparisonRow(
                    "P13", title(QByteArray(step.name) + suffix), unit, current[step.name].*values,
                    baseline.isEmpty() ? std::nullopt : std::optional((baseline[step.name].*values).median()),
                    std::nullopt);
            };
            add("", "ms", &RunMeasurements::milliseconds);
            add(", peak memory", "MB", &RunMeasurements::megabytes);
        }
        const auto addGoal = [&](const QByteArray &step, const char *comparison, double baselineMs,
                                 double goal) {
            rows += comparisonRow("P13", title(step + " vs. " + comparison), "ms", current[step].milliseconds,
                                  baselineMs, goal);
        };
        const double syncMs = current["sync"].milliseconds.median();
        if (smallestSyncMsPerEntry)
            addGoal("sync", "the rate of the smallest size", *smallestSyncMsPerEntry * double(size),
                    syncScalingGoal);
        else
            smallestSyncMsPerEntry = syncMs / double(size);
        addGoal("merge", "import", current["import"].milliseconds.median(), 1);
        addGoal("sync after the merge", "sync", syncMs, 2);
        rows += limitRow("P13", title("memory of the import vs. its limit"), "MB",
                         current["import"].megabytes.median(), maxImportMegabytes);
    }
    return rows;
}

} // namespace daybook
