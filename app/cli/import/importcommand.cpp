#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/import/importsettings.h"
#include "app/cli/sharedoptions.h"
#include "models/export/exporter.h"
#include "models/import/importer.h"
#include "sync/internal/text.h"

#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>

#include <cstdio>

#include "models/import/read/importlimits.h"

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
    bool skipsSync = false;
    QString profilePath;
    QString savedProfilePath;
};

/// The name, the placeholder and the help of the settings that have an option of their own.
constexpr std::array<const char *, 3> settingOptions[] = {
    {"template", "ID", "Create the tracker from this template"},
    {"field", "NAME=N", "Fill this field from column N, or from none"},
    {"role", "N=ROLE", "Change the role of column N"},
    {"unit", "N=UNIT", "The unit or the currency of column N"},
    {"map", "SERIES=NAME", "Assign a series or column N to a tracker"},
    {"table", "NAME", "Import only the named tables"},
    {"dates", "ORDER", "day-first, month-first or year-first"},
    {"similar", "ACTION", "For changed rows: update, keep-both or skip"},
    {"pairs", "ACTION", "For known payments: confirm or keep-both"},
    {"transfers", "ACTION", "For both sides: confirm or keep-payments"},
    {"row", "ROW=ACTION", "transfer, payment, skip or keep; see --dry-run"},
    {"label", "ROW=TEXT", "Label a row and the others of its payee"}};

/// Returns the option and its value for \p setting.
std::pair<QString, QString> optionFor(const ImportSetting &setting)
{
    const QString &name = setting.name;
    const QString &value = setting.value;
    const auto isNamed = [&name](const auto &option) { return name == QLatin1StringView(option[0]); };
    if (name == u"tracker" || std::ranges::any_of(settingOptions, isNamed))
        return {u"--"_s + name, value};
    return {u"--set"_s, name + u'=' + value};
}

/// Returns the option for \p setting as it is typed in a shell.
QString typedOption(const ImportSetting &setting)
{
    static const QRegularExpression plain(uR"(\A\w[\w=.,:/+-]*\z)"_s);
    auto [option, value] = optionFor(setting);
    const QChar joint = value.startsWith(u'-') ? u'=' : u' ';
    if (!value.contains(plain))
        value = u'\'' + value.replace(u'\'', "'\\''"_L1) + u'\'';
    return option + joint + value;
}

