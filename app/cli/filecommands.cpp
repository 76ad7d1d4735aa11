#include "app/cli/commands.h"
#include "app/cli/csvoptions.h"
#include "app/cli/formatting.h"
#include "app/io/exporter.h"
#include "app/io/importer.h"
#include "app/profile/accountregistry.h"
#include "sync/core/text.h"

#include <QFile>
#include <QJsonArray>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

template<typename T>
QLatin1StringView choiceName(const Choices<T> &choices, const std::optional<T> &selected)
{
    for (const auto &[name, value] : choices) {
        if (selected == value)
            return QLatin1StringView(name);
    }
    return "?"_L1;
}

/// Returns the `import` options that select \p format.
QString formatAsOptions(const CsvFormat &format)
{
    QString text = u"--encoding %1 --separator %2 --decimal %3 --dates %4"_s.arg(
        choiceName(encodingChoices, format.encoding), choiceName(separatorChoices, format.separator),
        choiceName(decimalPointChoices, format.decimalPoint), choiceName(dateOrderChoices, format.dateOrder));
    for (const auto &[name, role] : columnRoleChoices)
        text += u" --column %1=%2"_s.arg(QLatin1StringView(name)).arg(format.columnIndex(role) + 1);
    for (const auto &[name, column] : format.additionalColumns.asKeyValueRange())
        text += u" --column %1=%2"_s.arg(name).arg(column + 1);
    return text;
}

QString describeRowError(ErrorKind reason)
{
    switch (reason) {
    case ErrorKind::InvalidValue: return u"invalid value"_s;
    case ErrorKind::InvalidTime: return u"invalid time"_s;
    case ErrorKind::InvalidText: return u"text too long"_s;
    case ErrorKind::NotFound: return u"deleted before the export"_s;
    default: return u"malformed row"_s;
    }
}

Result<ImportRequest> makeImportRequest(const Arguments &arguments)
{
    ImportRequest request;
    if (arguments.path != "-"_L1)
        request.path = arguments.path;
    else if (QFile input; input.open(stdin, QIODevice::ReadOnly))
        request.pastedText = input.readAll(); // Format detection reads the data more than once.
    else
        return Error{ErrorKind::InvalidArgument, u"Cannot read standard input."_s};
    request.format = arguments.csvFormat;
    request.format.category = arguments.tracker.value_or(QString());
    if (arguments.tracker && !request.format.column(ColumnRole::Category))
        request.format.column(ColumnRole::Category) = noColumn;
    request.skipDuplicates = !arguments.addDuplicates;
    request.writeEntries = !arguments.dryRun;
    return request;
}

/// Fails if the import failed or the CSV format could not be detected completely.
Result<void> checkImport(const ImportReport &report)
{
    if (report.error)
        return *report.error;
    if (!report.isCsv || report.format.isComplete())
        return {};
    QString detail = u"Cannot detect the value and time columns. Use --column value=N and --column time=N."_s;
    if (report.columns.isEmpty())
        detail = u"The file contains no rows."_s;
    else if (!report.ambiguousNumber.isEmpty())
        detail =
            u"The number '%1' is ambiguous. Use --decimal with point or comma."_s.arg(report.ambiguousNumber);
    else if (!report.ambiguousDate.isEmpty())
        detail = u"The date '%1' is ambiguous. Use --dates with day-first, month-first or year-first."_s.arg(
            report.ambiguousDate);
    return Error{ErrorKind::InvalidArgument, detail};
}

