#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/export/exporter.h"
#include "models/import/importer.h"
#include "sync/internal/text.h"

#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// More rows of one reason are only counted, because a repeated import skips every row.
constexpr qsizetype maxPrintedSkippedRows = 10;
constexpr qint64 maxProfileBytes = 1024 * 1024;

struct ImportArguments
{
    ImportRequest request = {.path = {}, .writeEntries = true};
    bool undoes = false;
    QString profilePath;
    QString savedProfilePath;
};

/// Returns the option \p name as it is typed in a shell. A null \p value is omitted.
QString typedOption(const QString &name, QString value)
{
    static const QRegularExpression plain(uR"(\A\w[\w=.:/+-]*\z)"_s);
    if (value.isNull())
        return u"--"_s + name;
    const QChar joint = value.startsWith(u'-') ? u'=' : u' ';
    if (!value.contains(plain))
        value = u'\'' + value.replace(u'\'', "'\\''"_L1) + u'\'';
    return u"--"_s + name + joint + value;
}

/// Returns the `import` options that select the format and the roles in \p report.
QString formatAsOptions(const ImportReport &report)
{
    QStringList options;
    for (const auto &[name, value] : report.format.toOptions())
        options += typedOption(name, value);
    for (int table = 0; table < report.tables.size(); ++table) {
        const QList<ColumnRole> &roles = report.tables[table].roles;
        for (int column = 0; column < roles.size() && report.tables[table].isSelected; ++column)
            options +=
                u"--column %1=%2"_s.arg(columnRoleName(roles[column]), ColumnIndex{table, column}.toString());
    }
    return options.join(u' ');
}

QString describeReason(SkippedRow::Reason reason)
{
    using enum SkippedRow::Reason;
    switch (reason) {
    case InvalidValue: return u"invalid value"_s;
    case InvalidTime: return u"invalid time"_s;
    case AmbiguousTime: return u"this hour occurs twice; import a longer period or add the UTC offset"_s;
    case InvalidText: return u"text too long"_s;
    case Malformed: return u"malformed row"_s;
    case UnknownDirection: return u"unknown whether outgoing or incoming"_s;
    case BalanceMismatch: return u"contradicts the balance"_s;
    case ExportedDeletion: return u"deleted before the export"_s;
    case NotAnEntry: return u"not an entry"_s;
    case Summary: return u"total or balance"_s;
    case NoValues: return u"no values"_s;
    case FailedPayment: return u"failed, canceled or pending payment"_s;
    case Filtered: return u"excluded by the profile"_s;
    case Existing: return u"already exists"_s;
    case Deleted: return u"deleted after an earlier import"_s;
    }
    return {};
}

/// Lists the columns with their roles and an example.
QJsonArray describeColumns(const ImportReport &report, QString &text)
{
    QJsonArray columns;
    for (int i = 0; i < report.tables.size(); ++i) {
        const ImportTable &table = report.tables[i];
        if (report.tables.size() > 1) {
            text += toSingleLine(u"table %1 '%2', rows: %3"_s.arg(QString::number(i + 1), table.name,
                                                                  QString::number(table.rowCount)));
            if (!table.isSelected)
                text += u"; to import it, add --table %1"_s.arg(i + 1);
            text += u'\n';
        }
        for (int column = 0; column < table.header.size() && table.isSelected; ++column) {
            constexpr qsizetype maxExampleLength = 30;
            QString example;
            for (const auto &[line, cells] : table.sampleRows) {
                if (example.isEmpty())
                    example = cells.value(column).simplified().left(maxExampleLength);
            }
            const QString number = ColumnIndex{i, column}.toString();
            const QString role = columnRoleName(table.roles[column]);
            columns += QJsonObject{{u"column"_s, number},
                                   {u"name"_s, table.header[column]},
                                   {u"role"_s, role},
                                   {u"example"_s, example}};
            text += u"%1  %2  %3  %4"_s
                        .arg(number.rightJustified(5), role.leftJustified(11),
                             toSingleLine(table.header[column]).leftJustified(24), example)
                        .trimmed()
                        .prepend(u"  "_s) +
                    u'\n';
        }
    }
    return columns;
}

