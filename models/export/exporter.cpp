#include "models/export/exporter.h"

#include "models/export/formats/exportformatter.h"
#include "models/export/formats/spreadsheetformatter.h"
#include "models/store/entrycursor.h"
#include "models/store/entrystore.h"
#include "sync/internal/filesystem.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSaveFile>
#include <QSettings>

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct Exporter
{
    Q_DECLARE_TR_FUNCTIONS(Exporter)
};

/// Fails with InvalidArgument if \p path has the suffix of a format that Daybook does not write.
Result<ExportFormat> exportFormatOf(const QString &path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    if (u"xlsx xlsm xlsb xls ods numbers pdf xml zip html docx"_s.split(u' ').contains(suffix))
        return Error{ErrorKind::InvalidArgument,
                     Exporter::tr("Daybook cannot export a file of the type .%1. Choose a name that ends in "
                                  ".csv or .json. Spreadsheets open CSV files.")
                         .arg(suffix),
                     u"FILE_ERROR"_s};
    return suffix == "json"_L1 ? ExportFormat::Json : ExportFormat::Csv;
}

/// Returns the separator that spreadsheets expect between cells. Excel uses a regional setting of Windows.
QLatin1Char listSeparator(const QLocale &locale)
{
    if (isWindows && locale.name() == QLocale::system().name()) {
        const QSettings region(uR"(HKEY_CURRENT_USER\Control Panel\International)"_s,
                               QSettings::NativeFormat);
        const QString separator = region.value("sList").toString();
        if (separator == u';' || separator == u'|')
            return QLatin1Char(separator.front().toLatin1());
    }
    return QLatin1Char(locale.decimalPoint() == u',' ? ';' : ',');
}

Result<TrackerList> loadTrackers(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    return store->trackers();
}

/// An export that is ready to be written.
struct PreparedExport
{
    std::unique_ptr<EntryCursor> cursor;
    ExportFormatter formatter;
    std::optional<SpreadsheetFormatter> spreadsheet; ///< replaces `formatter`

    QByteArray header() const { return spreadsheet ? spreadsheet->header() : formatter.header(); }
    QByteArray format(const QList<Record> &entries)
    {
        return spreadsheet ? spreadsheet->format(entries) : formatter.format(entries);
    }
};

Result<PreparedExport> prepareExport(const DatabaseHandle &database, const ExportScope &scope,
                                     ExportFormat format, ExportLayout layout, const Progress &progress)
{
    TRY_ASSIGN(const TrackerList trackers, loadTrackers(database));
    TRY_ASSIGN(auto cursor, EntryCursor::open(database, scope, progress));
    const auto content = scope.isEverything() ? ExportFormatter::Everything : ExportFormatter::Part;
    ExportFormatter formatter(format, content, trackers);
    const bool hasColumns = format == ExportFormat::Csv;
    std::optional<SpreadsheetFormatter> spreadsheet;
    if (layout == ExportLayout::Spreadsheet && hasColumns)
        spreadsheet.emplace(trackers, QLocale(), listSeparator(QLocale()));
    while (hasColumns) {
        TRY_ASSIGN(const auto entries, cursor->next());
        TRY(progress.check());
        if (entries.isEmpty())
            break;
        if (spreadsheet)
            spreadsheet->addColumnsFor(entries);
        else
            formatter.addColumnsFor(entries);
    }
    cursor->rewind();
    return PreparedExport{std::move(cursor), formatter, spreadsheet};
}

Error writeError(const QString &path, const QString &reason)
{
    return {ErrorKind::InvalidArgument,
            Exporter::tr("Cannot write the entries to %1 (%2). Choose another location.").arg(path, reason),
            u"FILE_ERROR"_s};
}

/// Returns the next chunk of a file, or an empty array at the end.
using ChunkSource = std::function<Result<QByteArray>()>;

