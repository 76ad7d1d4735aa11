#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/platform/platform.h"
#include "models/export/exporter.h"
#include "models/subjects/subject.h"
#include "sync/internal/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct ExportArguments
{
    QString path;                 ///< "-" is standard output
    QStringList exportedTrackers; ///< names for findTracker()
    RangeArguments range;
    std::optional<QString> paperSize; ///< `a4` or `letter`
    bool isForSpreadsheet = false;
    bool omitsNotes = false;
    AccountSelector account;
};

/// Returns the kind of error for the \p exitCode of `daybook --report`.
ErrorKind reportErrorKind(ExitCode exitCode)
{
    switch (exitCode) {
    case ExitCode::Usage: return ErrorKind::InvalidArgument;
    case ExitCode::CorruptDatabase: return ErrorKind::StoreCorrupt;
    default: return ErrorKind::Internal;
    }
}

/// Returns the trackers that \p names select, or else all drugs and all trackers with entries, unless they
/// are archived.
Result<QList<RecordId>> reportTrackerIds(const TrackerList &trackers, const QStringList &names)
{
    QList<RecordId> ids;
    for (const QString &name : names) {
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
        if (!ids.contains(tracker.id))
            ids += tracker.id;
    }
    for (const Tracker &tracker : trackers.listed()) {
        const bool isDrug = traitsOf(tracker).hasPortions && !tracker.isSetupPending;
        if (names.isEmpty() && (tracker.stored.latestEntryAt || isDrug) && !tracker.isArchived())
            ids += tracker.id;
    }
    if (ids.isEmpty())
        return Error{ErrorKind::NotFound,
                     u"No active tracker has entries. Select a tracker with --tracker."_s};
    return ids;
}

/// Runs `daybook --report` and returns the PDF. Drawing needs Qt GUI, which would slow down the start of
/// every command and is not installed on servers.
Result<QByteArray> renderPdfReport(const ProfilePaths &paths, const QJsonObject &request)
{
    const QString program = findProgram(u"daybook"_s);
    if (program.isEmpty())
        return Error{
            ErrorKind::NotFound,
            u"A PDF file requires the desktop application. Install daybook, or export a CSV file."_s};

    QProcess process;
    process.start(program, {u"--data"_s, paths.path(), u"--report"_s,
                            QString::fromUtf8(QJsonDocument(request).toJson(QJsonDocument::Compact))});
    if (!process.waitForFinished(-1) || process.exitStatus() != QProcess::NormalExit)
        return Error{ErrorKind::Internal, u"Cannot run %1: %2"_s.arg(program, process.errorString())};
    const QByteArray pdf = process.readAllStandardOutput();
    const auto exitCode = static_cast<ExitCode>(process.exitCode());
    if (exitCode == ExitCode::Success && pdf.startsWith("%PDF"))
        return pdf;

    // Warnings of Qt can precede the error message.
    const QString message = QString::fromUtf8(process.readAllStandardError()).section(u"daybook: "_s, -1);
    const ErrorKind kind = reportErrorKind(exitCode);
    if (message.isEmpty())
        return Error{kind, u"The program %1 did not create the report."_s.arg(program)};
    return Error{kind, message.trimmed()};
}

Result<ExitCode> runPdfExport(const CommandContext &context, const ExportArguments &arguments)
{
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const QList<RecordId> trackerIds, reportTrackerIds(trackers, arguments.exportedTrackers));
    TRY_ASSIGN(
        const Present present,
        context.present(*store, trackerIds.size() == 1 ? trackers.forId(trackerIds.first()) : Tracker()));
    TRY_ASSIGN(EntryFilter filter, arguments.range.toFilter(present));
    qint64 count = 0;
    QJsonArray reported;
    for (const RecordId &id : trackerIds) {
        reported += id.toString();
        filter.trackerId = id;
        TRY_ASSIGN(const auto ids, store->entryIds(filter));
        count += ids.size();
    }

    context.console.showProgress(u"Creating the report"_s);
    TRY_ASSIGN(const QByteArray pdf,
               renderPdfReport(context.paths, {{u"account"_s, account.id.key()},
                                               {u"trackers"_s, reported},
                                               {u"from"_s, filter.from.toString(Qt::ISODate)},
                                               {u"to"_s, filter.to.toString(Qt::ISODate)},
                                               {u"notes"_s, !arguments.omitsNotes},
                                               {u"paper"_s, arguments.paperSize.value_or(QString())}}));
    TRY(writeExportFile(arguments.path, pdf, ExistingFile::Fail));
    return context.console.printResult({{u"exported"_s, count}},
                                       u"Exported %1.\n"_s.arg(formatEntryCount(count)));
}

