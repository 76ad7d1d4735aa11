#include "app/profile/accountregistry.h"

#include "app/io/exporter.h"
#include "app/profile/accountselector.h"
#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/accounttransfer.h"
#include "sync/testhooks/failpoint.h"

#include <QThread>

namespace daybook {

namespace {

/// Whoever wants to save meanwhile looks for a free store now and then, and has to find one.
constexpr unsigned long breathMilliseconds = 10;

} // namespace

Result<Account> currentAccount(const DataFolder &folder)
{
    const auto connection = Connection::open(folder.databasePath());
    return connection ? AccountRepository(**connection).current() : Result<Account>(connection.error());
}

Result<Account> makeCurrent(const DataFolder &folder, const Account &account)
{
    crashPoint(CrashPoint::SessionKept);
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    return inTransaction(**connection, [&](Transaction &transaction) {
        return AccountRepository(**connection).signIn(transaction, account);
    });
}

Result<Account> leaveAccount(const DataFolder &folder, AccountId id)
{
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    AccountRepository accounts(**connection);
    const auto left = inTransaction(
        **connection, [&](Transaction &transaction) { return accounts.signOut(transaction, id); });
    crashPoint(CrashPoint::AccountLeft);
    return left ? accounts.current() : Result<Account>(left.error());
}

Result<void> sessionEnded(const DataFolder &folder, AccountId id)
{
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    return inTransaction(**connection, [&](Transaction &transaction) {
        return AccountRepository(**connection).sessionEnded(transaction, id);
    });
}

Result<QList<Account>> sessionsToEnd(const DataFolder &folder)
{
    const auto connection = Connection::open(folder.databasePath());
    return connection ? AccountRepository(**connection).withSessionToEnd()
                      : Result<QList<Account>>(connection.error());
}

Result<LeftHere> leftHere(const DataFolder &folder)
{
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    const AccountRepository accounts(**connection);
    const auto known = accounts.known();
    auto kept = known ? accounts.kept() : Result<QList<KeptWork>>(known.error());
    if (!kept)
        return kept.error();
    for (KeptWork &work : *kept)
        work.exportCommand =
            commandLine(folder, QStringLiteral("export entries.csv"), choiceOf(work.account, *known));
    const auto localEntries = accounts.localEntryCount();
    if (!localEntries)
        return localEntries.error();
    const auto latest = accounts.latest();
    return latest ? LeftHere{*kept, *localEntries, *latest} : Result<LeftHere>(latest.error());
}

Result<QList<Entry>> exportUnsynced(const DataFolder &folder, AccountId id, const QString &exportPath,
                                    ExistingFile existing)
{
    SystemClock clock;
    SystemRandom random;
    const auto handover = Handover::open(folder.databasePath(), id, clock, random);
    auto unsynced = handover ? (*handover)->unsynced() : Result<QList<Entry>>(handover.error());
    if (unsynced && !exportPath.isEmpty())
        if (const auto written = writeEntries(exportPath, *unsynced, existing); !written)
            return written.error();
    return unsynced;
}

Result<void> giveUp(const DataFolder &folder, AccountId id, const QList<Entry> &unsynced, bool isExported)
{
    SystemClock clock;
    SystemRandom random;
    const auto handover = Handover::open(folder.databasePath(), id, clock, random);
    if (!handover)
        return handover.error();
    const auto unanswered = isExported ? Handover::Unanswered::Kept : Handover::Unanswered::TakenBack;
    const auto discarded = (*handover)->discard(unsynced, unanswered);
    return discarded ? Result<void>() : Result<void>(discarded.error());
}

Result<void> forgetWords(const DataFolder &folder, const std::function<bool()> &goesOn)
{
    SystemClock clock;
    SystemRandom random;
    const auto current = currentAccount(folder);
    if (!current)
        return current.error();
    const auto handover = Handover::open(folder.databasePath(), current->id, clock, random);
    if (!handover)
        return handover.error();
    while (goesOn()) {
        const auto some = (*handover)->forgetWords();
        if (!some || !*some)
            return some ? Result<void>() : Result<void>(some.error());
        QThread::msleep(breathMilliseconds);
    }
    return {};
}

Result<qint64> adoptLocalEntries(const DataFolder &folder, AccountId id, const std::function<bool()> &goesOn)
{
    SystemClock clock;
    SystemRandom random;
    const auto handover = Handover::open(folder.databasePath(), id, clock, random);
    if (!handover)
        return handover.error();
    for (qint64 adopted = 0;;) {
        const auto some = (*handover)->adoptSome();
        if (!some)
            return some.error();
        adopted += *some;
        if (*some == 0 || !goesOn())
            return adopted;
        QThread::msleep(breathMilliseconds);
    }
}

} // namespace daybook