/// Writes a file atomically. Flushes the content before the rename and the directory after it.
Result<void> writeDurably(const QString &path, const ChunkSource &nextChunk)
{
    QSaveFile file(path);
    const auto lastError = [&] {
        const QString reason = file.error() == QFileDevice::NoError ? qt_error_string() : file.errorString();
        return writeError(path, reason);
    };
    if (!file.open(QIODevice::WriteOnly) || !restrictToOwner(file))
        return lastError();
    for (;;) {
        TRY_ASSIGN(const auto chunk, nextChunk());
        if (chunk.isEmpty())
            break;
        if (file.write(chunk) != chunk.size())
            return lastError();
    }
    if (file.flush() && syncFile(file.handle()) && file.commit() &&
        syncFolder(QFileInfo(path).canonicalPath()))
        return {};
    return lastError();
}

Result<void> writeFile(const QString &path, ExistingFile existing, const ChunkSource &nextChunk)
{
    QFile placeholder(path); // Reserves the name, so that no other process can create the file.
    if (existing == ExistingFile::Fail && !placeholder.open(QIODevice::WriteOnly | QIODevice::NewOnly)) {
        if (!placeholder.exists())
            return writeError(path, placeholder.errorString());
        return Error{ErrorKind::InvalidArgument,
                     Exporter::tr("The file %1 already exists. Choose another name.").arg(path),
                     u"FILE_ERROR"_s};
    }
    placeholder.close(); // Windows cannot replace an open file.
    const auto written = writeDurably(path, nextChunk);
    if (!written && existing == ExistingFile::Fail)
        placeholder.remove();
    return written;
}

} // namespace

Result<void> writeExportFile(const QString &path, QByteArray content, ExistingFile existing)
{
    return writeFile(path, existing, [&content] { return std::exchange(content, {}); });
}

Result<void> writeEntries(const DatabaseHandle &database, const QList<Record> &entries, const QString &path,
                          ExistingFile existing, const Progress &progress)
{
    TRY_ASSIGN(const TrackerList trackers, loadTrackers(database));
    TRY_ASSIGN(const ExportFormat format, exportFormatOf(path));
    ExportFormatter formatter(format, ExportFormatter::UnsyncedChanges, trackers);
    formatter.addColumnsFor(entries);
    QByteArray text = formatter.header();
    for (const Record &entry : entries) {
        TRY(progress.check());
        text += formatter.format({entry});
    }
    text += formatter.footer();
    return writeFile(path, existing, [&text] { return std::exchange(text, {}); });
}

Result<qint64> exportEntries(const DatabaseHandle &database, const ExportScope &scope, const QString &path,
                             ExistingFile existing, const Progress &progress, ExportLayout layout)
{
    TRY_ASSIGN(const ExportFormat format, exportFormatOf(path));
    TRY_ASSIGN(auto source, prepareExport(database, scope, format, layout, progress));
    TRY_ASSIGN(const qint64 total, source.cursor->count());
    QByteArray header = source.header();
    bool isComplete = false;
    qint64 count = 0;
    TRY(writeFile(path, existing, [&]() -> Result<QByteArray> {
        if (isComplete)
            return QByteArray();
        TRY_ASSIGN(const auto entries, source.cursor->next());
        count += entries.size();
        TRY(progress.report({count, double(count) / double(std::max<qint64>(total, 1))}));
        isComplete = entries.isEmpty();
        const QByteArray chunk = isComplete ? source.formatter.footer() : source.format(entries);
        return std::exchange(header, {}) + chunk;
    }));
    return count;
}

Result<void> streamEntries(const DatabaseHandle &database, const ExportScope &scope, ExportFormat format,
                           const std::function<void(const QByteArray &)> &write, ExportLayout layout)
{
    TRY_ASSIGN(auto source, prepareExport(database, scope, format, layout, {}));
    write(source.header());
    for (;;) {
        TRY_ASSIGN(const auto entries, source.cursor->next());
        if (entries.isEmpty())
            break;
        write(source.format(entries));
    }
    write(source.formatter.footer());
    return {};
}

} // namespace daybook