/// Applies a text such as `zone=UTC`.
Result<void> applySetting(ImportRequest &request, const QString &text)
{
    const QString name = text.section(u'=', 0, 0);
    const QString value = text.section(u'=', 1);
    if (name != u"again")
        return applyImportSetting(request.options, {name, value});
    if (value != u"deleted" && value != u"all")
        return expectedError(u"again=deleted or again=all"_s, text);
    request.restoresDeleted = true;
    request.skipDuplicates = value == u"deleted";
    return {};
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
    case LeftOut: return u"left out"_s;
    case Existing: return u"already exists"_s;
    case Different: return u"differs from the stored entry, not applied"_s;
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
            QStringList numbers;
            QStringList sources;
            for (const ColumnIndex &column : field.columns) {
                numbers += column.toString();
                sources += u"column %1 '%2'"_s.arg(numbers.last(),
                                                   report.tables[column.table].header[column.column]);
            }
            if (field.effect.isEmpty()) {
                text += toSingleLine(u"  %1: no values"_s.arg(field.name)) + u'\n';
                continue;
            }
            const QString kind = trackerKindName(field.kind);
            values += QJsonObject{{u"column"_s, numbers.join(u',')},
                                  {u"field"_s, field.name},
                                  {u"unit"_s, field.unit},
                                  {u"kind"_s, kind},
                                  {u"effect"_s, field.effect}};
            const bool addsField = field.isNew && !series.isNewTracker;
            const QString fieldText = addsField ? "new field "_L1 + field.name : field.name;
            const QString unit = field.unit.isEmpty() ? u"no unit"_s : field.unit;
            text += toSingleLine(u"  %1 (%2, %3) comes from %4: %5"_s.arg(
                        fieldText, kind, unit, sources.join(" and "_L1), field.effect)) +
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

QJsonArray describeTransfers(const QList<ImportPair> &transfers, QString &text)
{
    QJsonArray list;
    for (const ImportPair &pair : transfers) {
        list += QJsonObject{{u"number"_s, pair.number},         {u"line"_s, pair.line},
                            {u"row"_s, pair.rowText},           {u"entry"_s, pair.entryText},
                            {u"otherSide"_s, pair.isOtherSide}, {u"rejected"_s, pair.isRejected}};
        QString line = u"transfer %1: row '%2'"_s.arg(QString::number(pair.number), pair.rowText);
        if (!pair.entryText.isEmpty())
            line += (pair.isOtherSide ? u" and its other side '%1'"_s : u" like '%1'"_s).arg(pair.entryText);
        if (pair.isRejected)
            line += "; rejected"_L1;
        text += toSingleLine(line) + u'\n';
    }
    return list;
}

/// Lists the rows that `--row` and `--label` can name. \p text receives only the payments.
QJsonArray describePreview(const ImportReport &report, QString &text)
{
    QHash<RecordId, Tracker> trackers;
    for (const ImportSeries &series : report.series)
        trackers.insert(series.tracker.id, series.tracker);
    QJsonArray list;
    for (qsizetype i = 0; i < report.previewRows.size(); ++i) {
        const PreviewRow &row = report.previewRows[i];
        const EntryFields &entry = report.preview[i];
        const Tracker &tracker = trackers[entry.trackerId];
        const bool isTransfer = entry.value(transferKey).has_value();
        QStringList details{entrySummary(tracker, entry)};
        list += QJsonObject{{u"number"_s, row.number},   {u"line"_s, row.line},
                            {u"row"_s, details.first()}, {u"label"_s, entry.label},
                            {u"transfer"_s, isTransfer}, {u"leftOut"_s, row.isLeftOut}};
        if (!entry.label.isEmpty())
            details += u"label '%1'"_s.arg(entry.label);
        if (isTransfer || row.isLeftOut)
            details += row.isLeftOut ? u"left out"_s : u"transfer"_s;
        if (tracker.spendingField())
            text += u"row %1: "_s.arg(row.number) + toSingleLine(details.join("; "_L1)) + u'\n';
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
        notices += u"To import the existing entries as new entries, add --set again=all."_s;
    if (report.deleted > 0)
        notices +=
            u"Skipped %1 that you have deleted. To import deleted entries again, add --set again=deleted."_s
                .arg(formatEntryCount(report.deleted));

    if (std::ranges::any_of(report.previewRows, &PreviewRow::isLeftOut))
        notices += u"Later files skip the rows that are left out too. To import one, add --row ROW=keep."_s;
    if (report.labeled > 0)
        notices += u"Entries that get the label that their payee had last time: %1."_s.arg(report.labeled);

    const bool isSuggestion = request.writeEntries && report.needsConfirmation;
    QString text = isSuggestion ? u"to add: %1, to change: %2"_s : u"added: %1, changed: %2"_s;
    text = text.arg(report.added).arg(report.changed);
    text += u", duplicates: %1, invalid: %2\n"_s.arg(report.duplicates).arg(report.invalid);
    if (report.restoredTrackers > 0)
        text += u"restored trackers: %1\n"_s.arg(report.restoredTrackers);
    const QJsonArray series = describeSeries(report, text);
    const QJsonArray rows = request.writeEntries ? QJsonArray() : describePreview(report, text);
    const QJsonArray pairs = describePairs(report.pairs, text);
    const QJsonArray transfers = describeTransfers(report.transfers, text);
    const QJsonArray skippedRows = describeRows(report.skippedRows, maxPrintedSkippedRows, text);
    for (const QString &notice : std::as_const(notices))
        text += u"notice: %1\n"_s.arg(toSingleLine(notice));
    QString columnText;
    const QJsonArray columns = describeColumns(report, columnText);
    QStringList format;
    for (const QList<ImportSetting> settings = settingsFor({.format = report.format});
         const ImportSetting &setting : settings)
        format += typedOption(setting);
    const QString options = format.join(u' ');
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
                         {u"rows"_s, rows},
                         {u"pairs"_s, pairs},
                         {u"transfers"_s, transfers},
                         {u"columns"_s, columns},
                         {u"notices"_s, QJsonArray::fromStringList(notices)},
                         {u"format"_s, options}},
                        text);
}

