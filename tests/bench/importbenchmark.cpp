#include "tests/bench/benchmarks.h"
#include "tests/bench/reference.h"
#include "tests/bench/testbed.h"

namespace daybook {

namespace {

constexpr double importGoal = 3;
constexpr int importRounds = 3;

} // namespace

// Daybook and the reference are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measureImport(const QDir &folder, const Scale &scale)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    Durations imports;
    Durations referenceImports;
    for (int round = 0; round < importRounds; ++round) {
        TRY_ASSIGN(const auto reference, Reference::create(folder));
        TRY_ASSIGN(const double referenceMs, reference->importEntries(scale.importedRows));
        referenceImports.add(referenceMs);
        TRY_ASSIGN(const double importMs, testbed->importRows(scale.importedRows));
        imports.add(importMs);
        testbed->resetDevice();
    }
    return QList<ReportRow>{
        comparisonRow("P11", QStringLiteral("import %L1 rows vs. the reference").arg(scale.importedRows),
                      "ms", imports, referenceImports.median(), importGoal)};
}

} // namespace daybook
