#include "app/cli/commands.h"
#include "app/cli/csvoptions.h"
#include "app/cli/formatting.h"
#include "app/io/importer.h"
#include "app/profile/accountregistry.h"
#include "sync/core/text.h"

#include <QFile>
#include <QJsonArray>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// More rows of one reason are only counted, because a repeated import skips every row.
constexpr qsizetype maxPrintedSkippedRows = 10;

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

/// Returns the sentence that tells the user which option answers \p question.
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

Result<ImportRequest> makeImportRequest(const Arguments &arguments)
{
    ImportRequest request = arguments.importRequest;
    if (arguments.path != "-"_L1)
        request.path = arguments.path;
    else if (QFile input; input.open(stdin, QIODevice::ReadOnly))
        request.pastedText = input.readAll();
    else
        return Error{ErrorKind::InvalidArgument, u"Cannot read standard input."_s};
    request.options.tracker = arguments.tracker.value_or(QString());
    request.skipDuplicates = !arguments.addDuplicates;
    request.writeEntries = !arguments.dryRun;
    return request;
}

} // namespace

Result<ExitCode> runImport(const CommandContext &context)
{
    Console &console = context.console;
    TRY_ASSIGN(const Account account, currentAccount(context.paths));
    TRY_ASSIGN(const ImportRequest request, makeImportRequest(context.arguments));
    const ImportReport report =
        importFile(context.paths, account.id, request, {[&console](const Progress::Value &value) {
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

} // namespace daybook
