#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/recordformat.h"
#include "app/profile/accountregistry.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/restore.h"
#include "models/store/daybookschema.h"
#include "sync/internal/text.h"

#include <DaybookSync/Backup>
#include <DaybookSync/DailySnapshot>
#include <DaybookSync/FieldsJson>
#include <DaybookSync/Housekeeping>
#include <DaybookSync/LostRecords>
#include <DaybookSync/SnapshotFolder>

#include <QFileInfo>
#include <QJsonDocument>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Purging a database of this size takes at most a few hundredths of a second.
constexpr qint64 maxQuicklyPurgedSize = 4 * 1024 * 1024;

struct RestoreArguments
{
    RestoreRequest request;
    bool skipsSync = false;
};

QString describeBackupAccount(const Account &account)
{
    if (account.isLocalOnly())
        return u"the local-only account"_s;
    return toSingleLine(u"%1 at %2"_s.arg(account.username, account.serverOrigin));
}

Result<ExitCode> restoreLostFromSnapshots(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, context.accounts.current());
    const auto count = restoreLostRecords(context.paths.database(), account,
                                          AutomaticBackup(context.paths, account).ownFolder(),
                                          context.console.percentProgress(u"Restoring"_s));
    context.notifyDataChanged(); // A failed restore may have written some entries.
    TRY(count);
    return context.console.printResult(
        {{u"added"_s, *count}},
        u"Restored %1 of %2.\n"_s.arg(formatRecordCount(*count), describeBackupAccount(account)));
}

Result<ExitCode> runBackup(const CommandContext &context, const QString &path)
{
    if (path == "-"_L1)
        return Error{ErrorKind::InvalidArgument,
                     u"A backup cannot be written to standard output. Specify a file name."_s};
    if (QFileInfo::exists(path))
        return Error{ErrorKind::InvalidArgument,
                     u"The file %1 already exists. Choose another name."_s.arg(path), backupcode::unwritable};
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(const qint64 count, writeBackup(context.paths.database(account.id), path,
                                               context.console.percentProgress(u"Backing up"_s)));
    if (const auto profile = profileSummary(context.paths); profile && account.isLocalOnly()) {
        for (const SignedOutAccount &summary : profile->signedOutAccounts)
            context.console.printWarning(
                u"The backup omits %1 of %2, because that account is signed out. Sign in and back up again, "
                "or run '%3'."_s.arg(formatRecordCount(summary.recordCount),
                                     describeBackupAccount(summary.account),
                                     toSingleLine(summary.exportCommand)));
    }
    return context.console.printResult({{u"entries"_s, count}},
                                       u"Backed up %1 (entries, trackers and settings) of %2.\n"_s.arg(
                                           formatRecordCount(count), describeBackupAccount(account)));
}

QString describeDifferences(const QList<RestoreDifference> &differences, const TrackerList &trackers)
{
    if (differences.isEmpty())
        return {};
    QString text;
    for (const auto &[saved, current] : differences) {
        const QString currentText =
            current ? formatFields(saved.collection, *current, trackers) : u"deleted"_s;
        text += u"%1\n  backup: %2\n  now:    %3\n"_s.arg(
            saved.id.toString(), formatFields(saved.collection, saved.fields, trackers), currentText);
    }
    return text +
           u"Changed or deleted since the backup, and left alone: %1. To restore them, add --select ID for each, or --all.\n"_s
               .arg(formatRecordCount(differences.size()));
}

QJsonArray differencesToJson(const QList<RestoreDifference> &differences)
{
    const auto toObject = [](const Fields &fields) {
        return QJsonValue(QJsonDocument::fromJson(encodeFields(fields)).object());
    };
    QJsonArray objects;
    for (const auto &[saved, current] : differences)
        objects.append(QJsonObject{{u"id"_s, saved.id.toString()},
                                   {u"collection"_s, saved.collection.name},
                                   {u"backup"_s, toObject(saved.fields)},
                                   {u"current"_s, current ? toObject(*current) : QJsonValue()}});
    return objects;
}