QJsonArray describeSeries(const ImportReport &report, QString &text)
{
    QJsonArray list;
    for (const ImportSeries &series : report.series) {
        QString tracker = u"tracker '%1'"_s.arg(series.tracker.title());
        if (series.isNewTracker)
            tracker.prepend("new "_L1);
        text += toSingleLine(u"series '%1': %2 from %3 to %4, %5"_s.arg(
                    series.name, formatEntryCount(series.entryCount), series.days.from.toString(Qt::ISODate),
                    series.days.to.toString(Qt::ISODate), tracker)) +
                u'\n';
        QJsonArray fields;
        for (const TrackerField &field : series.tracker.visibleFields())
            fields += QJsonObject{{u"name"_s, field.name}, {u"unit"_s, field.unit}};
        QJsonArray values;
        for (const ImportField &field : series.fields) {
            const QString kind = trackerKindName(field.kind);
            values += QJsonObject{{u"column"_s, field.column.toString()},
                                  {u"field"_s, field.name},
                                  {u"unit"_s, field.unit},
                                  {u"kind"_s, kind},
                                  {u"effect"_s, field.effect}};
            const bool addsField = field.isNew && !series.isNewTracker;
            const QString fieldText = addsField ? "new field "_L1 + field.name : field.name;
            const QString unit = field.unit.isEmpty() ? u"no unit"_s : field.unit;
            text += toSingleLine(u"  column %1 '%2': %3 (%4, %5): %6"_s.arg(
                        field.column.toString(), field.header, fieldText, kind, unit, field.effect)) +
                    u'\n';
        }
        list += QJsonObject{{u"name"_s, series.name},
                            {u"tracker"_s, series.tracker.name},
                            {u"new"_s, series.isNewTracker},
                            {u"kind"_s, trackerKindName(series.tracker.kind)},
                            {u"fields"_s, fields},
                            {u"entries"_s, series.entryCount},
                            {u"values"_s, values}};
    }
    return list;
}

QJsonArray describePairs(const QList<ImportPair> &pairs, QString &text)
{
    QJsonArray list;
    for (const ImportPair &pair : pairs) {
        list += QJsonObject{{u"number"_s, pair.number}, {u"line"_s, pair.line},
                            {u"row"_s, pair.rowText},   {u"entry"_s, pair.entryText},
                            {u"due"_s, pair.isDueItem}, {u"rejected"_s, pair.isRejected}};
        const QString partner = pair.isDueItem ? u"due item"_s : u"entry"_s;
        text += toSingleLine(u"pair %1: row '%2' and %3 '%4'"_s.arg(QString::number(pair.number),
                                                                    pair.rowText, partner, pair.entryText));
        if (pair.isRejected)
            text += "; both are kept"_L1;
        text += u'\n';
    }
    return list;
}

/// Describes \p rows. \p text receives up to \p limit rows of each reason.
QJsonArray describeRows(const QList<SkippedRow> &rows, qsizetype limit, QString &text)
{
    QJsonArray list;
    QMap<SkippedRow::Reason, qsizetype> counts;
    for (const SkippedRow &row : rows) {
        const QString reason = describeReason(row.reason);
        list += QJsonObject{{u"line"_s, row.line},
                            {u"why"_s, reason},
                            {u"text"_s, row.text},
                            {u"column"_s, row.column},
                            {u"table"_s, row.table}};
        if (const qsizetype count = ++counts[row.reason]; count <= limit) {
            if (!row.table.isEmpty())
                text += toSingleLine(row.table) + ", "_L1;
            const QString cell = row.text.isEmpty() ? u"empty"_s : row.text.simplified();
            text += u"line %1: %2: %3"_s.arg(QString::number(row.line), reason, cell);
            if (!row.column.isEmpty())
                text += u" (column '%1')"_s.arg(toSingleLine(row.column));
            text += u'\n';
        } else if (count == limit + 1) {
            text += u"further lines: %1\n"_s.arg(reason);
        }
    }
    return list;
}

