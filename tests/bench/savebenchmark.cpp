#include "models/store/entrystore.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/reference.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr double saveGoal = 1.15;
constexpr double maxSaveMs = 16; ///< One frame.

} // namespace

// Daybook and the reference alternate after each save, so that other disk activity affects them equally.
Result<QList<ReportRow>> measureSaves(const QDir &folder, const Scale &scale)
{
    SystemClock clock;
    SystemRandom random;
    const QString path = folder.filePath(QStringLiteral("saves.sqlite"));
    TRY_ASSIGN(const auto account, benchmarkAccount(path));
    TRY_ASSIGN(const auto store, EntryStore::open({path, daybookSchema(), account.id, &clock, &random}));
    TRY_ASSIGN(const auto reference, Reference::create(folder));

    Durations saves;
    Durations referenceSaves;
    QElapsedTimer timer;
    for (int number = 0; number < scale.saves; ++number) {
        TRY_ASSIGN(const double referenceMs, reference->save());
        referenceSaves.add(referenceMs);
        const CheckedEntry entry = sampleEntry(number, clock.now());
        timer.start();
        TRY(store->addEntry(entry));
        saves.add(elapsedMs(timer));
    }
    return QList<ReportRow>{
        comparisonRow("P1", QStringLiteral("save an entry and its operation vs. the reference"), "ms", saves,
                      referenceSaves.median(), saveGoal),
        latencyRow("P1", "p99 save time vs. one frame", saves.percentile(99), maxSaveMs),
    };
}

} // namespace daybook
