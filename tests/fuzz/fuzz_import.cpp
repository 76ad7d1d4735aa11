#include "models/import/suggest/importplan.h"
#include "models/tracker/trackerrecord.h"

#include <QBuffer>

#include <cstdlib>

#include <zip.h>

using namespace daybook;

namespace {

/// Returns a workbook whose members are the parts of \p input between form feeds. Random changes of an
/// archive fail its checksums, and would never reach the XML readers.
QByteArray toWorkbook(const QByteArray &input, const QByteArrayList &names)
{
    const QByteArrayList parts = input.split('\f');
    zip_source_t *buffer = zip_source_buffer_create(nullptr, 0, 0, nullptr);
    zip_t *archive = zip_open_from_source(buffer, ZIP_TRUNCATE, nullptr);
    zip_source_keep(buffer);
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QByteArray &part = parts[std::min(i, parts.size() - 1)];
        zip_file_add(archive, names[i],
                     zip_source_buffer(archive, part.constData(), zip_uint64_t(part.size()), 0), 0);
    }
    zip_close(archive);
    QByteArray bytes(input.size() * (names.size() + 1) + 2000, '\0');
    zip_source_open(buffer);
    bytes.truncate(zip_source_read(buffer, bytes.data(), zip_uint64_t(bytes.size())));
    zip_source_close(buffer);
    zip_source_free(buffer);
    return bytes;
}

void require(bool condition)
{
    if (!condition)
        std::abort();
}

} // namespace

/// Checks that any file yields either a question, an error, or valid trackers and entries. The input is also
/// tried as a profile.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    QByteArray bytes(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    ImportContext context;
    if (const auto profiles = parseProfiles(bytes)) {
        require(parseProfiles(encodeProfiles(*profiles)).has_value());
        context.givenProfiles = *profiles;
        bytes = "Date,Time,Weight,Amount,Balance,Note\n2026-02-14,7:30,70 kg,-5,95,a\n,8:00,1/2,x,,\n";
    } else if (bytes.startsWith("<workbook")) {
        bytes = toWorkbook(bytes, {"xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/styles.xml",
                                   "xl/sharedStrings.xml", "xl/sheet.xml"});
    } else if (bytes.startsWith("<document-content")) {
        bytes = toWorkbook(bytes, {"content.xml", "mimetype"});
    }
    ImportOptions options;
    if (size % 2 == 0) // Answers to the common questions lead further into the import.
        options = {.format = {.encoding = "utf-8", .decimalPoint = u'.', .dateOrder = DateOrder::DayFirst},
                   .tables = {QStringLiteral("1")},
                   .overruledChecks = ImportOptions::Balance};
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::ReadOnly);
    const auto source = ImportSource::read(buffer, {}, options, {});
    if (!source)
        return 0;
    ImportReport report;
    report.source = std::make_shared<ImportSource>(*source);
    ImportPlan plan(options, context, report);
    if (!plan.build({}) || report.question)
        return 0;
    for (const Tracker &tracker : plan.trackers())
        require(trackerCollection().check(encodeTracker(tracker)).has_value());
    require(parseProfiles(report.profileJson).has_value());
    for (const ImportPlan::Part &part : plan.parts()) {
        for (const RowEntry &entry : part.reader->entries())
            require(entryCollection()
                        .check(plan.draftOf(part, entry, part.reader->contentOf(entry)))
                        .has_value());
    }
    return 0;
}
