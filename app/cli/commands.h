#pragma once

#include "app/cli/arguments.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/client/auth/accounterror.h"
#include "sync/client/auth/credentialstore.h"

namespace daybook {

/// The arguments and dependencies of a command.
struct CommandContext
{
    const Arguments &arguments;
    const ProfilePaths &paths;
    Console &console;
    Clock &clock;
    Random &random;

    /// Opens the entries of the current account, which is the local-only account if no user is signed in.
    Result<std::unique_ptr<EntryStore>> openStore() const;
    Result<std::unique_ptr<EntryStore>> openStore(AccountId account) const;
    CredentialScope credentialScope(const Account &account) const;
    /// Makes a running desktop application reload its data.
    void notifyDataChanged() const;
};

/// Returns the error for a command that requires a signed-in account.
Error notSignedInError();
/// Returns the error for a session that the server no longer accepts.
Error sessionEndedError();
/// Returns the error for an account that the server administrator has disabled.
Error accountDisabledError();
/// Returns \p error with a message that names the problem and the next step.
Error toCommandError(const AccountError &error);
/// Returns the error for an account removal that \p cause has interrupted.
Error incompleteRemovalError(Error cause);

/// Reads a new password like readPassword(). On a terminal, the user must type it twice.
Result<QString> readConfirmedPassword(const QString &prompt);

/// Returns the listed tracker that \p name resolves to. Fails with NotFound if there is none.
Result<Tracker> findTracker(const TrackerList &trackers, const QString &name);
/// Fails with InvalidArgument if `--from` is after `--to`.
Result<void> checkDateRange(const EntryFilter &filter);

// entrycommands.cpp
Result<ExitCode> runAdd(const CommandContext &context);
Result<ExitCode> runEdit(const CommandContext &context);
Result<ExitCode> runDelete(const CommandContext &context);
Result<ExitCode> runDeleted(const CommandContext &context);
Result<ExitCode> runUndelete(const CommandContext &context);
Result<ExitCode> runList(const CommandContext &context);
Result<ExitCode> runShow(const CommandContext &context);
Result<ExitCode> runHistory(const CommandContext &context);
Result<ExitCode> runRetry(const CommandContext &context);
Result<ExitCode> runResend(const CommandContext &context);
Result<ExitCode> runDiscard(const CommandContext &context);
Result<ExitCode> runResolve(const CommandContext &context);

// trackercommands.cpp
Result<ExitCode> runTrackerAdd(const CommandContext &context);
Result<ExitCode> runTrackerList(const CommandContext &context);
Result<ExitCode> runTrackerEdit(const CommandContext &context);
Result<ExitCode> runTrackerRename(const CommandContext &context);
Result<ExitCode> runTrackerArchive(const CommandContext &context);
Result<ExitCode> runTrackerUnarchive(const CommandContext &context);
Result<ExitCode> runTrackerMerge(const CommandContext &context);
Result<ExitCode> runTrackerDelete(const CommandContext &context);
Result<ExitCode> runSettings(const CommandContext &context);
Result<ExitCode> runSampleData(const CommandContext &context);

// statscommand.cpp
Result<ExitCode> runStats(const CommandContext &context);

// synccommands.cpp
Result<ExitCode> runSync(const CommandContext &context);
/// Syncs like runSync(), but prints no summary and succeeds even if the pull is incomplete.
Result<ExitCode> syncBeforeSignOut(const CommandContext &context);
/// Requests a repair and syncs without printing a summary. See RecordStore::requestRepair().
Result<ExitCode> repairAndSync(const CommandContext &context);
Result<ExitCode> runStatus(const CommandContext &context);

// queuecommands.cpp
Result<ExitCode> runQueue(const CommandContext &context);
Result<ExitCode> runWatch(const CommandContext &context);

// authcommands.cpp
Result<ExitCode> runSignUp(const CommandContext &context);
Result<ExitCode> runSignIn(const CommandContext &context);
Result<ExitCode> runSignOut(const CommandContext &context);
Result<ExitCode> runSetServer(const CommandContext &context);
Result<ExitCode> runAdopt(const CommandContext &context);

// accountcommands.cpp
Result<ExitCode> runPassword(const CommandContext &context);
Result<ExitCode> runDeviceList(const CommandContext &context);
Result<ExitCode> runDeviceSignOut(const CommandContext &context);
Result<ExitCode> runTokenCreate(const CommandContext &context);
Result<ExitCode> runTokenList(const CommandContext &context);
Result<ExitCode> runTokenRevoke(const CommandContext &context);

// filecommands.cpp
Result<ExitCode> runImport(const CommandContext &context);
Result<ExitCode> runExport(const CommandContext &context);

// pdfexport.cpp
Result<ExitCode> runPdfExport(const CommandContext &context);

// backupcommands.cpp
Result<ExitCode> runBackup(const CommandContext &context);
Result<ExitCode> runRestore(const CommandContext &context);
Result<ExitCode> runSnapshots(const CommandContext &context);
/// Writes the daily snapshot if it is due. Prints a failure as a warning.
void updateDailySnapshot(const CommandContext &context);

// diagnosticcommands.cpp
Result<ExitCode> runVerify(const CommandContext &context);
Result<ExitCode> runRescue(const CommandContext &context);
Result<ExitCode> runMetrics(const CommandContext &context);
Result<ExitCode> runReport(const CommandContext &context);

} // namespace daybook
