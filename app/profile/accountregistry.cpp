#include "app/profile/accountregistry.h"

#include "app/io/exporter.h"
#include "app/profile/accountselector.h"
#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/accounttransfer.h"
#include "sync/store/database.h"
#include "sync/store/secureerase.h"
#include "sync/testhooks/failpoint.h"

#include <QThread>

namespace daybook {

namespace {

/// The pause between batches, which lets other writers acquire the database lock.
constexpr unsigned long batchPauseMs = 10;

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

Result<ProfileSummary> profileSummary(const ProfilePaths &paths)
{
    TRY_ASSIGN(const auto connection, openDatabase(paths.databasePath(), daybookSchema()));
    const AccountRepository accounts(*connection);
    TRY_ASSIGN(const auto knownAccounts, accounts.serverAccounts());
    TRY_ASSIGN(auto unsyncedAccounts, accounts.unsyncedSummaries());
    for (UnsyncedAccountSummary &summary : unsyncedAccounts)
        summary.exportCommand = cliCommandLine(paths, QStringLiteral("export entries.csv"),
                                               selectorFor(summary.account, knownAccounts));
    TRY_ASSIGN(const auto localEntryCount, accounts.transferableRecordCount(daybookSchema()));
    TRY_ASSIGN(const auto lastAccount, accounts.lastSignedIn());
    return ProfileSummary{unsyncedAccounts, localEntryCount, lastAccount};
}

Result<QList<Record>> exportUnsynced(const ProfilePaths &paths, AccountId id, const QString &exportPath,
                                     ExistingFile existing)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto erase, SecureErase::open(paths.databasePath(), daybookSchema(), id, clock, random));
    TRY_ASSIGN(auto unsynced, erase->unsyncedRecords());
    if (exportPath.isEmpty())
        return unsynced;
    // The file holds only entries. Other records must not be discarded as if they had been exported.
    unsynced.removeIf([](const Record &record) { return record.collection.name != entryCollection().name; });
    TRY(writeEntries(exportPath, unsynced, existing));
    return unsynced;
}

Result<void> discardUnsynced(const ProfilePaths &paths, AccountId id, const QList<Record> &unsynced,
                             bool isExported)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto erase, SecureErase::open(paths.databasePath(), daybookSchema(), id, clock, random));
    const auto policy = isExported ? SecureErase::InFlightPolicy::Keep : SecureErase::InFlightPolicy::Cancel;
    TRY(erase->discard(unsynced, policy));
    return {};
}

Result<qint64> moveLocalEntries(const ProfilePaths &paths, AccountId id,
                                const std::function<bool()> &shouldContinue)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto transfer,
               AccountTransfer::open(paths.databasePath(), daybookSchema(), id, clock, random));
    for (qint64 adopted = 0;;) {
        TRY_ASSIGN(const auto batchSize, transfer->transferBatch());
        adopted += batchSize;
        if (batchSize == 0 || !shouldContinue())
            return adopted;
        QThread::msleep(batchPauseMs);
    }
}

} // namespace daybook
