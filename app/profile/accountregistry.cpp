#include "app/profile/accountregistry.h"

#include "app/profile/accountselector.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/conversion.h"
#include "app/profile/journaldrafts.h"
#include "app/profile/oldfiles.h"
#include "app/profile/profilepaths.h"
#include "models/conversion/exportcopies.h"
#include "models/export/exporter.h"
#include "models/import/write/importhistory.h"
#include "models/store/entrystore.h"
#include "models/store/importedcopies.h"
#include "sync/internal/logging.h"

#include <DaybookSync/DailySnapshot>
#include <DaybookSync/Recovery>

#include <QDir>
#include <QSettings>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Moves the import history and the drafts of the \p sources that have no records left to \p target.
Result<void> moveAccountFiles(const ProfilePaths &paths, AccountId target, const QList<AccountId> &sources)
{
    const AccountManager accounts(paths.database());
    for (const AccountId source : sources) {
        TRY_ASSIGN(const qint64 count, accounts.recordCount(source));
        if (count > 0)
            continue;
        TRY(ImportHistory(paths.database(source)).moveTo(ImportHistory(paths.database(target))));
        TRY(JournalDrafts(paths, source).moveTo(JournalDrafts(paths, target)));
    }
    return {};
}

/// Removes the data of \p account that is outside the database.
Result<void> removeAccountFiles(const ProfilePaths &paths, const Account &account)
{
    TRY_ASSIGN(const auto sources, AccountManager(paths.database()).transferSources(account.id));
    TRY(moveAccountFiles(paths, account.id, sources)); // A crash may have left them behind.
    TRY(ImportHistory(paths.database(account.id)).removeAll());
    TRY(JournalDrafts(paths, account.id).removeAll());
    if (QDir folder(paths.secondDevicePath(account.id)); !folder.removeRecursively())
        return Error{ErrorKind::StoreReadOnly, u"cannot remove %1"_s.arg(folder.path())};
    TRY(AutomaticBackup(paths, account).removeSetting());
    if (QSettings settings(paths.settingsPath(), QSettings::IniFormat); settings.contains(shownRemindersKey))
        settings.remove(shownRemindersKey);
    return {};
}

/// Calls \p remove, and returns the damaged files if it has removed an account.
Result<QStringList> runRemovals(const ProfilePaths &paths, decltype(&AccountManager::finishRemovals) remove)
{
    std::optional<QStringList> damagedOldFiles;
    TRY(remove(paths.database(), [&](const Account &account) -> Result<void> {
        TRY_ASSIGN(damagedOldFiles, eraseFromOldFiles(paths, account));
        return removeAccountFiles(paths, account);
    }));
    return damagedOldFiles ? damagedDatabaseFiles(paths.databasePath()) + *damagedOldFiles : QStringList();
}

} // namespace

AccountOptions accountOptions(const ProfilePaths &paths)
{
    return {.applicationName = u"daybook"_s,
            .sessionScope = paths.path(),
            .certificatesPath = paths.certificatesPath()};
}

RemovalRisk removalRisk(const ProfilePaths &paths, AccountId id, const Result<ServerComparison> &comparison)
{
    if (!comparison)
        return RemovalRisk::FailedComparison;
    if (comparison->unconfirmedCount() > 0)
        return RemovalRisk::UnconfirmedRecords;
    return JournalDrafts(paths, id).isEmpty() ? RemovalRisk::None : RemovalRisk::JournalDraft;
}

Result<QStringList> finishRemovals(const ProfilePaths &paths)
{
    return runRemovals(paths, &AccountManager::finishRemovals);
}

Result<QStringList> resumeRemovals(const ProfilePaths &paths)
{
    return runRemovals(paths, &AccountManager::resumeRemovals);
}

Result<void> deleteDamagedFiles(const QStringList &files)
{
    for (const QString &path : files) {
        if (!QFile::remove(path) && QFile::exists(path))
            return Error{ErrorKind::InvalidArgument, u"cannot delete %1; check its permissions"_s.arg(path)};
    }
    return {};
}

Result<ProfileSummary> summarizeAccounts(const ProfilePaths &paths)
{
    const AccountManager accounts(paths.database());
    TRY_ASSIGN(const auto knownAccounts, accounts.serverAccounts());
    TRY_ASSIGN(const auto current, accounts.current());
    TRY_ASSIGN(const auto summaries, accounts.signedOutAccounts());
    const QStringList entriesOnly{entryCollection().name};
    QList<SignedOutAccount> signedOutAccounts;
    for (const SignedOutAccountSummary &summary : summaries) {
        TRY_ASSIGN(const qint64 entryCount, accounts.recordCount(summary.account.id, entriesOnly));
        SignedOutAccount signedOut{summary, entryCount};
        const AccountSelector selector = selectorFor(summary.account, knownAccounts);
        signedOut.exportCommand = cliCommandLine(paths, u"export entries.csv"_s, selector);
        if (summary.account.serverAccountId == current.serverAccountId)
            signedOut.transferCommand = serverChangeCommandLine(paths, current);
        else if (AccountManager::canReplace(summary.account, current))
            signedOut.transferCommand = cliCommandLine(paths, u"adopt"_s, selector);
        signedOutAccounts.append(signedOut);
    }
    TRY_ASSIGN(const auto localOnly, accounts.localOnly());
    return ProfileSummary{.signedOutAccounts = signedOutAccounts,
                          .lastAccount = knownAccounts.value(0, localOnly)};
}

