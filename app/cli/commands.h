#pragma once

#include "app/cli/commandline.h"
#include "app/cli/dateargument.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackermapping.h"

#include <DaybookSync/AccountManagement>
#include <DaybookSync/AccountManager>

namespace daybook {

/// The dependencies of a command.
struct CommandContext
{
    const ProfilePaths &paths;
    AccountManager &accounts;
    AccountManagement &management;
    Console &console;
    Clock &clock;

    /// Opens the entries of the current account, which is the local-only account if no user is signed in.
    Result<std::unique_ptr<EntryStore>> openStore() const;
    Result<std::unique_ptr<EntryStore>> openStore(AccountId account) const;
    /// Returns the current account. Fails with notSignedInError() if it is the local-only account.
    Result<Account> signedInAccount() const;

    /// Returns the present for relative dates. Months start on the Tracker::monthStartDay of \p tracker.
    Result<Present> present(const EntryStore &store, const Tracker &tracker = {}) const;

    /// Returns the step that precedes the use of a new account on this computer, or empty text.
    QString missingDataAdvice() const;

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
/// Describes \p certificate, and the options of `sign-in` that trust it.
QString certificateAdvice(const ServerCertificate &certificate);
/// Returns \p error with the next step appended if the server could not be reached.
Error withConnectionAdvice(Error error);
/// Returns the next step if the account has conflicts.
QString conflictAdvice();
/// Returns the error for an account removal that \p cause has interrupted.
Error incompleteRemovalError(Error cause);
/// Explains why the removal of an account has kept the damaged \p files.
QString damagedFilesWarning(const QStringList &files);

/// Reads a new password like readPassword(). On a terminal, the user must type it twice.
Result<QString> readConfirmedPassword(const QString &prompt);

/// Fails and lists the ids if TrackerList::candidatesFor() finds several trackers.
Result<void> checkIsUnambiguous(const TrackerList &trackers, const QString &name);
/// Returns the only element of TrackerList::candidatesFor(), or the tracker General, which needs no record.
/// Fails if \p name is ambiguous or unknown. The error suggests similar names.
Result<Tracker> resolveTracker(const TrackerList &trackers, const QString &name);
/// Returns the listed tracker that \p name resolves to. Fails with NotFound if there is none.
Result<Tracker> findTracker(const TrackerList &trackers, const QString &name);
/// Returns the key of the visible or calculated field \p name of \p tracker; see Tracker::uniqueNameOf().
/// Fails if there is none.
Result<QString> findFieldKey(const Tracker &tracker, const QString &name);
/// Returns the number of entries of \p tracker.
Result<qint64> countEntries(const EntryStore &store, const Tracker &tracker);
/// Notifies the desktop application of a change, and prints the tracker \p id as it is stored now.
Result<ExitCode> reportTracker(const CommandContext &context, const EntryStore &store, const RecordId &id);
/// Calls \p change for the tracker \p name, and prints the result.
Result<ExitCode> changeTracker(const CommandContext &context, const QString &name,
                               const std::function<Result<void>(EntryStore &, const Tracker &)> &change);

/// Returns the id that \p text spells out, or the only id in \p store that \p text abbreviates. The id can
/// belong to a tracker or a setting. The error for an ambiguous \p text lists the candidates.
Result<RecordId> resolveEntryId(const EntryStore &store, const QString &text);
/// Returns all records of \p store that are not entries.
Result<QList<Record>> otherRecords(const EntryStore &store);

/// Returns \p mapping with the \p assignments of `--map`. Fails if it is invalid, or ambiguous without them.
Result<TrackerMapping> confirmMapping(TrackerMapping mapping, const QStringList &assignments);

/// Syncs like the `sync` command, but prints no summary and succeeds even if the pull is incomplete.
Result<ExitCode> syncWithoutSummary(const CommandContext &context, std::optional<int> timeoutSeconds);
/// Adds `--no-sync`, which sets \p isSkipped. The command must then not call ensureDownloaded().
void addNoSyncOption(Command command, bool &isSkipped);
/// Syncs the current account. If the download is then incomplete, asks whether to continue, or fails with
/// DOWNLOAD_QUESTION.
Result<void> downloadLatestChanges(const CommandContext &context);
/// Calls downloadLatestChanges() if the current account has a server, and this computer has not finished
/// downloading the account since the sign-in.
Result<void> ensureDownloaded(const CommandContext &context);
/// Purges expired data, and writes the daily snapshot if it is due. A large database is purged only once a
/// day. Prints a failure as a warning.
void runHousekeeping(const CommandContext &context);
/// Prints a warning for the newest entries of the tracker \p trackerId that the window would mark as
/// unlikely while it shows \p days. Skips the entries \p skippedIds.
Result<void> warnAboutUnlikelyEntries(const CommandContext &context, const EntryStore &store,
                                      const RecordId &trackerId, const DateRange &days = {},
                                      const QSet<RecordId> &skippedIds = {});

/// Returns the command that answers a completion script, if \p words are its request.
std::optional<Invocation> completionInvocation(void (*addCommands)(Command program),
                                               const QStringList &words);

// Each of these functions declares the commands of one source file, in the order of the help.
void addTodayCommand(Command parent);
void addEntryCommands(Command parent);
void addJoinCommand(Command parent);
void addListCommand(Command parent);
void addInspectionCommands(Command parent); ///< in entrycommands.cpp
void addResolutionCommands(Command parent); ///< in entrycommands.cpp
void addTrackerCommands(Command parent);
void addStatsCommand(Command parent);
void addTrackerAddCommand(Command parent);    ///< in trackereditcommands.cpp
void addTrackerEditCommand(Command parent);   ///< in trackereditcommands.cpp
void addTrackerMergeCommand(Command parent);  ///< in trackermergecommands.cpp
void addCombineFieldsCommand(Command parent); ///< in trackermergecommands.cpp
void addTrackerDeleteCommands(Command parent);
void addTrackerSettingCommands(Command tracker); ///< in settingcommands.cpp
void addTrackerUnitCommand(Command tracker);     ///< in unitcommand.cpp
void addTrackerLabelCommands(Command tracker);   ///< in labelcommands.cpp
void addRecurringCommands(Command parent);
void addDoseCommands(Command parent);
void addAccountSettingsCommands(Command parent);
void addSampleDataCommand(Command parent);
void addSyncCommands(Command parent);
void addQueueCommands(Command parent);
void addAuthCommands(Command parent);
void addAccountCommands(Command parent);
void addImportCommand(Command parent);
void addExportCommand(Command parent);
void addBackupCommands(Command parent);
void addConvertCommand(Command parent);
void addDiagnosticCommands(Command parent);
void addCompletionCommand(Command parent);

/// Calls upgradeDataFolder(), and shows its progress.
Result<void> upgradeWithProgress(const CommandContext &context);
/// Works like upgradeWithProgress(), but only warns about a failure if isCurrentAccountInUse().
Result<void> upgradeBeforeCommand(const CommandContext &context);

} // namespace daybook
