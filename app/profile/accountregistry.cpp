#include "app/profile/accountregistry.h"

#include "app/io/exporter.h"
#include "app/io/savedimportoptions.h"
#include "app/profile/accountselector.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/core/logging.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/accounttransfer.h"
#include "sync/store/maintenance/accountremoval.h"
#include "sync/store/maintenance/secureerase.h"
#include "sync/store/maintenance/snapshots.h"
#include "sync/store/opendatabase.h"
#include "sync/testhooks/failpoint.h"

#include <QFileInfo>
#include <QSettings>
#include <QThread>

#include <algorithm>

#include <QDir>

namespace daybook {

namespace {

/// The pause between batches, which lets other writers acquire the database lock.
constexpr unsigned long batchPauseMs = 10;

/// Moves the import options of the transfer sources that have no records left to \p target.
Result<void> moveImportOptions(const ProfilePaths &paths, AccountId target)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    const AccountRepository accounts(*connection);
    TRY_ASSIGN(const auto sources, accounts.transferSources(target));
    for (const AccountId source : sources) {
        TRY_ASSIGN(const qint64 count, accounts.recordCount(daybookSchema(), source));
        if (count == 0)
            TRY(SavedImportOptions(paths, source).moveTo(SavedImportOptions(paths, target)));
    }
    return {};
}

} // namespace

Result<Account> currentAccount(const ProfilePaths &paths)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return AccountRepository(*connection).current();
}

Result<QList<Account>> serverAccounts(const ProfilePaths &paths)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return AccountRepository(*connection).serverAccounts();
}

Result<Account> setCurrentAccount(const ProfilePaths &paths, const Account &account)
{
    failpoint(Failpoint::SessionStored);
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).signIn(transaction, account);
    });
}

Result<std::optional<Account>> accountAtOtherAddress(const ProfilePaths &paths, const Account &remote)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return AccountRepository(*connection).atOtherAddress(remote);
}

Result<bool> isKnownAccount(const ProfilePaths &paths, const Account &remote)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    const AccountRepository repository(*connection);
    TRY_ASSIGN(const auto accounts, repository.serverAccounts());
    TRY_ASSIGN(const auto moved, repository.atOtherAddress(remote));
    TRY_ASSIGN(const auto merged, moved ? repository.transferSources(moved->id) : QList<AccountId>());
    const AccountSelector selector{{}, remote.serverOrigin, remote.serverAccountId};
    return std::ranges::any_of(accounts, [&](const Account &account) {
        return selector.matches(account) && !merged.contains(account.id);
    });
}

Result<ServerChange> changeServerAddress(const ProfilePaths &paths, AccountId id, const Account &remote)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return runInTransaction(*connection, [&](Transaction &transaction) -> Result<ServerChange> {
        AccountRepository accounts(*connection);
        TRY_ASSIGN(const auto duplicate,
                   accounts.changeServer(transaction, daybookSchema(), id, remote.serverOrigin));
        TRY_ASSIGN(const auto account, accounts.signIn(transaction, remote));
        return ServerChange{account, duplicate};
    });
}

Result<void> markReplaced(const ProfilePaths &paths, AccountId source, AccountId target)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).markReplaced(transaction, source, target);
    });
}

Result<Account> markSignedOut(const ProfilePaths &paths, AccountId id)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    AccountRepository accounts(*connection);
    const auto signedOut = runInTransaction(
        *connection, [&](Transaction &transaction) { return accounts.signOut(transaction, id); });
    failpoint(Failpoint::SignedOutLocally);
    TRY(signedOut);
    return accounts.current();
}

Result<void> clearPendingRevocation(const ProfilePaths &paths, AccountId id)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).clearPendingRevocation(transaction, id);
    });
}

Result<QList<Account>> accountsWithPendingSignOut(const ProfilePaths &paths)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    return AccountRepository(*connection).pendingRevocations();
}

Result<void> scheduleRemoval(const ProfilePaths &paths, AccountId id, bool isLossConfirmed)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    TRY(runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection)
            .scheduleRemoval(transaction, daybookSchema(), id, isLossConfirmed);
    }));
    failpoint(Failpoint::SignedOutLocally);
    return {};
}

Result<void> finishRemovals(const ProfilePaths &paths)
{
    // If the database cannot be opened, finishPendingRemovals() reports the error.
    if (const auto connection = openDatabase(paths.databasePath(), daybookSchema())) {
        TRY_ASSIGN(const auto pending, AccountRepository(**connection).pendingRemovals());
        for (const Account &account : pending) {
            TRY(moveImportOptions(paths, account.id)); // Version 1.0 or a crash may have left them behind.
            TRY(SavedImportOptions(paths, account.id).removeAll());
            if (QDir folder(paths.secondDevicePath(account.id)); !folder.removeRecursively())
                return Error{ErrorKind::StoreReadOnly, QStringLiteral("cannot remove %1").arg(folder.path())};
            TRY(AutomaticBackup(paths, account).removeSetting());
            if (QSettings settings(paths.settingsPath(), QSettings::IniFormat);
                settings.contains(shownRemindersKey))
                settings.remove(shownRemindersKey);
        }
    }
    return finishPendingRemovals(paths.database());
}

