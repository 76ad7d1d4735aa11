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
constexpr double maxSaveMs = 16; ///< One frame.

Result<Account> createBenchmarkStore(const QString &databasePath)
{
    const auto connection = Connection::open(databasePath);
    return connection ? benchmarkAccount(**connection) : connection.error();
}

Result<std::unique_ptr<CApiStore>> createBaselineStore(const QString &databasePath,
                                                       CApiStore::SearchIndex searchIndex)
{
    const auto account = createBenchmarkStore(databasePath);
    return account ? CApiStore::open(databasePath, account->id, searchIndex) : account.error();
}

Result<void> saveTimed(CApiStore &store, const EntryFields &fields, const Operation &operation,
                       Durations &durations)
{
    QElapsedTimer timer;
    timer.start();
    const auto addResult = store.addEntry(fields, operation);
    durations.add(elapsedMs(timer));
    return addResult;
}

} // namespace

// The three stores are interleaved per save, so that other disk activity affects them equally.
Result<QList<ReportRow>> measureSaves(const QDir &folder, const Scale &scale)
{
    SystemClock clock;
    SystemRandom random;
    const QString path = folder.filePath(QStringLiteral("saves.sqlite"));
    TRY_ASSIGN(const auto account, createBenchmarkStore(path));
    const auto store = EntryStore::open(path, account.id, clock, random);
    const auto indexedStore = createBaselineStore(folder.filePath(QStringLiteral("saves-same.sqlite")),
                                                  CApiStore::SearchIndex::Enabled);
    const auto unindexedStore = createBaselineStore(folder.filePath(QStringLiteral("saves-bare.sqlite")),
                                                    CApiStore::SearchIndex::Disabled);
    if (!store || !indexedStore || !unindexedStore)
        return !store ? store.error() : !indexedStore ? indexedStore.error() : unindexedStore.error();

    Durations saves;
    Durations indexedSaves;
    Durations unindexedSaves;
    QElapsedTimer timer;
    for (int number = 0; number < scale.saves; ++number) {
        const EntryFields fields = sampleFields(number, clock.now());
        const Operation operation = makeOperation(OperationType::CreateEntry, ClientEntryId::random(random),
                                                  &fields, std::nullopt, std::nullopt, random, clock.now());
        TRY(saveTimed(**indexedStore, fields, operation, indexedSaves));
        TRY(saveTimed(**unindexedStore, fields, operation, unindexedSaves));
        timer.start();
        TRY((*store)->addEntry(fields));
        saves.add(elapsedMs(timer));
    }
    const auto row = [&saves](const char *description, double measured, double baseline, double goal) {
        return ReportRow{QStringLiteral("P1"),
                         QLatin1StringView(description),
                         QStringLiteral("ms"),
                         measured,
                         saves.percentile(99),
                         baseline,
                         goal};
    };
    return QList<ReportRow>{
        row("save an entry and its operation vs. C API", saves.median(), indexedSaves.median(), saveGoal),
        row("save an entry and its operation vs. C API without search index", saves.median(),
            unindexedSaves.median(), saveGoal),
        row("p99 save time vs. one frame", saves.percentile(99), maxSaveMs, 1),
    };
}

} // namespace daybook
