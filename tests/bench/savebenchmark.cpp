#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/capistore.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr double saveGoal = 1.25;
constexpr double worstSaveMilliseconds = 16; ///< one frame

Result<Account> makeStore(const QString &databasePath)
{
    const auto connection = Connection::open(databasePath);
    return connection ? measuredAccount(**connection) : connection.error();
}

Result<std::unique_ptr<CApiStore>> makeBaseline(const QString &databasePath, CApiStore::Search search)
{
    const auto account = makeStore(databasePath);
    return account ? CApiStore::open(databasePath, account->id, search) : account.error();
}

Result<void> saveTimed(CApiStore &store, const EntryFields &fields, const Operation &operation,
                       Durations &durations)
{
    QElapsedTimer timer;
    timer.start();
    const auto added = store.addEntry(fields, operation);
    durations.add(millisecondsOf(timer));
    return added;
}

} // namespace

/// One by one in turns, so that whatever else the disk does meets all alike.
Result<QList<TableRow>> measureSaves(const QDir &folder, const Scale &scale)
{
    SystemClock clock;
    SystemRandom random;
    const QString path = folder.filePath(QStringLiteral("saves.sqlite"));
    const auto account = makeStore(path);
    if (!account)
        return account.error();
    const auto store = AccountStore::open(path, account->id, clock, random);
    const auto same =
        makeBaseline(folder.filePath(QStringLiteral("saves-same.sqlite")), CApiStore::Search::Kept);
    const auto bare =
        makeBaseline(folder.filePath(QStringLiteral("saves-bare.sqlite")), CApiStore::Search::LeftOut);
    if (!store || !same || !bare)
        return !store ? store.error() : !same ? same.error() : bare.error();

    Durations saves;
    Durations sameSaves;
    Durations bareSaves;
    QElapsedTimer timer;
    for (int number = 0; number < scale.saves; ++number) {
        const EntryFields fields = sampleFields(number, clock.now());
        const Operation operation = makeOperation(OperationType::CreateEntry, ClientEntryId::random(random),
                                                  &fields, std::nullopt, std::nullopt, random, clock.now());
        if (const auto saved = saveTimed(**same, fields, operation, sameSaves); !saved)
            return saved.error();
        if (const auto saved = saveTimed(**bare, fields, operation, bareSaves); !saved)
            return saved.error();
        timer.start();
        if (const auto added = (*store)->addEntry(fields); !added)
            return added.error();
        saves.add(millisecondsOf(timer));
    }
    const auto row = [&saves](const char *work, double measured, double baseline, double goal) {
        return TableRow{QStringLiteral("P1"),
                        QLatin1StringView(work),
                        QStringLiteral("ms"),
                        measured,
                        saves.percentile(99),
                        baseline,
                        goal};
    };
    return QList<TableRow>{
        row("save an entry and its operation, against the C API", saves.median(), sameSaves.median(),
            saveGoal),
        row("the same, against the C API without a search index", saves.median(), bareSaves.median(),
            saveGoal),
        row("the slowest hundredth of saves, against one frame", saves.percentile(99), worstSaveMilliseconds,
            1),
    };
}

} // namespace daybook
