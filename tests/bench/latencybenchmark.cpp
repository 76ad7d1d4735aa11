#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/storage/retention.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/syncstore.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/integration/systemfixture.h"

#include <QDeadlineTimer>

#include <future>

namespace daybook {

namespace {

bool waitForSyncState(const SystemFixture &device, const QString &entryId, const char *state)
{
    const QDeadlineTimer timeout(std::chrono::minutes(1));
    while (!timeout.hasExpired()) {
        if (device.syncState(entryId) == QLatin1StringView(state))
            return true;
    }
    return false;
}

/// Returns the milliseconds that the app takes to quit with a request in flight to a suspended server.
Result<double> timeQuit(bool isStoreLocked)
{
    SystemFixture device;
    const auto connection =
        openDatabase(ProfilePaths(device.client.dataFolder()).databasePath(), daybookSchema());
    if (!device.isReady() || !connection)
        return Error{ErrorKind::Internal, QStringLiteral("cannot set up the device")};
    device.server.suspend();
    const QString id = device.addEntry(QStringLiteral("1"));
    const auto app = device.client.startApp();
    if (!waitForSyncState(device, id, "sending"))
        return Error{ErrorKind::Internal, QStringLiteral("the app does not send the entry")};
    const auto quit = [&app]() -> Result<double> {
        QElapsedTimer timer;
        timer.start();
        app->terminate();
        app->waitForFinished();
        return elapsedMs(timer);
    };
    return isStoreLocked ? runInTransaction(**connection, [&quit](Transaction &) { return quit(); }) : quit();
}

/// Returns the milliseconds of the slowest save while another thread purges finished operations.
Result<double> timeSaveDuringPurge(const QString &path)
{
    TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
    TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
    SystemClock clock;
    SystemRandom random;
    const auto fillResult =
        fillOperations(*connection, account.id, maxAbandonedOperations + 3'000, OperationState::Superseded);
    const auto store = EntryStore::open({path, daybookSchema(), account.id, &clock, &random});
    if (!fillResult || !store)
        return fillResult ? store.error() : fillResult.error();
    auto purgeResult = std::async(std::launch::async, [&]() -> Result<bool> {
        SystemRandom threadRandom;
        TRY_ASSIGN(const auto syncStore,
                   SyncStore::open({path, daybookSchema(), account.id, &clock, &threadRandom},
                                   QStringLiteral("bench")));
        Result<bool> hasMore = true;
        while (hasMore.has_value() && *hasMore)
            hasMore = syncStore->purge(100);
        return hasMore;
    });
    Durations saves;
    while (purgeResult.wait_for(Milliseconds(5)) == std::future_status::timeout) {
        QElapsedTimer timer;
        timer.start();
        TRY((*store)->addEntry(sampleEntry(saves.count(), clock.now())));
        saves.add(elapsedMs(timer));
    }
    TRY(purgeResult.get());
    if (saves.count() == 0)
        return Error{ErrorKind::Internal, QStringLiteral("the purge ended before the first save")};
    return saves.percentile(100);
}

} // namespace

Result<QList<ReportRow>> measureClientLatencies(const QDir &folder, const Scale &)
{
    const auto quit = timeQuit(false);
    const auto lockedQuit = timeQuit(true);
    const auto save = timeSaveDuringPurge(folder.filePath(QStringLiteral("purge.sqlite")));
    for (const auto &result : {quit, lockedQuit, save}) {
        if (!result)
            return result.error();
    }

    SystemFixture device;
    const Installation otherInstallation(device.path(QStringLiteral("other")));
    if (!device.isReady() || !device.signInOn(otherInstallation))
        return Error{ErrorKind::Internal, QStringLiteral("cannot set up the devices")};
    const auto app = device.client.startApp();
    QElapsedTimer timer;
    Durations arrivals;
    for (int i = 0; i < 3; ++i) {
        const ProcessResult addResult = otherInstallation.runCli(
            {QStringLiteral("add"), QStringLiteral("General"), QString::number(i), QStringLiteral("--json")});
        otherInstallation.runCli({QStringLiteral("sync")});
        timer.start();
        if (!waitForSyncState(device, stringField(addResult.json(), "clientEntryId"), "synced"))
            return Error{ErrorKind::Internal, QStringLiteral("the app does not receive the entry")};
        arrivals.add(elapsedMs(timer));
    }
    device.server.suspend();
    timer.start();
    device.client.runCli({QStringLiteral("sign-out")});
    const double signOut = elapsedMs(timer);
    app->terminate();
    app->waitForFinished();
    return QList<ReportRow>{
        latencyRow("L1", "receive another device's entry, slowest", arrivals.percentile(100), 5000),
        latencyRow("L1", "quit while the server hangs", *quit, 1000),
        latencyRow("L1", "quit while the server hangs and the store is locked", *lockedQuit, 5000),
        latencyRow("L1", "daybook-cli sign-out while the server hangs", signOut, 3000),
        latencyRow("L1", "save during a purge, slowest", *save, 2000)};
}

} // namespace daybook