void printImportReport(Console &console, const ImportRequest &request, const ImportReport &report)
{
    QString invalidText;
    const QJsonArray invalidRows = describeRows(report.invalidRows, ImportReport::maxListedRows, invalidText);
    if (!console.isJson())
        console.printDiagnostic(invalidText);
    QStringList notices = report.notices;
    if (report.usedSavedProfile)
        notices += u"The profile of an earlier import with this header applies. Add --detect to ignore it."_s;
    else if (!report.profileName.isEmpty())
        notices += u"The profile for %1 applies."_s.arg(report.profileName);
    if (report.duplicates > 0 && !report.isExport)
        notices += u"To import the existing entries as new entries, add --add-known."_s;
    if (report.deleted > 0)
        notices +=
            u"Skipped %1 that you have deleted. To import deleted entries again, add --restore-deleted."_s
                .arg(formatEntryCount(report.deleted));

    const bool isSuggestion = request.writeEntries && report.needsConfirmation;
    QString text = isSuggestion ? u"to add: %1, to change: %2"_s : u"added: %1, changed: %2"_s;
    text = text.arg(report.added).arg(report.changed);
    text += u", duplicates: %1, invalid: %2\n"_s.arg(report.duplicates).arg(report.invalid);
    if (report.restoredTrackers > 0)
        text += u"restored trackers: %1\n"_s.arg(report.restoredTrackers);
    const QJsonArray series = describeSeries(report, text);
    const QJsonArray pairs = describePairs(report.pairs, text);
    const QJsonArray skippedRows = describeRows(report.skippedRows, maxPrintedSkippedRows, text);
    for (const QString &notice : std::as_const(notices))
        text += u"notice: %1\n"_s.arg(toSingleLine(notice));
    QString columnText;
    const QJsonArray columns = describeColumns(report, columnText);
    const QString options = formatAsOptions(report);
    if (!request.writeEntries || isSuggestion) {
        text += columnText;
        if (!options.isEmpty())
            text += u"format: %1\n"_s.arg(options);
    }
    if (!request.writeEntries)
        text += u"This was a dry run. Nothing was imported.\n"_s;
    console.printResult({{u"added"_s, isSuggestion ? 0 : report.added},
                         {u"changed"_s, isSuggestion ? 0 : report.changed},
                         {u"trackers"_s, report.restoredTrackers},
                         {u"known"_s, report.duplicates},
                         {u"deleted"_s, report.deleted},
                         {u"bad"_s, report.invalid},
                         {u"badRows"_s, invalidRows},
                         {u"skippedRows"_s, skippedRows},
                         {u"series"_s, series},
                         {u"pairs"_s, pairs},
                         {u"columns"_s, columns},
                         {u"notices"_s, QJsonArray::fromStringList(notices)},
                         {u"rules"_s, options}},
                        text);
}

/// Lists the columns and returns the error that names the options to add.
Error askQuestion(Console &console, const ImportReport &report)
{
    const ImportQuestion &question = *report.question;
    QJsonArray answers;
    QStringList options;
    for (const ImportAnswer &answer : question.answers) {
        answers += QJsonObject{{u"text"_s, answer.text},
                               {u"option"_s, u"--"_s + answer.option},
                               {u"value"_s, answer.value.isNull() ? QJsonValue() : answer.value}};
        options += u"%1 (%2)"_s.arg(typedOption(answer.option, answer.value), answer.text);
    }
    const QString column = ColumnIndex{question.table, 0}.toString().chopped(1) + u'N';
    if (question.topic == ImportQuestion::Topic::TimeColumn)
        options.prepend(u"--role %1=time for a column of dates such as 2026-02-14"_s.arg(column));
    else if (question.topic == ImportQuestion::Topic::ValueColumn)
        options.prepend(u"--role %1=value or --role %1=ignore"_s.arg(column));
    else if (question.topic == ImportQuestion::Topic::Encoding)
        options += u"name another encoding"_s;
    else if (question.topic == ImportQuestion::Topic::Pairs)
        options += u"--pairs confirm with --unpair N for each wrong pair"_s;
    QString text = u"Columns:\n"_s;
    const QJsonArray columns = describeColumns(report, text);
    const QJsonArray pairs = describePairs(report.pairs, text);
    if (console.isJson())
        console.printResult(
            {{u"added"_s, 0}, {u"columns"_s, columns}, {u"pairs"_s, pairs}, {u"answers"_s, answers}}, {});
    else if (!columns.isEmpty())
        console.printDiagnostic(text);
    return {ErrorKind::InvalidArgument,
            toSingleLine(u"%1 Nothing was imported. Add %2."_s.arg(question.text, options.join(", or "_L1))),
            u"IMPORT_QUESTION"_s};
}