void printImportReport(Console &console, const ImportReport &report, bool isDryRun)
{
    QJsonArray invalidRows;
    for (const InvalidRow &row : report.invalidRows) {
        const QString reason = describeRowError(row.reason);
        invalidRows.append(QJsonObject{{u"line"_s, row.line}, {u"why"_s, reason}, {u"text"_s, row.text}});
        if (!console.isJson())
            console.printDiagnostic(u"line %1: %2: %3\n"_s.arg(row.line).arg(reason, row.text.simplified()));
    }
    const QString options = report.isCsv ? formatAsOptions(report.format) : QString();
    QString text = u"added: %1, changed: %2, duplicates: %3, invalid: %4\n"_s.arg(report.added)
                       .arg(report.changed)
                       .arg(report.duplicates)
                       .arg(report.invalid);
    if (report.restoredTrackers > 0)
        text += u"restored trackers: %1\n"_s.arg(report.restoredTrackers);
    if (report.isCsv)
        text += u"format: %1\n"_s.arg(options);
    if (isDryRun)
        text += u"This was a dry run. Nothing was imported.\n"_s;
    console.printResult({{u"added"_s, report.added},
                         {u"changed"_s, report.changed},
                         {u"trackers"_s, report.restoredTrackers},
                         {u"known"_s, report.duplicates},
                         {u"bad"_s, report.invalid},
                         {u"badRows"_s, invalidRows},
                         {u"rules"_s, options}},
                        text);
}

Result<ExportScope> makeExportScope(const CommandContext &context, AccountId account)
{
    EntryFilter filter = context.arguments.filter;
    TRY(checkDateRange(filter));
    const QStringList &names = context.arguments.exportedTrackers;
    if (names.size() > 1)
        return Error{ErrorKind::InvalidArgument,
                     u"Only a PDF file can have several --tracker options. Export one tracker at a time."_s};
    if (names.isEmpty() && filter == EntryFilter())
        return ExportScope();
    TRY_ASSIGN(const auto store, context.openStore(account));
    TRY_ASSIGN(const AccountSettings settings, store->settings());
    filter.dayStartHour = settings.dayStartHour;
    if (!names.isEmpty()) {
        TRY_ASSIGN(const TrackerList trackers, store->trackers());
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, names.first()));
        filter.category = tracker.key;
    }
    return ExportScope{filter, {.direction = Qt::AscendingOrder}};
}

} // namespace

Result<ExitCode> runImport(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, currentAccount(context.paths));
    TRY_ASSIGN(const ImportRequest request, makeImportRequest(context.arguments));
    const ImportReport report = importFile(
        context.paths, account.id, request, [&context](const ImportReport &partial, double fraction) {
            const bool hasRows = partial.importedCount() + partial.duplicates + partial.invalid > 0;
            context.console.showProgress(
                (hasRows ? u"Importing: %1%"_s : u"Reading: %1%"_s).arg(qRound(fraction * 100)));
            return true;
        });
    if (report.importedCount() > 0 && request.writeEntries)
        context.notifyDataChanged();
    const Result<void> result = checkImport(report);
    if (result || report.importedCount() > 0)
        printImportReport(context.console, report, context.arguments.dryRun);
    TRY(result);
    return report.invalid > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

Result<ExitCode> runExport(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    if (arguments.path.endsWith(".pdf"_L1, Qt::CaseInsensitive))
        return runPdfExport(context);
    if (arguments.paperSize || arguments.omitsNotes)
        return Error{ErrorKind::InvalidArgument,
                     u"The options --paper and --no-notes require a file name that ends in .pdf."_s};
    Console &console = context.console;
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    TRY_ASSIGN(const ExportScope scope, makeExportScope(context, account.id));
    const auto showProgress = [&console](qint64 count) {
        console.showProgress(u"Exporting: %1"_s.arg(formatEntryCount(count)));
        return true;
    };
    if (arguments.path == "-"_L1) {
        // A program that reads the output may write to the same terminal, so show no progress.
        TRY(streamEntries(context.paths, account.id, scope, console.isJson(),
                          [&console](const QByteArray &chunk) { console.writeData(chunk); }));
        return ExitCode::Success;
    }

    TRY_ASSIGN(const qint64 count, exportEntries(context.paths, account.id, scope, arguments.path,
                                                 ExistingFile::Fail, showProgress));
    QString text = u"Exported %1.\n"_s.arg(formatEntryCount(count));
    if (!account.isLocalOnly() && !account.signedIn && scope.isEverything())
        text += u"To discard the unsynced changes of %1, run: %2\n"_s.arg(
            toSingleLine(account.username),
            cliCommandLine(context.paths, u"sign-out --discard"_s, arguments.account));
    console.printResult({{u"exported"_s, count}}, text);
    return ExitCode::Success;
}

} // namespace daybook