/// Lists the columns and returns the error that names the options to add.
Error askQuestion(Console &console, const ImportReport &report)
{
    const ImportQuestion &question = *report.question;
    QJsonArray answers;
    QStringList options;
    for (const ImportAnswer &answer : question.answers) {
        const ImportSetting setting = settingsFor(answer.change).constFirst();
        const auto [option, value] = optionFor(setting);
        answers += QJsonObject{{u"text"_s, answer.text}, {u"option"_s, option}, {u"value"_s, value}};
        options += u"%1 (%2)"_s.arg(typedOption(setting), answer.text);
    }
    const QString column = ColumnIndex{question.table, 0}.toString().chopped(1) + u'N';
    if (question.topic == ImportQuestion::Topic::TimeColumn && question.answers.isEmpty())
        options.prepend(u"--role %1=time for a column of dates such as 2026-02-14"_s.arg(column));
    else if (question.topic == ImportQuestion::Topic::ValueColumn)
        options.prepend(u"--role %1=value or --role %1=ignore"_s.arg(column));
    else if (question.topic == ImportQuestion::Topic::Encoding)
        options += u"name another encoding"_s;
    else if (question.topic == ImportQuestion::Topic::Currency ||
             question.topic == ImportQuestion::Topic::Zone)
        options += u"name another one"_s;
    else if (question.topic == ImportQuestion::Topic::Pairs)
        options += u"--pairs confirm with --set unpair=N for each wrong pair"_s;
    else if (question.topic == ImportQuestion::Topic::Transfers)
        options += u"--transfers confirm with --set separate=N for each wrong one"_s;
    else if (question.topic == ImportQuestion::Topic::Field)
        options += u"--field NAME=%1 for another field or column"_s.arg(column);
    QString text = u"Columns:\n"_s;
    const QJsonArray columns = describeColumns(report, text);
    const QJsonArray rows = report.isWriteRequested ? QJsonArray() : describePreview(report, text);
    const QJsonArray pairs = describePairs(report.pairs, text);
    const QJsonArray transfers = describeTransfers(report.transfers, text);
    if (console.isJson())
        console.printResult({{u"added"_s, 0},
                             {u"columns"_s, columns},
                             {u"rows"_s, rows},
                             {u"pairs"_s, pairs},
                             {u"transfers"_s, transfers},
                             {u"answers"_s, answers}},
                            {});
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
    constexpr qint64 chunkSize = 1 << 20;
    for (QByteArray chunk; !(chunk = input.read(chunkSize)).isEmpty();) {
        TRY(checkLimit(ImportLimit::FileBytes, request.pastedText.size() + chunk.size()));
        request.pastedText += chunk;
    }
    return request;
}

