#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/queueformat.h"
#include "app/cli/recordformat.h"
#include "app/cli/sharedoptions.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/supportreport.h"
#include "models/store/daybookschema.h"

#include <DaybookSync/IntegrityCheck>
#include <DaybookSync/LostRecords>
#include <DaybookSync/Recovery>
#include <DaybookSync/SnapshotFolder>

#include <QJsonArray>

#include <QFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Progress integrityProgress(const CommandContext &context)
{
    return context.console.percentProgress(u"Checking the database"_s);
}

Result<IntegrityReport> checkDatabase(const CommandContext &context)
{
    return checkIntegrity(context.paths.database(), integrityProgress(context));
}

Result<ServerComparison> compareCurrentAccount(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    return context.accounts.compareWithServer(account.id, {[&context](const Progress::Value &value) {
                                                  context.console.showProgress(
                                                      u"Comparing: %1 received"_s.arg(value.count));
                                              }});
}

struct VerifyArguments
{
    bool remote = false;
    bool repair = false;
    std::optional<int> timeoutSeconds;
};

/// Runs the remote part of `verify`, and appends its results to \p json and \p text.
Result<ExitCode> verifyRemote(const CommandContext &context, const VerifyArguments &arguments,
                              QJsonObject &json, QString &text)
{
    TRY_ASSIGN(ServerComparison comparison, compareCurrentAccount(context));
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    ExitCode syncCode = ExitCode::Success;
    if (arguments.repair && !comparison.differences.isEmpty()) {
        json[u"beforeRepair"_s] = toJson(comparison);
        text += toText(comparison, trackers) + u"After the repair:\n"_s;
        TRY(store->requestRepair());
        TRY_ASSIGN(syncCode, syncWithoutSummary(context, arguments.timeoutSeconds));
        TRY_ASSIGN(comparison, compareCurrentAccount(context));
    }
    json[u"remote"_s] = toJson(comparison);
    text += toText(comparison, trackers);
    if (syncCode == ExitCode::NeedsAttention)
        text += u"Some changes need your decision. Run 'daybook-cli list --show unsynced'.\n"_s;
    if (comparison.mismatchCount() == 0)
        return syncCode;
    text += u"If the server was restored since the last sync, 'daybook-cli sync' repairs the mismatches.\n"
            "Otherwise, run 'daybook-cli verify --remote --repair'.\n"_s;
    return ExitCode::CorruptDatabase;
}

Result<ExitCode> runVerify(const CommandContext &context, const VerifyArguments &arguments)
{
    if (!QFile::exists(context.paths.databasePath()))
        TRY(upgradeWithProgress(context));
    TRY_ASSIGN(const IntegrityReport report, checkDatabase(context));
    QJsonArray violations;
    for (const Violation &violation : report.violations)
        violations.append(
            QJsonObject{{u"invariant"_s, violation.invariant}, {u"detail"_s, violation.detail}});
    QJsonObject json{{u"entries"_s, report.records},
                     {u"operations"_s, report.operations},
                     {u"attempts"_s, report.attempts},
                     {u"found"_s, countViolations(report)},
                     {u"findings"_s, violations}};
    QString text = describeIntegrity(report);
    ExitCode code = report.isClean() ? ExitCode::Success : ExitCode::CorruptDatabase;
    if (arguments.remote && report.isClean()) { // A repair must not upload corrupt records.
        TRY_ASSIGN(code, verifyRemote(context, arguments, json, text));
    }
    context.console.printResult(json, text);
    return code;
}

