#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/queue/retention.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/syncstore.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/integration/systemfixture.h"

#include <QDeadlineTimer>

#include <future>

namespace daybook {

namespace {

bool waitForSyncState(const SignedIn &device, const QString &entryId, const char *state)
{
    const QDeadlineTimer timeout(std::chrono::minutes(1));
    while (!timeout.hasExpired()) {
        if (device.stateOf(entryId) == QLatin1StringView(state))
            return true;
    }
    return false;
}

/// Returns the milliseconds that the app takes to quit with a request in flight to a suspended server.
Result<double> timeQuit(bool isStoreLocked)
{
    SignedIn device;
    const auto connection = Connection::open(DataFolder(device.here.dataFolder()).databasePath());
    if (!device.ready() || !connection)
        return Error{ErrorKind::Internal, QStringLiteral("cannot set up the device")};
    device.server.suspend();
    const QString id = device.addedId(QStringLiteral("1"));
    const auto app = device.here.startApp();
    if (!waitForSyncState(device, id, "sending"))
        return Error{ErrorKind::Internal, QStringLiteral("the app does not send the entry")};
    const auto quit = [&app]() -> Result<double> {
        QElapsedTimer timer;
        timer.start();
        app->terminate();
        app->waitForFinished();
        return millisecondsOf(timer);
    };
    return isStoreLocked ? inTransaction(**connection, [&quit](Transaction &) { return quit(); }) : quit();
}

/// Returns the milliseconds of the slowest save while another thread purges finished operations.
Result<double> timeSaveDuringPurge(const QString &path)
{
    const auto connection = Connection::open(path);
    if (!connection)
        return connection.error();
    const auto account = measuredAccount(**connection);
    if (!account)
        return account.error();
    SystemClock clock;
    SystemRandom random;
    const auto filled =
        fillOperations(**connection, account->id, operationsKept + 3'000, OperationState::Done);
    const auto store = AccountStore::open(path, account->id, clock, random);
    if (!filled || !store)
        return filled ? store.error() : filled.error();
    auto purge = std::async(std::launch::async, [&]() -> Result<bool> {
        SystemRandom threadRandom;
        const auto journal =
            SyncJournal::open(path, account->id, QStringLiteral("bench"), clock, threadRandom);
        if (!journal)
            return journal.error();
        Result<bool> hasMore = true;
        while (hasMore.ok() && *hasMore)
            hasMore = (*journal)->purge(50);
        return hasMore;
    });
    Durations saves;
    while (purge.wait_for(Milliseconds(5)) == std::future_status::timeout) {
        QElapsedTimer timer;
        timer.start();
        if (const auto saved = (*store)->addEntry(sampleFields(saves.count(), clock.now())); !saved)
            return saved.error();
        saves.add(millisecondsOf(timer));
    }
    if (const auto purged = purge.get(); !purged)
        return purged.error();
    if (saves.count() == 0)
        return Error{ErrorKind::Internal, QStringLiteral("the purge ended before the first save")};
    return saves.percentile(100);
}

} // namespace

Result<QList<TableRow>> measureClientLatencies(const QDir &folder, const Scale &)
{
    const auto quit = timeQuit(false);
    const auto lockedQuit = timeQuit(true);
    const auto save = timeSaveDuringPurge(folder.filePath(QStringLiteral("purge.sqlite")));
    for (const auto &result : {quit, lockedQuit, save}) {
        if (!result)
            return result.error();
    }

    SignedIn device;
    const Installation other(device.path(QStringLiteral("other")));
    if (!device.ready() || !device.signInOn(other))
        return Error{ErrorKind::Internal, QStringLiteral("cannot set up the devices")};
    const auto app = device.here.startApp();
    QElapsedTimer timer;
    Durations arrivals;
    for (int i = 0; i < 3; ++i) {
        const ProgramEnd added =
            other.cli({QStringLiteral("add"), QString::number(i), QStringLiteral("--json")});
        other.cli({QStringLiteral("sync")});
        timer.start();
        if (!waitForSyncState(device, field(added.json(), "clientEntryId"), "synced"))
            return Error{ErrorKind::Internal, QStringLiteral("the app does not receive the entry")};
        arrivals.add(millisecondsOf(timer));
    }
    device.server.suspend();
    timer.start();
    device.here.cli({QStringLiteral("sign-out")});
    const double signOut = millisecondsOf(timer);
    app->terminate();
    app->waitForFinished();
    return QList<TableRow>{
        latencyRow("L1", "receive another device's entry, slowest", arrivals.percentile(100), 5000),
        latencyRow("L1", "quit while the server hangs", *quit, 1000),
        latencyRow("L1", "quit while the server hangs and the store is locked", *lockedQuit, 5000),
        latencyRow("L1", "daybook-cli sign-out while the server hangs", signOut, 3000),
        latencyRow("L1", "save during a purge, slowest", *save, 2000)};
}

} // namespace daybook
