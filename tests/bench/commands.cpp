#include "tests/bench/commands.h"

#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/sql/connection.h"
#include "sync/store/accountrepository.h"
#include "tests/bench/report.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr int firstRowCount = 50;

} // namespace

Result<QByteArray> runFill(const ProfilePaths &folder, qint64 count)
{
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    const auto account = benchmarkAccount(**connection);
    if (!account)
        return account.error();
    const auto filled = fillEntries(**connection, account->id, count);
    if (!filled)
        return filled.error();
    return toJsonLine(count, filled->total(), *filled);
}

Result<QByteArray> runSave(const ProfilePaths &folder, qint64 count)
{
    auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    const auto account = benchmarkAccount(**connection);
    if (!account)
        return account.error();
    connection->reset();
    SystemClock clock;
    SystemRandom random;
    const auto store = EntryStore::open(folder.databasePath(), account->id, clock, random);
    if (!store)
        return store.error();
    Durations saves;
    for (qint64 number = 0; number < count; ++number) {
        const EntryFields fields = sampleFields(static_cast<int>(number), clock.now());
        QElapsedTimer timer;
        timer.start();
        if (const auto added = (*store)->addEntry(fields); !added)
            return added.error();
        saves.add(elapsedMs(timer));
    }
    return toJsonLine(count, saves.total(), saves);
}

Result<QByteArray> runFirstRows(const ProfilePaths &folder)
{
    QElapsedTimer timer;
    timer.start();
    auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return connection.error();
    const auto account = AccountRepository(**connection).current();
    if (!account)
        return account.error();
    connection->reset();
    SystemClock clock;
    SystemRandom random;
    const auto store = EntryStore::open(folder.databasePath(), account->id, clock, random);
    if (!store)
        return store.error();
    const auto entries = (*store)->entriesAfter({}, std::nullopt, firstRowCount);
    if (!entries)
        return entries.error();
    Durations durations;
    durations.add(elapsedMs(timer));
    return toJsonLine(entries->size(), durations.total(), durations);
}

} // namespace daybook