Result<ExportScope> makeExportScope(const CommandContext &context, const ExportArguments &arguments,
                                    AccountId account)
{
    const QStringList &names = arguments.exportedTrackers;
    if (names.size() > 1)
        return Error{ErrorKind::InvalidArgument,
                     u"Only a PDF file can have several --tracker options. Export one tracker at a time."_s};
    if (names.isEmpty() && arguments.range.isEmpty())
        return ExportScope();
    TRY_ASSIGN(const auto store, context.openStore(account));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker,
               names.isEmpty() ? Result(Tracker()) : findTracker(trackers, names.first()));
    TRY_ASSIGN(const Present present, context.present(*store, tracker));
    TRY_ASSIGN(EntryFilter filter, arguments.range.toFilter(present));
    if (!names.isEmpty())
        filter.trackerId = tracker.id;
    return ExportScope{filter, {.direction = Qt::AscendingOrder}};
}

Result<ExitCode> runExport(const CommandContext &context, const ExportArguments &arguments)
{
    if (arguments.path.endsWith(".pdf"_L1, Qt::CaseInsensitive))
        return runPdfExport(context, arguments);
    if (arguments.paperSize || arguments.omitsNotes)
        return Error{ErrorKind::InvalidArgument,
                     u"The options --paper and --no-notes require a file name that ends in .pdf."_s};
    Console &console = context.console;
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    TRY_ASSIGN(const ExportScope scope, makeExportScope(context, arguments, account.id));
    const ExportLayout layout =
        arguments.isForSpreadsheet ? ExportLayout::Spreadsheet : ExportLayout::Complete;
    const Progress showProgress{[&console](const Progress::Value &value) {
        console.showProgress(u"Exporting: %1"_s.arg(formatEntryCount(value.count)));
    }};
    if (arguments.path == "-"_L1) {
        // A program that reads the output may write to the same terminal, so show no progress.
        const ExportFormat format = console.isJson() ? ExportFormat::Json : ExportFormat::Csv;
        TRY(streamEntries(
            context.paths.database(account.id), scope, format,
            [&console](const QByteArray &chunk) { console.writeData(chunk); }, layout));
        return ExitCode::Success;
    }

    TRY_ASSIGN(const qint64 count, exportEntries(context.paths.database(account.id), scope, arguments.path,
                                                 ExistingFile::Fail, showProgress, layout));
    QString text = u"Exported %1.\n"_s.arg(formatEntryCount(count));
    if (!account.isLocalOnly() && !account.signedIn && scope.isEverything() && !arguments.isForSpreadsheet)
        text += u"To discard the unsynced changes of %1, run: %2\n"_s.arg(
            toSingleLine(account.username),
            cliCommandLine(context.paths, u"sign-out --discard"_s, arguments.account));
    return console.printResult({{u"exported"_s, count}}, text);
}

} // namespace

void addExportCommand(Command parent)
{
    const Command command = parent.addCommand(
        "export", "Export entries to a CSV, JSON or PDF file",
        {"entries.json", "march.pdf --tracker Weight --period 2026-03", "- | gzip > entries.csv.gz"},
        "The format is JSON if FILE ends in .json, or if FILE is - and --json is given.\n"
        "If FILE ends in .pdf, it is a report, and --tracker can be repeated.\n"
        "Otherwise it is CSV.\n" +
            std::string(DateArgument::help));
    ExportArguments &arguments = command.setHandler(runExport);
    command.addArgument("FILE", "A new file, or - for standard output", arguments.path);
    command.addListOption("--tracker", "TRACKER", "Only entries of this tracker", arguments.exportedTrackers,
                          parseText);
    addRangeOptions(command, arguments.range);
    command.addFlag("--spreadsheet", "One CSV column per field, in regional format",
                    arguments.isForSpreadsheet);
    command.addChoiceOption("--paper", "SIZE", "Paper size of a PDF report", arguments.paperSize,
                            Choices<QString>{{"a4", u"a4"_s}, {"letter", u"letter"_s}});
    command.addFlag("--no-notes", "Omit the notes from a PDF report", arguments.omitsNotes);
    addAccountSelection(command, arguments.account);
}

} // namespace daybook
