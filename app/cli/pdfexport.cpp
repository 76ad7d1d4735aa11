#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/io/exporter.h"
#include "app/platform/platform.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the trackers that \p names select, or else all trackers that have entries and are not archived.
Result<QStringList> reportTrackerKeys(const TrackerList &trackers, const QStringList &names)
{
    QStringList keys;
    for (const QString &name : names) {
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
        keys += tracker.key;
    }
    for (const Tracker &tracker : trackers.listed()) {
        if (names.isEmpty() && tracker.latestEntryAt && !tracker.isArchived)
            keys += tracker.key;
    }
    if (keys.isEmpty())
        return Error{ErrorKind::NotFound,
                     u"No active tracker has entries. Select a tracker with --tracker."_s};
    keys.removeDuplicates();
    return keys;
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

    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
    environment.remove(u"QT_QPA_PLATFORMTHEME"_s); // The GTK theme requires a display.
    QProcess process;
    process.setProcessEnvironment(environment);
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
    return Error{exitCode == ExitCode::Usage             ? ErrorKind::InvalidArgument
                 : exitCode == ExitCode::CorruptDatabase ? ErrorKind::StoreCorrupt
                                                         : ErrorKind::Internal,
                 message.isEmpty() ? u"The program %1 did not create the report."_s.arg(program)
                                   : message.trimmed()};
}

} // namespace

Result<ExitCode> runPdfExport(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    EntryFilter filter = arguments.filter;
    TRY(checkDateRange(filter));
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const AccountSettings settings, store->settings());
    TRY_ASSIGN(const QStringList keys, reportTrackerKeys(trackers, arguments.exportedTrackers));
    filter.dayStartHour = settings.dayStartHour;
    qint64 count = 0;
    for (const QString &key : keys) {
        filter.category = key;
        TRY_ASSIGN(const auto ids, store->entryIds(filter));
        count += ids.size();
    }

    context.console.showProgress(u"Creating the report"_s);
    TRY_ASSIGN(const QByteArray pdf,
               renderPdfReport(context.paths, {{u"account"_s, account.id.key()},
                                               {u"trackers"_s, QJsonArray::fromStringList(keys)},
                                               {u"from"_s, filter.from.toString(Qt::ISODate)},
                                               {u"to"_s, filter.to.toString(Qt::ISODate)},
                                               {u"notes"_s, !arguments.omitsNotes},
                                               {u"paper"_s, arguments.paperSize.value_or(QString())}}));
    TRY(writeExportFile(arguments.path, pdf, ExistingFile::Fail));
    context.console.printResult({{u"exported"_s, count}}, u"Exported %1.\n"_s.arg(formatEntryCount(count)));
    return ExitCode::Success;
}

} // namespace daybook