Result<ExitCode> runRestore(const CommandContext &context, const RestoreArguments &arguments)
{
    if (!arguments.skipsSync)
        TRY(ensureDownloaded(context));
    const RestoreRequest &request = arguments.request;
    TRY_ASSIGN(const Account account, context.accounts.current());
    const QString activity = request.isPreview ? u"Reading"_s : u"Restoring"_s;
    const auto report = restoreAccount(context.paths.database(account.id), request,
                                       context.console.percentProgress(activity));
    if (!request.isPreview) // A failed restore may have written some entries.
        context.notifyDataChanged();
    if (!report) {
        Error error = report.error();
        if (error.code == backupcode::otherAccount)
            error.detail += ". Sign in to that account, or use --from-other-account to copy its entries"_L1;
        else if (error.kind != ErrorKind::InvalidArgument && !request.isPreview)
            error.detail += ". Run the command again to restore the remaining entries"_L1;
        return error;
    }
    QString text =
        u"source: %1\n"_s.arg(describeBackupAccount(report->source)) +
        u"added: %1, changed: %2, unchanged: %3, not in the backup (kept): %4\n"_s.arg(report->added)
            .arg(report->changed)
            .arg(report->unchanged)
            .arg(report->notInBackup);
    if (report->skipped > 0)
        text += u"Skipped %1 with a conflict. Resolve the conflicts, then restore again.\n"_s.arg(
            formatRecordCount(report->skipped));
    if (report->ofOtherAccount > 0)
        text +=
            u"Skipped %1 that another account now owns.\n"_s.arg(formatRecordCount(report->ofOtherAccount));
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    text += describeDifferences(report->differences, trackers);
    if (request.isPreview)
        text += u"This was a dry run. Nothing was restored.\n"_s;
    context.console.printResult({{u"username"_s, report->source.username},
                                 {u"server"_s, report->source.serverOrigin},
                                 {u"added"_s, report->added},
                                 {u"changed"_s, report->changed},
                                 {u"unchanged"_s, report->unchanged},
                                 {u"skipped"_s, report->skipped},
                                 {u"ofOtherAccount"_s, report->ofOtherAccount},
                                 {u"notInBackup"_s, report->notInBackup},
                                 {u"differences"_s, differencesToJson(report->differences)}},
                                text);
    return report->skipped > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

void addRestoreCommand(Command parent)
{
    const Command command =
        parent.addCommand("restore", "Restore entries from a backup or snapshot",
                          {"2026-05-01.daybook --dry-run", "2026-05-01.daybook", "2026-05-01.daybook --all"},
                          "Adds the missing records, and lists those that were changed or deleted since.\n"
                          "No entry is deleted, and 'daybook-cli history' lists the overwritten values.");
    RestoreArguments &arguments = command.setHandler(runRestore, CommandKind::ChangesEntries);
    RestoreRequest &request = arguments.request;
    request.isPreview = false;
    command.addArgument("FILE", "A backup or snapshot", request.path);
    command.addFlag("--dry-run", "Report the result without restoring", request.isPreview);
    addNoSyncOption(command, arguments.skipsSync);
    command.addFlag("--from-other-account", "Accept a backup of another account", request.allowsOtherAccount);
    command.addFlag("--all", "Also restore all listed records", request.selectsAll);
    command.addHandledOption("--select", "ID", "Also restore a listed record; can be repeated",
                             [&request](const QString &text) -> Result<void> {
                                 const auto id = RecordId::fromString(text);
                                 if (!id)
                                     return expectedError(u"the complete id of a listed record"_s, text);
                                 request.selectedIds += *id;
                                 return {};
                             });
}

Result<void> purgeAndUpdateSnapshot(const CommandContext &context)
{
    if (QFileInfo::exists(context.paths.databasePath())) {
        if (const auto purged = purgeExpiredData(context.paths.database(), {}); !purged)
            context.console.printWarning(u"Cannot purge expired data: %1"_s.arg(purged.error().detail));
    }
    return createDailySnapshot(context.paths.database(), context.clock.now());
}

Result<ExitCode> runSnapshotList(const CommandContext &context)
{
    const QString path = context.paths.databasePath();
    QJsonArray snapshots;
    QString text;
    for (const Snapshot &snapshot : listSnapshots(path)) {
        const QString createdAt = formatInstant(snapshot.createdAt);
        const QString reason = snapshot.reason == Snapshot::Reason::Daily ? u"daily"_s : u"upgrade"_s;
        snapshots.append(
            QJsonObject{{u"createdAt"_s, createdAt}, {u"reason"_s, reason}, {u"path"_s, snapshot.path}});
        text += u"%1  %2  %3\n"_s.arg(createdAt, reason.leftJustified(7), toSingleLine(snapshot.path));
    }
    if (text.isEmpty())
        text = u"There are no snapshots yet.\n"_s;
    return context.console.printResult({{u"snapshots"_s, snapshots}}, text);
}

Result<ExitCode> runSnapshotUpdate(const CommandContext &context)
{
    TRY(purgeAndUpdateSnapshot(context));
    return runSnapshotList(context);
}

void addSnapshotCommands(Command parent)
{
    const Command snapshot =
        parent.addCommand("snapshot", "List, write and use the automatic snapshots", {"list"});
    snapshot.addCommand("list", "List the snapshots", {"--json"}).setHandler(runSnapshotList);
    snapshot.addCommand("update", "Purge old data and write today's snapshot", {""})
        .setHandler(runSnapshotUpdate);
    snapshot.addCommand("restore-lost", "Restore the records that rescue could not recover", {""})
        .setHandler(restoreLostFromSnapshots);
}

} // namespace

void runHousekeeping(const CommandContext &context)
{
    const QString path = context.paths.databasePath();
    if (QFileInfo(path).size() > maxQuicklyPurgedSize) {
        if (!isDailySnapshotDue(path, context.clock.now()))
            return;
        context.console.showProgress(u"Writing the daily snapshot..."_s);
    }
    // A service manager or a container would kill a background process when this process exits.
    if (const auto result = purgeAndUpdateSnapshot(context); !result)
        context.console.printWarning(u"Cannot write the daily snapshot: %1"_s.arg(result.error().detail));
}

void addBackupCommands(Command parent)
{
    const Command backup =
        parent.addCommand("backup", "Back up the current account to a file", {"2026-05-01.daybook"});
    backup.addArgument("FILE", "A new file", backup.setHandler(runBackup));
    addRestoreCommand(parent);
    addSnapshotCommands(parent);
}

} // namespace daybook