Result<ProfileSummary> profileSummary(const ProfilePaths &paths)
{
    const AccountManager accounts(paths.database());
    TRY_ASSIGN(ProfileSummary summary, summarizeAccounts(paths));
    TRY_ASSIGN(summary.localEntryCount, accounts.transferableCount({entryCollection().name}));
    TRY_ASSIGN(const auto localOnly, accounts.localOnly());
    TRY_ASSIGN(const auto current, accounts.current());
    TRY_ASSIGN(const auto sources, accounts.transferSources(current.id));
    for (const AccountId source : sources) {
        TRY_ASSIGN(const qint64 count, accounts.recordCount(source));
        summary.localRecordCount += count;
        if (source == localOnly.id || count > 0)
            summary.sources.append(source);
    }
    summary.hasReplacedEntries = summary.sources.size() > 1;
    return summary;
}

Result<QList<Record>> exportUnsynced(const ProfilePaths &paths, AccountId id, const QString &exportPath,
                                     ExistingFile existing, const Progress &progress)
{
    TRY_ASSIGN(auto unsynced, AccountManager::unsyncedRecords(paths.database(id), progress));
    // If the user stops discarding, the remaining entries still need the changes to their trackers.
    const auto others = std::stable_partition(unsynced.begin(), unsynced.end(), [](const Record &record) {
        return record.collection.name == entryCollection().name;
    });
    if (exportPath.isEmpty())
        return unsynced;
    // An import cannot apply changes to trackers and settings again, so they stay queued.
    unsynced.resize(others - unsynced.begin());
    TRY(writeEntries(paths.database(id), unsynced, exportPath, existing, progress));
    return unsynced;
}

Result<LocalMove> moveLocalEntries(const ProfilePaths &paths, AccountId id, const QList<AccountId> &sources,
                                   const Progress &progress)
{
    const AccountManager accounts(paths.database());
    TRY_ASSIGN(const Account localOnly, accounts.localOnly());
    TRY_ASSIGN(const auto local, EntryStore::open(paths.database(localOnly.id)));
    TRY_ASSIGN(const auto account, EntryStore::open(paths.database(id)));
    TRY_ASSIGN(const bool hasBegun, accounts.hasUnfinishedTransfer());
    std::pair<QList<TrackerCopies>, QList<TrackerCopies>> copies;
    // After a sign-out, the local entries may belong to another user.
    if (sources.contains(localOnly.id) && !hasBegun && account->account().signedIn) {
        TRY_ASSIGN(copies, findImportedCopies(*local, *account, progress));
    }
    TRY_ASSIGN(qint64 copyCount, removeImportedCopies(*local, copies.first));

    qint64 count = 0;
    const Progress totalProgress{[&](const Progress::Value &value) {
                                     if (progress.onReport)
                                         progress.onReport({count + value.count});
                                 },
                                 progress.shouldCancel};
    for (const AccountId source : sources) {
        if (progress.isCanceled())
            break;
        if (source != localOnly.id)
            TRY(dropRecordsConvertedElsewhere(paths, source, id));
        TRY_ASSIGN(const qint64 moved,
                   AccountManager::transferRecords(paths.database(id), source, totalProgress));
        count += moved;
        if (source != localOnly.id) {
            TRY_ASSIGN(const qint64 removedCount, removeCopiesOfConvertedEntries(*account, {}));
            copyCount += removedCount;
        }
    }
    // The account needs its copies until it has all originals.
    TRY_ASSIGN(const qint64 remainingCount, accounts.recordCount(localOnly.id));
    if (remainingCount == 0) {
        TRY_ASSIGN(const qint64 replacedCount, removeImportedCopies(*account, copies.second));
        copyCount += replacedCount;
    }
    TRY(moveAccountFiles(paths, id, sources));
    // If the database is lost, only a snapshot identifies the owner of the records in earlier snapshots.
    if (count > 0) {
        if (const auto renewed = renewDailySnapshot(paths.database(), systemClock().now()); !renewed)
            qCWarning(lcStore) << "cannot write a snapshot:" << renewed.error().detail;
    }
    return LocalMove{count, copyCount};
}

} // namespace daybook
