#include "models/io/csv/csvimport.h"

#include <QSet>

#include <cstdlib>

using namespace daybook;

/// Checks that any file yields either a question, an error, or valid trackers and entries with distinct ids.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    ImportOptions options;
    if (size % 2 == 0) // Answers to the common questions lead further into the import.
        options.format = {.encoding = "utf-8", .decimalPoint = u'.', .dateOrder = DateOrder::DayFirst};
    ImportReport report;
    CsvImport csv(options, {}, report);
    if (!csv.parse({reinterpret_cast<const char *>(data), static_cast<qsizetype>(size)}, {})) {
        if (!report.question && !report.error)
            std::abort();
        return 0;
    }
    for (const RecordChange &change : csv.trackerChanges()) {
        if (!trackerCollection().check(*change.after))
            std::abort();
    }
    QSet<RecordId> ids;
    for (qsizetype i = 0; i < csv.entryCount(); ++i) {
        const auto row = csv.entry(i);
        if (std::holds_alternative<SkippedRow>(row)) // A converted value can be out of range.
            continue;
        const auto &entry = std::get<ImportedEntry>(row);
        if (!entryCollection().check(entry.fields) || (entry.source && ids.contains(*entry.id)))
            std::abort();
        ids += *entry.id;
    }
    return 0;
}
