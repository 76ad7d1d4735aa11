#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/exchange/importer.h"
#include "models/io/textencoding.h"
#include "models/io/timeresolver.h"
#include "sync/core/text.h"

#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// More rows of one reason are only counted, because a repeated import skips every row.
constexpr qsizetype maxPrintedSkippedRows = 10;

// The names of the CSV format settings. The command both accepts and prints them.
const Choices<QChar> separatorChoices = {{"comma", u','}, {"semicolon", u';'}, {"tab", u'\t'}, {"bar", u'|'}};
const Choices<QChar> decimalPointChoices = {{"point", u'.'}, {"comma", u','}};
const Choices<DateOrder> dateOrderChoices = {{"day-first", DateOrder::DayFirst},
                                             {"month-first", DateOrder::MonthFirst},
                                             {"year-first", DateOrder::YearFirst}};

template<typename T>
QLatin1StringView choiceName(const Choices<T> &choices, const std::optional<T> &selected)
{
    for (const auto &[name, value] : choices) {
        if (selected == value)
            return QLatin1StringView(name);
    }
    return "?"_L1;
}

/// Returns the number that `--column` takes for \p index.
QString columnNumber(const ColumnIndex &index)
{
    return (index.table > 0 ? u"%1."_s.arg(index.table + 1) : QString()) + QString::number(index.column + 1);
}

QString quotedArgument(QString text) { return u'\'' + text.replace(u'\'', "'\\''"_L1) + u'\''; }

/// Returns the `import` options that select the format and the roles in \p report.
QString formatAsOptions(const ImportReport &report)
{
    const CsvFormat &format = report.format;
    QString text = u"--encoding %1 --separator %2 --decimal %3 --dates %4"_s.arg(
        QLatin1StringView(format.encoding), choiceName(separatorChoices, format.separator),
        choiceName(decimalPointChoices, format.decimalPoint), choiceName(dateOrderChoices, format.dateOrder));
    if (!format.timeZone.isEmpty())
        text += u" --zone "_s + format.timeZone;
    for (int table = 0; table < report.tables.size(); ++table) {
        const QList<ColumnRole> &roles = report.tables[table].roles;
        for (int column = 0; column < roles.size(); ++column)
            text += u" --column %1=%2"_s.arg(columnRoleName(roles[column]), columnNumber({table, column}));
    }
    return text;
}

QString describeReason(SkippedRow::Reason reason)
{
    using enum SkippedRow::Reason;
    switch (reason) {
    case InvalidValue: return u"invalid value"_s;
    case InvalidTime: return u"invalid time"_s;
    case InvalidText: return u"text too long"_s;
    case Malformed: return u"malformed row"_s;
    case UnknownDirection: return u"unknown whether outgoing or incoming"_s;
    case ExportedDeletion: return u"deleted before the export"_s;
    case NotAnEntry: return u"not an entry"_s;
    case Summary: return u"total or balance"_s;
    case NoValues: return u"no values"_s;
    case FailedPayment: return u"failed or canceled payment"_s;
    case Existing: return u"already exists"_s;
    case Deleted: return u"deleted after an earlier import"_s;
    }
    return {};
}

/// Returns the sentence that names the option for \p question.
QString describeAnswer(const ImportQuestion &question, const CsvFormat &format)
{
    const QString table = question.column.table > 0 ? u"%1."_s.arg(question.column.table + 1) : QString();
    QStringList options;
    using enum ImportQuestion::Topic;
    switch (question.topic) {
    case Encoding:
        return u"Add --encoding %1 if this is correct, or name another encoding."_s.arg(
            QLatin1StringView(format.encoding));
    case DecimalPoint: return u"Add --decimal point or --decimal comma."_s;
    case DateOrder: return u"Add --dates day-first, --dates month-first or --dates year-first."_s;
    case TimeColumn:
        return u"Save the dates in one column in a form such as 2026-02-14, or add --column time=%1N."_s.arg(
            table);
    case ValueColumn: return u"Add --column value=%1N."_s.arg(table);
    case Role:
        for (const QString &role : question.choices)
            options += u"--column %1=%2"_s.arg(role, columnNumber(question.column));
        return u"Add %1."_s.arg(options.join(" or "_L1));
    case Direction:
        return u"Add --outgoing %1 or --incoming %1, or add --column note=%2 if the column has another meaning."_s
            .arg(quotedArgument(question.choices.first()), columnNumber(question.column));
    case Sign: return u"Add --invert to import payments as positive amounts, or add --keep-signs."_s;
    case Tracker: break;
    }
    return u"Add --map %1 for each series, or select one with --column value=N."_s.arg(
        quotedArgument(question.choices.first() + u"=TRACKER"_s));
}