Result<ExitCode> runRescue(const CommandContext &context)
{
    const QList<Snapshot> snapshots = listSnapshots(context.paths.databasePath());
    // Print this first, because the snapshots matter most if the recovery fails.
    if (!snapshots.isEmpty() && !context.console.isJson())
        context.console.print(
            u"The latest snapshot is from %1. If entries are missing afterwards, list the "
            "snapshots with 'daybook-cli snapshot list' and use 'daybook-cli restore'.\n"_s.arg(
                formatInstant(snapshots.first().createdAt)));
    context.console.showProgress(u"Recovering the database..."_s);
    auto recovered = recoverDatabase(context.paths.database());
    if (!recovered && recovered.error().kind == ErrorKind::StoreBusy)
        return Error{ErrorKind::StoreBusy,
                     u"the database is in use; quit Daybook, and run the command again"_s};
    TRY_ASSIGN(const auto recovery, std::move(recovered));
    // Print the location of the previous file even if the following check fails.
    if (!context.console.isJson()) {
        const QString lostText = recovery.lostCount ? QString::number(*recovery.lostCount) : u"unknown"_s;
        context.console.print(u"recovered: %1 (%2 unsynced), lost: %3\n"_s.arg(
            formatRecordCount(recovery.recordCount), QString::number(recovery.unsyncedCount), lostText));
        if (!recovery.damagedFilePath.isEmpty())
            context.console.print(u"The previous file was kept as %1\n"_s.arg(recovery.damagedFilePath));
    }
    TRY_ASSIGN(const IntegrityReport report, checkDatabase(context));
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(const auto lost, findLostRecords(context.paths.database(), account,
                                                AutomaticBackup(context.paths, account).ownFolder()));
    const QString snapshot = lost.isEmpty() ? snapshots.value(0).path : lost.first().snapshot.path;
    QString text = describeIntegrity(report);
    if (!lost.isEmpty())
        text +=
            u"The snapshots contain %1 that the database lacks. Run 'daybook-cli snapshot restore-lost'.\n"_s
                .arg(formatRecordCount(lostRecordCount(lost)));
    context.console.printResult({{u"entries"_s, recovery.recordCount},
                                 {u"unsynced"_s, recovery.unsyncedCount},
                                 {u"lost"_s, recovery.lostCount ? *recovery.lostCount : QJsonValue()},
                                 {u"kept"_s, recovery.damagedFilePath},
                                 {u"snapshot"_s, nonEmptyOrNull(snapshot)},
                                 {u"restorable"_s, lostRecordCount(lost)},
                                 {u"isSound"_s, report.isClean()}},
                                text);
    return report.isClean() ? ExitCode::Success : ExitCode::CorruptDatabase;
}

Result<ExitCode> runMetrics(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const QueueMetrics queue, store->metrics());
    // The clock offset is unknown, because this command sends no request.
    const QList<Metric> metrics = listMetrics(queue, std::nullopt);
    return context.console.printResult(toJson(metrics), prometheusText(metrics, context.clock.now()));
}

Result<ExitCode> runReport(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const QString report, supportReport(*store, std::nullopt, integrityProgress(context)));
    return context.console.printResult({{u"report"_s, report}}, report);
}

} // namespace

void addDiagnosticCommands(Command parent)
{
    const Command command = parent.addCommand("verify", "Check the database, or compare it with the server",
                                              {"--json", "--remote", "--remote --repair"});
    VerifyArguments &arguments = command.setHandler(runVerify, CommandKind::WithoutHousekeeping);
    const Option remote =
        command.addFlag("--remote", "Also compare synced entries with the server", arguments.remote);
    command.addFlag("--repair", "Repair the differences and compare again", arguments.repair).needs(remote);
    addTimeoutOption(command, arguments.timeoutSeconds);

    parent
        .addCommand("rescue", "Recover the data in a corrupt database", {"--data ~/daybook-copy"},
                    "Close Daybook first. The previous file is kept in the data folder.")
        .setHandler(runRescue, CommandKind::WithoutHousekeeping);
    parent.addCommand("metrics", "Print queue metrics in the Prometheus format", {"> daybook.prom"})
        .setHandler(runMetrics);
    parent.addCommand("report", "Print a support report without personal data", {"> report.txt"})
        .setHandler(runReport);
}

} // namespace daybook
