// daybook-bench measures Daybook against baselines taken in the same run. See resources/docs/performance.md.

#include "tests/bench/benchmarks.h"
#include "tests/bench/commands.h"
#include "tests/bench/syncrunner.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTextStream>

#include <cstdlib>
#include <utility>

using namespace daybook;

namespace {

int fail(const QString &message)
{
    QTextStream(stderr) << "daybook-bench: " << message << Qt::endl;
    return EXIT_FAILURE;
}

int printResult(const Result<QByteArray> &line)
{
    if (!line)
        return fail(line.error().detail);
    print(QString::fromUtf8(*line));
    return EXIT_SUCCESS;
}

/// Runs all benchmarks, or the benchmark named \p only, in a temporary folder below \p parent and prints the
/// report.
int runBenchmarks(const QString &parent, const Scale &scale, const QString &only, bool json)
{
    const QTemporaryDir temporary(parent + QStringLiteral("/daybook-bench-XXXXXX"));
    if (!temporary.isValid())
        return fail(temporary.errorString());
    if (QStorageInfo(temporary.path()).fileSystemType() == "tmpfs")
        QTextStream(stderr) << "daybook-bench: " << parent
                            << " is on tmpfs, so the results exclude disk writes; select a disk with --folder"
                            << Qt::endl;
    QList<ReportRow> rows;
    using Benchmark = Result<QList<ReportRow>> (*)(const QDir &, const Scale &);
    const std::initializer_list<std::pair<const char *, Benchmark>> benchmarks = {
        {"P1", measureSaves},
        {"P2", measurePush},
        {"P3", measureStartup},
        {"P4", measureLeases},
        {"P5", measureResponsiveness},
        {"P6", measureServer},
        {"P7", measureServerScaling},
        {"P8", measureDiskUsage},
        {"P9", measureIdle},
        {"P10", measurePull},
        {"P11", measureImport},
        {"P12", measureSearch},
        {"P12", measureStatistics},
        {"P13", measureCommands},
        {"P14", measureUpgrade},
        {"P15", measureRelatedRecords},
        {"P16", measureLongEntries},
        {"P17", measureSubjects},
        {"P18", measurePhoneFigures},
        {"L1", measureClientLatencies},
        {"L2", measureServerLatencies},
        {"L3", measureSlowLink},
        {"L4", measureLongPolls},
        {"L5", measureCitus}};
    for (const auto &[name, benchmark] : benchmarks) {
        if (!only.isEmpty() && only != QLatin1StringView(name))
            continue;
        QTextStream(stderr) << "Running " << name << "..." << Qt::endl;
        const auto measuredRows = benchmark(QDir(temporary.path()), scale);
        if (!measuredRows)
            return fail(measuredRows.error().detail);
        rows += *measuredRows;
    }
    if (rows.isEmpty())
        return fail(QStringLiteral("unknown benchmark: %1").arg(only));
    print(json ? QString::fromUtf8(toJson(rows)) : toTable(rows));
    return EXIT_SUCCESS;
}

int runDrain(const ProfilePaths &folder, qint64 maxOperations, const QString &server, const QString &username)
{
    const QString password = QTextStream(stdin).readLine();
    SyncRunner runner(folder, maxOperations);
    QObject::connect(&runner, &SyncRunner::finished, &runner,
                     [](const Result<QByteArray> &line) { QCoreApplication::exit(printResult(line)); });
    runner.start(server, username, password);
    return QCoreApplication::exec();
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QStringLiteral("Without a command, runs all benchmarks and prints a table.\nWith a command, runs one "
                       "measurement on a data folder and prints one line of JSON."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("command"), QStringLiteral("fill, save, first-rows or drain"),
                                 QStringLiteral("[command]"));
    const auto option = [&parser](const char *name, const char *description, const char *value = "") {
        const QCommandLineOption result(QString::fromLatin1(name), QString::fromLatin1(description),
                                        QString::fromLatin1(value));
        parser.addOption(result);
        return result;
    };
    const auto json = option("json", "Print the report as JSON.");
    const auto quickOption = option("quick", "Use smaller data sets.");
    const auto only = option("only", "Run only this benchmark.", "P1");
    const auto parent = option("folder", "Create the temporary databases in this folder.", "DIR");
    const auto baseline = option("baseline", "Compare P13 with the programs in this folder.", "DIR");
    const auto rounds = option("rounds", "The number of runs for each size of P13.", "N");
    const auto data = option("data", "The data folder for a command.", "DIR");
    const auto number =
        option("n", "The entries to fill or save, the minimum to drain, or a size for P13.", "N");
    const auto server = option("server", "The server for drain, such as http://127.0.0.1:8080.", "URL");
    const auto username =
        option("username", "The user for drain. The password is read from standard input.", "NAME");
    parser.process(application);

    const QStringList commands = parser.positionalArguments();
    if (commands.isEmpty()) {
        Scale scale = parser.isSet(quickOption) ? Scale::quick() : Scale();
        scale.baselineFolder = parser.value(baseline);
        if (parser.isSet(rounds))
            scale.commandRounds = parser.value(rounds).toInt();
        if (parser.isSet(number))
            scale.commandSizes = {parser.value(number).toLongLong()};
        if (scale.commandRounds < 1 || scale.commandSizes.first() < 1)
            return fail(QStringLiteral("--n and --rounds must be at least 1"));
        return runBenchmarks(parser.isSet(parent) ? parser.value(parent) : QDir::tempPath(), scale,
                             parser.value(only), parser.isSet(json));
    }
    const QString command = commands.first();
    if (commands.size() > 1 || !parser.isSet(data))
        return fail(QStringLiteral("specify one command and --data DIR"));
    const ProfilePaths folder(parser.value(data));
    if (command == QLatin1String("first-rows"))
        return printResult(runFirstRows(folder));
    const qint64 count = parser.value(number).toLongLong();
    if (command == QLatin1String("drain") && !(parser.isSet(server) && parser.isSet(username)))
        return fail(QStringLiteral("drain requires --server URL and --username NAME"));
    if (command == QLatin1String("drain"))
        return runDrain(folder, count, parser.value(server), parser.value(username));
    if (count <= 0)
        return fail(QStringLiteral("--n must be at least 1"));
    if (command == QLatin1String("fill"))
        return printResult(runFill(folder, count));
    if (command == QLatin1String("save"))
        return printResult(runSave(folder, count));
    return fail(QStringLiteral("unknown command: %1").arg(command));
}
