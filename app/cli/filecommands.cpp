#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/io/exporter.h"
#include "app/profile/accountregistry.h"
#include "sync/core/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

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
    const Progress showProgress{[&console](const Progress::Value &value) {
        console.showProgress(u"Exporting: %1"_s.arg(formatEntryCount(value.count)));
    }};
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