Result<QByteArray> readProfileFile(const QString &path)
{
    QFile file(path);
    const QByteArray json = file.open(QIODevice::ReadOnly) ? file.read(maxProfileBytes) : QByteArray();
    if (json.isEmpty()) {
        const QString reason =
            file.error() == QFileDevice::NoError ? u"the file is empty"_s : file.errorString();
        return importFileError(u"Cannot read the profile %1 (%2). Check the path."_s.arg(path, reason));
    }
    return json;
}

/// Replaces the path "-" in \p request with the contents of standard input.
Result<ImportRequest> withStandardInput(ImportRequest request)
{
    if (request.path != "-"_L1)
        return request;
    QFile input;
    if (!input.open(stdin, QIODevice::ReadOnly))
        return Error{ErrorKind::InvalidArgument, u"Cannot read standard input."_s};
    request.path.clear();
    request.pastedText = input.readAll();
    return request;
}

/// Fails if \p options have an ambiguous tracker name.
Result<void> checkTrackerNames(const CommandContext &context, const ImportOptions &options)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY(resolveTracker(trackers, options.tracker.trimmed()));
    for (const QString &name : options.trackers)
        TRY(resolveTracker(trackers, name.trimmed()));
    return {};
}

Result<ExitCode> runUndo(const CommandContext &context, const DatabaseHandle &database,
                         const ImportRequest &request)
{
    const auto undone =
        undoImport(database, request, context.console.percentProgress(u"Undoing the import"_s));
    if (request.writeEntries)
        context.notifyDataChanged();
    TRY(undone);
    const bool isDryRun = !request.writeEntries;
    const QString deletion = isDryRun ? u"This was a dry run. %1 would be deleted.\n"_s : u"Deleted %1.\n"_s;
    const QString unpairing = isDryRun ? u"%1 would be unpaired.\n"_s : u"Unpaired %1.\n"_s;
    QString text = deletion.arg(formatEntryCount(undone->removed));
    if (undone->unpaired > 0)
        text += unpairing.arg(formatEntryCount(undone->unpaired));
    context.console.printResult({{u"removed"_s, undone->removed}, {u"unpaired"_s, undone->unpaired}}, text);
    return ExitCode::Success;
}

Result<ExitCode> runImport(const CommandContext &context, const ImportArguments &arguments)
{
    Console &console = context.console;
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(ImportRequest request, withStandardInput(arguments.request));
    TRY(checkTrackerNames(context, request.options));
    const DatabaseHandle database = context.paths.database(account.id);
    if (arguments.undoes)
        return runUndo(context, database, request);
    if (!arguments.profilePath.isEmpty()) {
        TRY_ASSIGN(request.profileJson, readProfileFile(arguments.profilePath));
    }
    const Progress showProgress{[&console](const Progress::Value &value) {
        const QString activity = value.count > 0 ? u"Importing"_s : u"Reading"_s;
        console.showProgress(u"%1: %2%"_s.arg(activity).arg(qRound(value.fraction * 100)));
    }};
    const ImportReport report = importFile(database, request, showProgress);
    if (report.isWritten)
        context.notifyDataChanged();
    if (report.question && !report.error)
        return askQuestion(console, report);
    if (!report.error || report.importedCount() > 0)
        printImportReport(console, request, report);
    if (report.error)
        return *report.error;
    if (!arguments.savedProfilePath.isEmpty())
        TRY(writeExportFile(arguments.savedProfilePath, report.profileJson, ExistingFile::Fail));
    if (request.writeEntries && report.needsConfirmation)
        return Error{
            ErrorKind::InvalidArgument,
            u"This is a suggestion, and nothing was imported. If the tracker, the units and the results are "
            u"correct, add --accept. Otherwise, correct them with --tracker, --name, --unit, --kind, --role or --invert."_s,
            u"IMPORT_UNCONFIRMED"_s};
    return report.invalid > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

} // namespace

