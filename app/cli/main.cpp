#include "app/cli/commands.h"
#include "app/platform/platform.h"
#include "app/profile/accountregistry.h"
#include "models/store/daybookschema.h"
#include "sync/internal/outputcheck.h"

#include <QCoreApplication>
#include <QFile>
#include <QTimer>
#include <QTranslator>

using namespace daybook;

using namespace Qt::StringLiterals;

namespace {

void addAllCommands(Command program)
{
    program.beginSection("Entry commands");
    addTodayCommand(program);
    addEntryCommands(program);
    addJoinCommand(program);
    addListCommand(program);
    addInspectionCommands(program);
    program.beginSection("Tracker commands");
    addTrackerCommands(program);
    addRecurringCommands(program);
    addDoseCommands(program);
    addStatsCommand(program);
    addAccountSettingsCommands(program);
    addSampleDataCommand(program);
    program.beginSection("Sync commands");
    addSyncCommands(program);
    addQueueCommands(program);
    addResolutionCommands(program);
    program.beginSection("Account commands");
    addAuthCommands(program);
    addAccountCommands(program);
    program.beginSection("File commands");
    addImportCommand(program);
    addExportCommand(program);
    addBackupCommands(program);
    addConvertCommand(program);
    program.beginSection("Diagnostic commands");
    addDiagnosticCommands(program);
    program.beginSection("Other commands");
    addCompletionCommand(program);
}

/// Completes an interrupted `sign-out --remove-data`.
void resumeRemovalsBeforeCommand(const CommandContext &context)
{
    if (const auto resumed = resumeRemovals(context.paths); !resumed)
        context.console.printWarning(incompleteRemovalError(resumed.error()).detail);
    else if (!resumed->isEmpty())
        context.console.printWarning(damagedFilesWarning(*resumed));
}

/// Warns that the result of a command lacks the remaining entries of an interrupted `adopt`.
void warnAboutUnfinishedMove(const CommandContext &context)
{
    if (!QFile::exists(context.paths.database().path)) // Reading the accounts would create the file.
        return;
    if (const auto isUnfinished = context.accounts.hasUnfinishedTransfer(); isUnfinished && *isUnfinished)
        context.console.printWarning(
            u"The move of local entries into this account is unfinished. The remaining entries are not "
            "listed, synced or backed up until you run 'daybook-cli adopt'."_s);
}

Result<ExitCode> runCommandLine(int argc, char **argv, Console &console)
{
    const QStringList words = QCoreApplication::arguments().mid(1);
    const auto completion = completionInvocation(addAllCommands, words);
    TRY_ASSIGN(const Invocation invocation,
               completion ? Result(*completion) : parseCommandLine(addAllCommands, words, console));
    for (int i = 1; i < argc; ++i) {
        if (!isDecodableArgument(argv[i]))
            return Error{ErrorKind::InvalidArgument, u"Argument %1 is not valid UTF-8."_s.arg(i)};
    }
    if (!invocation.run)
        return ExitCode::Success;

    const ProfilePaths paths(invocation.dataFolder);
    SystemClock clock;
    AccountOptions options = accountOptions(paths);
    options.tokenFallback = AccountOptions::TokenFallback::None; // The process ends after the command.
    AccountManager accounts(paths.database(), options);
    AccountManagement management(accounts);
    const CommandContext context{paths, accounts, management, console, clock};
    if (invocation.kind == CommandKind::Ordinary || invocation.kind == CommandKind::ChangesEntries)
        TRY(upgradeBeforeCommand(context));
    if (invocation.kind != CommandKind::WithoutHousekeeping)
        resumeRemovalsBeforeCommand(context);
    auto result = invocation.run(context);
    if (!result && result.error().code == "UNKNOWN_TRACKER"_L1) {
        Error error = result.error();
        error.detail = (context.missingDataAdvice() + u' ' + error.detail).trimmed();
        result = error;
    }
    TRY_ASSIGN(const ExitCode code, result);
    const bool hasCompleted =
        code == ExitCode::Success || code == ExitCode::ChangesPending || code == ExitCode::NeedsAttention;
    // The CLI has no idle time for housekeeping, so it follows a command that changes entries.
    if (hasCompleted &&
        (invocation.kind == CommandKind::ChangesEntries || invocation.kind == CommandKind::Conversion))
        runHousekeeping(context);
    if (invocation.kind != CommandKind::WithoutHousekeeping)
        warnAboutUnfinishedMove(context);
    return code;
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook-cli");
    initializeProcess();
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(u"daybook-cli"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));

    // The texts are English, but their plural forms need a translation.
    QTranslator plurals;
    if (plurals.load(u":/daybook/translations/daybook_en.qm"_s))
        QCoreApplication::installTranslator(&plurals);

    // Run inside exec(), which processes outstanding deleteLater() calls before it returns.
    QTimer::singleShot(0, &application, [&] {
        Console console;
        const auto code = runCommandLine(argc, argv, console);
        QCoreApplication::exit(static_cast<int>(code ? *code : console.printError(code.error())));
    });
    return QCoreApplication::exec();
}