/// Fails if \p options have an ambiguous tracker name.
Result<void> checkTrackerNames(const CommandContext &context, const ImportOptions &options)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY(checkIsUnambiguous(trackers, options.tracker.trimmed()));
    for (const QString &name : options.trackers)
        TRY(checkIsUnambiguous(trackers, name.trimmed()));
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
    const QString reversion = isDryRun ? u"%1 would be reverted.\n"_s : u"Reverted %1.\n"_s;
    QString text = deletion.arg(formatEntryCount(undone->removed));
    if (undone->reverted > 0)
        text += reversion.arg(formatEntryCount(undone->reverted));
    if (undone->shared > 0)
        text += u"Kept, because another device has imported them too: %1.\n"_s.arg(
            formatEntryCount(undone->shared));
    if (undone->overlapping > 0)
        text += u"Another imported file also contains %1 of them. To get its rows back after\n"
                u"the undo, import that file again.\n"_s.arg(undone->overlapping);
    return context.console.printResult({{u"removed"_s, undone->removed},
                                        {u"reverted"_s, undone->reverted},
                                        {u"shared"_s, undone->shared},
                                        {u"overlapping"_s, undone->overlapping}},
                                       text);
}

Result<ExitCode> runImport(const CommandContext &context, const ImportArguments &arguments)
{
    Console &console = context.console;
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(ImportRequest request, withStandardInput(arguments.request));
    if (!arguments.undoes && !arguments.skipsSync && !account.isLocalOnly()) {
        TRY_ASSIGN(const auto store, context.openStore(account.id));
        TRY_ASSIGN(request.stopsAtSpreadsheetExport, store->hasPulled());
        TRY(ensureDownloaded(context));
    }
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
    ImportReport report = importFile(database, request, showProgress);
    if (report.isStopped) {
        TRY(downloadLatestChanges(context));
        request.stopsAtSpreadsheetExport = false;
        request.source = report.source;
        report = importFile(database, request, showProgress);
    }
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
            u"correct, add --accept. Otherwise, correct them with --tracker, --field, --unit or --role."_s,
            u"IMPORT_UNCONFIRMED"_s};
    return report.invalid > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

} // namespace

void addImportCommand(Command parent)
{
    const Command command = parent.addCommand(
        "import", "Import entries from a file",
        {"scale.csv --tracker Weight", "band.csv --template sleep --field Duration=3 --accept",
         "export.zip --table HeartRate --dry-run"},
        "Reads CSV, XLSX, ODS, JSON, OFX, CAMT.053, Apple Health and ZIP. For a new\n"
        "layout, prints a suggestion, which the options correct and --accept confirms.\n"
        "A question names the options that answer it. N is a column or TABLE.COLUMN.\n"
        "ROLE is time, time-of-day, year, month, day, minute, am-pm, zone, value, debit,\n"
        "credit, direction, balance, unit, tracker, id, account, payee, label, note or\n"
        "ignore. --set changes zone, decimal, encoding, currency, signs, kind or scale.");
    ImportArguments &arguments = command.setHandler(runImport, CommandKind::ChangesEntries);
    ImportRequest &request = arguments.request;
    ImportOptions &options = request.options;
    command.addArgument("FILE", "The file, or - for standard input", request.path);
    addTrackerOption(command, "Assign all entries to this tracker", options.tracker);
    for (const auto &[name, valueName, help] : settingOptions)
        command
            .addHandledOption("--" + std::string(name), valueName, help,
                              [&options, name = QString::fromLatin1(name)](const QString &text) {
                                  return applyImportSetting(options, {name, text});
                              })
            .inOrder();
    command.addHandledOption("--set", "NAME=VALUE", "Change a rarely needed setting, such as zone=UTC",
                             [&request](const QString &text) { return applySetting(request, text); });
    command.addFlag("--accept", "Confirm the suggestion for later files too", request.isAccepted);
    command.addFlag("--dry-run", "Report the result without importing", request.writeEntries, false);
    addNoSyncOption(command, arguments.skipsSync);
    command.addFlag("--undo", "Revert the file's changes, except to edited entries", arguments.undoes);
    command.addFlag("--detect", "Ignore the confirmed profiles", request.usesSavedProfiles, false);
    command.addOption("--profile", "FILE", "Use the profile in this JSON file", arguments.profilePath,
                      parseNonEmpty);
    command.addOption("--save-profile", "FILE", "Write the profile to a new file", arguments.savedProfilePath,
                      parseNonEmpty);
}

} // namespace daybook