void addImportCommand(Command parent)
{
    const Command command =
        parent.addCommand("import", "Import entries from a file",
                          {"scale.csv --tracker Weight", "scale.csv --tracker Weight --unit 2=lb --accept",
                           "export.zip --table HeartRate --dry-run"},
                          "Reads CSV, XLSX, ODS, JSON, OFX, CAMT.053, Apple Health and ZIP. For a new\n"
                          "layout, prints a suggestion, which the options correct and --accept confirms.\n"
                          "N is a column or TABLE.COLUMN. ROLE is time, time-of-day, year, month, day,\n"
                          "minute, am-pm, zone, value, debit, credit, direction, balance, unit, tracker,\n"
                          "id, account, label, note or ignore. CHECK is mismatches, far-values, copies,\n"
                          "off-scale or no-unit.");
    ImportArguments &arguments = command.setHandler(runImport, CommandKind::ChangesEntries);
    ImportRequest &request = arguments.request;
    ImportOptions &options = request.options;
    command.addOption("FILE", "", "The file, or - for standard input", request.path, parseNonEmpty)
        .required();
    addTrackerOption(command, "Assign all entries to this tracker", options.tracker);
    command.addFlag("--accept", "Confirm the suggestion for later files too", request.isAccepted);
    command.addFlag("--dry-run", "Report the result without importing", request.writeEntries, false);
    command.addFlag("--add-known", "Also add existing and deleted entries", request.skipDuplicates, false);
    command.addFlag("--restore-deleted", "Also add entries that you have deleted", request.restoresDeleted);
    command.addFlag("--undo", "Delete the file's entries, unless edited", arguments.undoes);
    command.addFlag("--detect", "Ignore the confirmed profiles", request.usesSavedProfiles, false);
    command.addOption("--profile", "FILE", "Use the profile in this JSON file", arguments.profilePath,
                      parseNonEmpty);
    command.addOption("--save-profile", "FILE", "Write the profile to a new file", arguments.savedProfilePath,
                      parseNonEmpty);
    command.addFlag("--invert", "Reverse the sign of all values", options.invertsSigns);
    command.addFlag("--keep-signs", "Keep the sign of all values", options.invertsSigns, false);
    static constexpr std::array<const char *, 3> sharedOptions[] = {
        {"map", "SERIES=NAME", "Assign a series or column N to a tracker"},
        {"name", "N=NAME", "The field that receives column N"},
        {"unit", "N=UNIT", "The unit of the numbers in column N"},
        {"kind", "SERIES=KIND", "The kind of a new tracker or of column N"},
        {"scale", "N=FACTOR", "Multiply the numbers in column N"},
        {"word", "N:TEXT=NUMBER", "The number for a text, or none"},
        {"role", "N=ROLE", "Change the role of column N"},
        {"column", "ROLE=N", "Give only the named columns this role"},
        {"table", "NAME", "Import only the named tables"},
        {"skip-table", "NAME", "Do not import this table"},
        {"outgoing", "TEXT", "A direction that means outgoing money"},
        {"incoming", "TEXT", "A direction that means incoming money"},
        {"neutral", "TEXT", "A direction whose rows are skipped"},
        {"income", "WORDS", "Money received with these words is income"},
        {"refund", "WORDS", "Money received with these words is a refund"},
        {"received", "KIND", "Other money received: income or refund"},
        {"similar", "ACTION", "For changed rows: update, keep-both or skip"},
        {"pairs", "ACTION", "For known payments: confirm or keep-both"},
        {"unpair", "N", "Keep both payments of the listed pair N"},
        {"currency", "CODE", "The currency that a symbol such as $ means"},
        {"allow", "CHECK", "Overrule a check"},
        {"dates", "ORDER", "day-first, month-first or year-first"},
        {"year", "YEAR", "The year of the first row, if dates have none"},
        {"decimal", "NAME", "Decimal separator: point or comma"},
        {"zone", "ZONE", "Time zone of times without an offset"},
        {"encoding", "NAME", "Encoding, such as utf-8 or windows-1250"},
        {"separator", "NAME", "comma, semicolon, tab or bar"}};
    for (const auto &[name, valueName, help] : sharedOptions)
        command.addHandledOption("--" + std::string(name), valueName, help,
                                 [&options, name = QString::fromLatin1(name)](const QString &text) {
                                     return options.set(name, text);
                                 });
}

} // namespace daybook