/// Lists the columns with their roles and an example.
QJsonArray describeColumns(const ImportReport &report, QString &text)
{
    QJsonArray columns;
    for (int i = 0; i < report.tables.size(); ++i) {
        const ImportTable &table = report.tables[i];
        for (int column = 0; column < table.header.size(); ++column) {
            QString example;
            for (const auto &[line, cells] : table.sampleRows)
                example = example.isEmpty() ? cells.value(column).simplified().left(30) : example;
            const QString number = columnNumber({i, column});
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
        QJsonArray fields;
        QStringList titles;
        for (const TrackerField &field : series.tracker.visibleFields()) {
            fields += QJsonObject{{u"name"_s, field.name}, {u"unit"_s, field.unit}};
            titles += field.unit.isEmpty() || field.unit == field.name
                          ? field.name
                          : u"%1 in %2"_s.arg(field.name, field.unit);
        }
        const QString kind = trackerKindName(series.tracker.kind);
        list += QJsonObject{{u"name"_s, series.name},        {u"tracker"_s, series.tracker.name},
                            {u"new"_s, series.isNewTracker}, {u"kind"_s, kind},
                            {u"fields"_s, fields},           {u"entries"_s, series.entryCount}};
        const QString tracker =
            series.tracker.name.isEmpty()
                ? u"no tracker"_s
                : u"%1tracker '%2' (%3: %4)"_s.arg(series.isNewTracker ? u"new "_s : QString(),
                                                   series.tracker.name, kind, titles.join(", "_L1));
        text += toSingleLine(
                    u"series '%1': %2, %3"_s.arg(series.name, formatEntryCount(series.entryCount), tracker)) +
                u'\n';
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
        list += QJsonObject{
            {u"line"_s, row.line}, {u"why"_s, reason}, {u"text"_s, row.text}, {u"column"_s, row.column}};
        const QString column =
            row.column.isEmpty() ? QString() : u" (column '%1')"_s.arg(toSingleLine(row.column));
        if (const qsizetype count = ++counts[row.reason]; count <= limit)
            text +=
                u"line %1: %2: %3%4\n"_s.arg(QString::number(row.line), reason,
                                             row.text.isEmpty() ? u"empty"_s : row.text.simplified(), column);
        else if (count == limit + 1)
            text += u"further lines: %1\n"_s.arg(reason);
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
    if (report.usedSavedOptions)
        notices += u"The options of an earlier import with this header apply. Add --detect to ignore them."_s;
    if (report.duplicates > 0 && report.isCsv)
        notices += u"To import the existing entries as new entries, add --add-known."_s;
    if (report.deleted > 0)
        notices +=
            u"Skipped %1 that you have deleted. To import deleted entries again, add --restore-deleted."_s
                .arg(formatEntryCount(report.deleted));

    QString text = u"added: %1, changed: %2, duplicates: %3, invalid: %4\n"_s.arg(report.added)
                       .arg(report.changed)
                       .arg(report.duplicates)
                       .arg(report.invalid);
    if (report.restoredTrackers > 0)
        text += u"restored trackers: %1\n"_s.arg(report.restoredTrackers);
    QString seriesText;
    const QJsonArray series = describeSeries(report, seriesText);
    if (report.importedCount() > 0)
        text += seriesText;
    const QJsonArray skippedRows = describeRows(report.skippedRows, maxPrintedSkippedRows, text);
    for (const QString &notice : std::as_const(notices))
        text += u"notice: %1\n"_s.arg(toSingleLine(notice));
    QString columnText;
    const QJsonArray columns = describeColumns(report, columnText);
    const QString options = report.isCsv ? formatAsOptions(report) : QString();
    if (report.isCsv)
        text += u"format: %1\n"_s.arg(options);
    if (!request.writeEntries)
        text += columnText + u"This was a dry run. Nothing was imported.\n"_s;
    console.printResult({{u"added"_s, report.added},
                         {u"changed"_s, report.changed},
                         {u"trackers"_s, report.restoredTrackers},
                         {u"known"_s, report.duplicates},
                         {u"deleted"_s, report.deleted},
                         {u"bad"_s, report.invalid},
                         {u"badRows"_s, invalidRows},
                         {u"skippedRows"_s, skippedRows},
                         {u"series"_s, series},
                         {u"columns"_s, columns},
                         {u"notices"_s, QJsonArray::fromStringList(notices)},
                         {u"rules"_s, options}},
                        text);
}

/// Lists the columns and returns the error that names the option to add.
Error askQuestion(Console &console, const ImportReport &report)
{
    QString text = u"Columns:\n"_s;
    const QJsonArray columns = describeColumns(report, text);
    if (console.isJson())
        console.printResult({{u"added"_s, 0}, {u"columns"_s, columns}}, {});
    else
        console.printDiagnostic(text);
    return {ErrorKind::InvalidArgument,
            u"%1 Nothing was imported. %2"_s.arg(report.question->text,
                                                 describeAnswer(*report.question, report.format)),
            u"IMPORT_QUESTION"_s};
}

QString columnRoleNames()
{
    QStringList names;
    for (const ColumnRole role : allColumnRoles())
        names += columnRoleName(role);
    return names.join(", "_L1);
}

/// Applies an assignment such as `value=2` to \p options. `value=3.2` is column 2 of table 3, and 0 means no
/// column.
Result<void> assignColumn(const QString &text, ImportOptions &options)
{
    static const QRegularExpression pattern(uR"(^([^=]*)=(?:([1-9]\d{0,3})\.)?(\d{1,4})$)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return expectedError(u"a role and a column number, such as value=2"_s, text);
    const auto role = columnRoleFromName(match.captured(1));
    if (!role)
        return expectedError(u"one of "_s + columnRoleNames(), match.captured(1));
    const ColumnIndex index{std::max(match.captured(2).toInt(), 1) - 1, match.captured(3).toInt() - 1};
    if (!isRepeatableRole(*role))
        options.roles.removeIf(
            [&](const auto &other) { return other.key().table == index.table && *other == *role; });
    if (index.column >= 0)
        options.roles[index] = *role;
    options.undetectedRoles += *role;
    return {};
}

/// Splits \p text of the form `SERIES=VALUE`.
Result<std::pair<QString, QString>> parseSeriesChoice(const QString &text)
{
    const qsizetype equals = text.lastIndexOf(u'=');
    if (equals < 1 || equals + 1 == text.size())
        return expectedError(u"the name of a series, '=' and a value"_s, text);
    return std::pair(text.first(equals), text.sliced(equals + 1));
}

Result<QByteArray> parseEncoding(const QString &text)
{
    if (isSupportedEncoding(text.toLatin1()))
        return text.toLatin1().toLower();
    return expectedError(u"an encoding such as utf-8, windows-1250 or shift_jis"_s, text);
}

Result<QString> parseImportZone(const QString &text)
{
    if (parseTimeZoneName(text).isValid())
        return text;
    return expectedError(u"a time zone such as UTC, +09:00 or Europe/Berlin"_s, text);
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

Result<ExitCode> runImport(const CommandContext &context, const ImportRequest &arguments)
{
    Console &console = context.console;
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(const ImportRequest request, withStandardInput(arguments));
    TRY(checkTrackerNames(context, request.options));
    const ImportReport report =
        importFile(context.paths.database(account.id), request, {[&console](const Progress::Value &value) {
                       console.showProgress((value.count > 0 ? u"Importing: %1%"_s : u"Reading: %1%"_s)
                                                .arg(qRound(value.fraction * 100)));
                   }});
    if (report.importedCount() + report.removed > 0 && request.writeEntries)
        context.notifyDataChanged();
    if (report.question && !report.error)
        return askQuestion(console, report);
    if (request.undoesImport && !report.error) {
        console.printResult(
            {{u"removed"_s, report.removed}},
            (request.writeEntries ? u"Deleted %1.\n"_s : u"This was a dry run. %1 would be deleted.\n"_s)
                .arg(formatEntryCount(report.removed)));
        return ExitCode::Success;
    }
    if (!report.error || report.importedCount() > 0)
        printImportReport(console, request, report);
    if (report.error)
        return *report.error;
    return report.invalid > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

} // namespace

void addImportCommand(Command parent)
{
    const Command command =
        parent.addCommand("import", "Import entries from a CSV or JSON file",
                          {"scale.csv --dry-run", "bank.csv --dates day-first --column value=4",
                           "scale.csv --map Weight=Scale"},
                          "The format of a CSV file is detected, and the options override it. They are\n"
                          "saved for the next file with the same header.\n"
                          "ROLE is time, time-of-day, zone, value, debit, credit, direction, balance, unit,\n"
                          "tracker, label, note or ignore. N is a column, TABLE.COLUMN, or 0 for none.");
    ImportRequest &request = command.setHandler(runImport, CommandKind::ChangesEntries);
    request.writeEntries = true;
    ImportOptions &options = request.options;
    command.addOption("FILE", "", "The file, or - for standard input", request.path, parseNonEmpty)
        .required();
    command.addFlag("--dry-run", "Report the result without importing", request.writeEntries, false);
    command.addFlag("--add-known", "Also add existing and deleted entries", request.skipDuplicates, false);
    command.addFlag("--restore-deleted", "Also add entries that you have deleted", request.restoresDeleted);
    command.addFlag("--undo", "Delete the file's entries, unless edited", request.undoesImport);
    command.addFlag("--detect", "Ignore and replace the saved options", request.usesSavedOptions, false);
    addTrackerOption(command, "Assign all entries to this tracker", options.tracker);
    command.addHandledOption("--map", "SERIES=NAME", "Assign one series to a tracker",
                             [&options](const QString &text) -> Result<void> {
                                 TRY_ASSIGN(const auto choice, parseSeriesChoice(text));
                                 options.trackers[choice.first] = choice.second;
                                 return {};
                             });
    command.addHandledOption("--kind", "SERIES=KIND", "Set the kind of a new tracker",
                             [&options](const QString &text) -> Result<void> {
                                 TRY_ASSIGN(const auto choice, parseSeriesChoice(text));
                                 const auto kind = trackerKindFromName(choice.second);
                                 if (!kind)
                                     return expectedError(u"measurement, amount or meter"_s, choice.second);
                                 options.kinds[choice.first] = *kind;
                                 return {};
                             });
    command.addFlag("--invert", "Reverse the sign of all values", options.invertsSigns);
    command.addFlag("--keep-signs", "Keep the sign of all values", options.invertsSigns, false);
    CsvFormat &format = options.format;
    command.addOption("--encoding", "NAME", "Encoding, such as utf-8 or windows-1250", format.encoding,
                      parseEncoding);
    command.addChoiceOption("--separator", "NAME", "Field separator", format.separator, separatorChoices);
    command.addChoiceOption("--decimal", "NAME", "Decimal separator", format.decimalPoint,
                            decimalPointChoices);
    command.addChoiceOption("--dates", "ORDER", "Order", format.dateOrder, dateOrderChoices);
    command.addOption("--zone", "ZONE", "Time zone of times without an offset", format.timeZone,
                      parseImportZone);
    command.addHandledOption("--column", "ROLE=N", "Give column N a role; can be repeated",
                             [&options](const QString &text) { return assignColumn(text, options); });
    for (const auto &[name, sign] : {std::pair("outgoing", -1), {"incoming", 1}})
        command.addHandledOption("--" + std::string(name), "TEXT",
                                 "A direction that means " + std::string(name) + " money",
                                 [&options, sign = sign](const QString &text) -> Result<void> {
                                     options.directions[text] = sign;
                                     return {};
                                 });
}

} // namespace daybook