Result<void> resumeRemovals(const ProfilePaths &paths)
{
    if (!QFileInfo::exists(paths.databasePath()))
        return {};
    const auto connection = openDatabase(paths.databasePath(), daybookSchema());
    if (!connection)
        return {};
    const auto pending = AccountRepository(**connection).pendingRemovals();
    if (pending && !pending->isEmpty())
        return finishRemovals(paths);
    if (const auto truncated = finishPostponedTruncation(**connection); !truncated)
        qCInfo(lcStore) << "cannot truncate the WAL:" << truncated.error().detail;
    return {};
}

Result<ProfileSummary> profileSummary(const ProfilePaths &paths)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    const AccountRepository accounts(*connection);
    TRY_ASSIGN(const auto knownAccounts, accounts.serverAccounts());
    TRY_ASSIGN(const auto current, accounts.current());
    TRY_ASSIGN(auto signedOutAccounts, accounts.signedOutSummaries(daybookSchema()));
    // Trackers and settings are counted only if there are no entries, so that they are still offered.
    const Schema entriesOnly{{entryCollection()}};
    for (SignedOutAccountSummary &summary : signedOutAccounts) {
        TRY_ASSIGN(const qint64 entryCount, accounts.recordCount(entriesOnly, summary.account.id));
        summary.recordCount = entryCount > 0 ? entryCount : summary.recordCount;
        const AccountSelector selector = selectorFor(summary.account, knownAccounts);
        summary.exportCommand = cliCommandLine(paths, QStringLiteral("export entries.csv"), selector);
        if (summary.account.serverAccountId == current.serverAccountId)
            summary.transferCommand = serverChangeCommandLine(paths, current);
        else if (AccountRepository::canReplace(summary.account, current))
            summary.transferCommand = cliCommandLine(paths, QStringLiteral("adopt"), selector);
    }
    TRY_ASSIGN(const auto localRecordCount, accounts.transferableRecordCount(daybookSchema()));
    TRY_ASSIGN(const auto localEntryCount, accounts.transferableRecordCount(entriesOnly));
    TRY_ASSIGN(const auto lastAccount, accounts.lastSignedIn());
    TRY_ASSIGN(const auto localOnly, accounts.localOnly());
    TRY_ASSIGN(const auto localOnlyCount, accounts.recordCount(daybookSchema(), localOnly.id));
    return ProfileSummary{signedOutAccounts, localEntryCount > 0 ? localEntryCount : localRecordCount,
                          lastAccount, localRecordCount > localOnlyCount};
}

Result<QList<Record>> exportUnsynced(const ProfilePaths &paths, AccountId id, const QString &exportPath,
                                     ExistingFile existing)
{
    TRY_ASSIGN(const auto erase, SecureErase::open(paths.database(id)));
    TRY_ASSIGN(auto unsynced, erase->unsyncedRecords());
    if (exportPath.isEmpty())
        return unsynced;
    // An import cannot apply changes to trackers and settings again, so they stay queued.
    unsynced.removeIf([](const Record &record) { return record.collection.name != entryCollection().name; });
    TRY(writeEntries(paths, id, unsynced, exportPath, existing));
    return unsynced;
}

Result<void> discardUnsynced(const ProfilePaths &paths, AccountId id, const QList<Record> &unsynced,
                             bool isExported)
{
    TRY_ASSIGN(const auto erase, SecureErase::open(paths.database(id)));
    const auto policy = isExported ? SecureErase::InFlightPolicy::Keep : SecureErase::InFlightPolicy::Cancel;
    TRY(erase->discard(unsynced, policy));
    return {};
}

Result<qint64> remainingRecordCount(const ProfilePaths &paths, const Schema &schema,
                                    std::optional<AccountId> onlySource)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    const AccountRepository accounts(*connection);
    return onlySource ? accounts.recordCount(schema, *onlySource) : accounts.transferableRecordCount(schema);
}

Result<qint64> moveLocalEntries(const ProfilePaths &paths, AccountId id, const Progress &progress,
                                std::optional<AccountId> onlySource)
{
    TRY_ASSIGN(const auto transfer, AccountTransfer::open(paths.database(id)));
    for (qint64 adopted = 0;;) {
        TRY_ASSIGN(const auto batchSize, transfer->transferBatch(onlySource));
        adopted += batchSize;
        if (batchSize == 0 || !progress.report({adopted})) {
            TRY(moveImportOptions(paths, id));
            // If the database is lost, only a snapshot can tell who owns the records of earlier snapshots.
            if (adopted > 0) {
                if (const auto renewed = renewDailySnapshot(paths.database(), systemClock().now()); !renewed)
                    qCWarning(lcStore) << "cannot write a snapshot:" << renewed.error().detail;
            }
            return adopted;
        }
        QThread::msleep(batchPauseMs);
    }
}

} // namespace daybook
