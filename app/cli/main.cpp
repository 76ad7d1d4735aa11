#include "app/cli/commands.h"
#include "app/platform/platform.h"
#include "app/profile/accountregistry.h"
#include "models/store/daybookschema.h"
#include "sync/core/outputcheck.h"
#include "sync/queue/retention.h"

#include <QCoreApplication>
#include <QTimer>

using namespace daybook;

namespace {

/// Purges expired data and writes the daily snapshot after a command that changes entries, because the CLI
/// has no idle time in which to do so. A failure is only a warning, since the command itself has completed.
void runMaintenance(const CommandContext &context, ExitCode code)
{
    const CommandHandler handler = context.arguments.handler;
    const bool changesEntries =
        handler == runAdd || handler == runEdit || handler == runDelete || handler == runSync ||
        handler == runTrackerMerge || handler == runTrackerDelete ||
        ((handler == runImport || handler == runRestore) && !context.arguments.dryRun);
    const bool hasCommandCompleted =
        code == ExitCode::Success || code == ExitCode::ChangesPending || code == ExitCode::NeedsAttention;
    if (!changesEntries || !hasCommandCompleted)
        return;
    if (const auto purged = purgeExpiredData(context.paths.database(), {}); !purged)
        context.console.printWarning(
            QStringLiteral("Cannot purge expired data: %1").arg(purged.error().detail));
    updateDailySnapshot(context);
}

/// Completes an interrupted `sign-out --remove-data`, unless the command expects a damaged database.
void resumeRemovalsBeforeCommand(const CommandContext &context)
{
    if (context.arguments.handler == runVerify || context.arguments.handler == runRescue)
        return;
    if (const auto resumed = resumeRemovals(context.paths); !resumed)
        context.console.printWarning(incompleteRemovalError(resumed.error()).detail);
}

Result<ExitCode> runCommandLine(int argc, char **argv, Console &console)
{
    TRY_ASSIGN(const Arguments arguments, parseArguments(QCoreApplication::arguments().mid(1), console));
    for (int i = 1; i < argc; ++i) {
        if (!isDecodableArgument(argv[i]))
            return Error{ErrorKind::InvalidArgument,
                         QStringLiteral("Argument %1 is not valid UTF-8.").arg(i)};
    }
    if (arguments.handler == nullptr)
        return ExitCode::Success;

    const ProfilePaths paths(arguments.dataFolder);
    SystemClock clock;
    SystemRandom random;
    const CommandContext context{arguments, paths, console, clock, random};
    resumeRemovalsBeforeCommand(context);
    TRY_ASSIGN(const ExitCode code, arguments.handler(context));
    runMaintenance(context, code);
    return code;
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook-cli");
    ignoreFileSizeSignal();
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("daybook-cli"));
    QCoreApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));

    // Run inside exec(), which processes outstanding deleteLater() calls before it returns.
    QTimer::singleShot(0, &application, [&] {
        Console console;
        const auto code = runCommandLine(argc, argv, console);
        QCoreApplication::exit(static_cast<int>(code ? *code : console.printError(code.error())));
    });
    return QCoreApplication::exec();
}
