#include "app/profile/accountregistry.h"

#include "app/io/exporter.h"
#include "app/profile/accountselector.h"
#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/accounttransfer.h"
#include "sync/store/secureerase.h"
#include "sync/testhooks/failpoint.h"

#include <QThread>

namespace daybook {

namespace {

/// The pause between batches, which lets other writers acquire the database lock.
constexpr unsigned long batchPauseMs = 10;

} // namespace

Result<Account> currentAccount(const ProfilePaths &folder)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    return AccountRepository(*connection).current();
}

Result<QList<Account>> serverAccounts(const ProfilePaths &folder)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    return AccountRepository(*connection).serverAccounts();
}

Result<Account> setCurrentAccount(const ProfilePaths &folder, const Account &account)
{
    failpoint(Failpoint::SessionStored);
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).signIn(transaction, account);
    });
}

Result<Account> markSignedOut(const ProfilePaths &folder, AccountId id)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    AccountRepository accounts(*connection);
    const auto signedOut = runInTransaction(
        *connection, [&](Transaction &transaction) { return accounts.signOut(transaction, id); });
    failpoint(Failpoint::SignedOutLocally);
    TRY(signedOut);
    return accounts.current();
}

Result<void> markSessionEnded(const ProfilePaths &folder, AccountId id)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).clearPendingRevocation(transaction, id);
    });
}

Result<QList<Account>> accountsWithPendingSignOut(const ProfilePaths &folder)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    return AccountRepository(*connection).pendingRevocations();
}

Result<ProfileSummary> profileSummary(const ProfilePaths &folder)
{
    TRY_ASSIGN(const auto connection, Connection::open(folder.databasePath()));
    const AccountRepository accounts(*connection);
    TRY_ASSIGN(const auto knownAccounts, accounts.serverAccounts());
    TRY_ASSIGN(auto unsyncedAccounts, accounts.unsyncedSummaries());
    for (UnsyncedAccountSummary &summary : unsyncedAccounts)
        summary.exportCommand = cliCommandLine(folder, QStringLiteral("export entries.csv"),
                                               selectorFor(summary.account, knownAccounts));
    TRY_ASSIGN(const auto localEntryCount, accounts.localEntryCount());
    TRY_ASSIGN(const auto lastAccount, accounts.lastSignedIn());
    return ProfileSummary{unsyncedAccounts, localEntryCount, lastAccount};
}

Result<QList<Entry>> exportUnsynced(const ProfilePaths &folder, AccountId id, const QString &exportPath,
                                    ExistingFile existing)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto erase, SecureErase::open(folder.databasePath(), id, clock, random));
    TRY_ASSIGN(const auto unsynced, erase->unsyncedEntries());
    if (!exportPath.isEmpty())
        TRY(writeEntries(exportPath, unsynced, existing));
    return unsynced;
}

Result<void> discardUnsynced(const ProfilePaths &folder, AccountId id, const QList<Entry> &unsynced,
                             bool isExported)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto erase, SecureErase::open(folder.databasePath(), id, clock, random));
    const auto policy = isExported ? SecureErase::InFlightPolicy::Keep : SecureErase::InFlightPolicy::Cancel;
    TRY(erase->discard(unsynced, policy));
    return {};
}

Result<void> purgeSearchIndex(const ProfilePaths &folder, const std::function<bool()> &shouldContinue)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto current, currentAccount(folder));
    TRY_ASSIGN(const auto erase, SecureErase::open(folder.databasePath(), current.id, clock, random));
    while (shouldContinue()) {
        TRY_ASSIGN(const bool hasPurged, erase->purgeSearchIndex());
        if (!hasPurged)
            break;
        QThread::msleep(batchPauseMs);
    }
    return {};
}

Result<qint64> adoptLocalEntries(const ProfilePaths &folder, AccountId id,
                                 const std::function<bool()> &shouldContinue)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto transfer, AccountTransfer::open(folder.databasePath(), id, clock, random));
    for (qint64 adopted = 0;;) {
        TRY_ASSIGN(const auto batchSize, transfer->transferBatch());
        adopted += batchSize;
        if (batchSize == 0 || !shouldContinue())
            return adopted;
        QThread::msleep(batchPauseMs);
    }
}

} // namespace daybook
