#include "tests/bench/commands.h"

#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/report.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr int firstRowCount = 50;

} // namespace

Result<QByteArray> runFill(const ProfilePaths &folder, qint64 count)
{
    TRY_ASSIGN(const auto connection, openDatabase(folder.databasePath(), daybookSchema()));
    TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
    TRY_ASSIGN(const auto filled, fillEntries(*connection, account.id, count));
    return toJsonLine(count, filled.total(), filled);
}

Result<QByteArray> runSave(const ProfilePaths &folder, qint64 count)
{
    TRY_ASSIGN(auto connection, openDatabase(folder.databasePath(), daybookSchema()));
    TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
    connection.reset();
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto store,
               EntryStore::open({folder.databasePath(), daybookSchema(), account.id, &clock, &random}));
    Durations saves;
    for (qint64 number = 0; number < count; ++number) {
        const CheckedEntry entry = sampleEntry(static_cast<int>(number), clock.now());
        QElapsedTimer timer;
        timer.start();
        TRY(store->addEntry(entry));
        saves.add(elapsedMs(timer));
    }
    return toJsonLine(count, saves.total(), saves);
}

Result<QByteArray> runFirstRows(const ProfilePaths &folder)
{
    QElapsedTimer timer;
    timer.start();
    TRY_ASSIGN(auto connection, openDatabase(folder.databasePath(), daybookSchema()));
    TRY_ASSIGN(const auto account, AccountRepository(*connection).current());
    connection.reset();
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto store,
               EntryStore::open({folder.databasePath(), daybookSchema(), account.id, &clock, &random}));
    TRY_ASSIGN(const auto entries, store->entries({}, {}, firstRowCount));
    Durations durations;
    durations.add(elapsedMs(timer));
    return toJsonLine(entries.size(), durations.total(), durations);
}

} // namespace daybook
