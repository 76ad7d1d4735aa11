#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackerformat.h"
#include "models/store/bulkeditor.h"
#include "models/store/importedcopies.h"
#include "models/subjects/subject.h"

#include <QJsonArray>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Result<ExitCode> runTrackerList(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const QList<Tracker> ordered = trackers.ordered();
    QString text;
    for (const Tracker &tracker : ordered)
        text += toText(tracker);
    return context.console.printResult({{u"trackers"_s, toJsonArray(ordered)}}, text);
}

struct RenameArguments
{
    QString name;
    QString newName;
};

Result<ExitCode> runTrackerRename(const CommandContext &context, const RenameArguments &arguments)
{
    return changeTracker(context, arguments.name, [&arguments](EntryStore &store, Tracker tracker) {
        tracker.name = arguments.newName.trimmed();
        return store.saveTracker(tracker);
    });
}

void addTrackerRenameCommand(Command parent)
{
    const Command command = parent.addCommand("rename", "Rename a tracker", {"\"Weight (kg)\" Weight"});
    RenameArguments &arguments = command.setHandler(runTrackerRename);
    addTrackerArgument(command, arguments.name);
    command.addArgument("NEW-NAME", "The new name", arguments.newName);
}

Result<ExitCode> runTrackerArchive(const CommandContext &context, const QString &name)
{
    return changeTracker(context, name, &EntryStore::archiveTracker);
}

Result<ExitCode> runTrackerUnarchive(const CommandContext &context, const QString &name)
{
    return changeTracker(context, name, &EntryStore::restoreTracker);
}

void addTrackerArchiveCommands(Command parent)
{
    const Command archive =
        parent.addCommand("archive", "Archive a tracker and keep its entries", {"Weight"});
    addTrackerArgument(archive, archive.setHandler(runTrackerArchive));
    const Command unarchive =
        parent.addCommand("unarchive", "Make an archived tracker active again", {"Weight"});
    addTrackerArgument(unarchive, unarchive.setHandler(runTrackerUnarchive));
}

} // namespace

Result<ExitCode> reportTracker(const CommandContext &context, const EntryStore &store, const RecordId &id)
{
    context.notifyDataChanged();
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    const Tracker tracker = trackers.forId(id);
    return context.console.printResult(toJson(tracker), toText(tracker));
}

Result<ExitCode> changeTracker(const CommandContext &context, const QString &name,
                               const std::function<Result<void>(EntryStore &, const Tracker &)> &change)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
    TRY(change(*store, tracker));
    return reportTracker(context, *store, tracker.id);
}

Result<qint64> countEntries(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, store.entryIds({.trackerId = tracker.id}));
    return ids.size();
}

void addTrackerCommands(Command parent)
{
    const Command tracker = parent.addCommand("tracker", "Add, list and change trackers",
                                              {"add Weight --template weight", "list", "edit --help"});
    addTrackerAddCommand(tracker);
    tracker.addCommand("list", "List the trackers and their fields", {"--json"}).setHandler(runTrackerList);
    addTrackerEditCommand(tracker);
    addTrackerSettingCommands(tracker);
    addTrackerUnitCommand(tracker);
    addCombineFieldsCommand(tracker);
    addTrackerLabelCommands(tracker);
    addTrackerRenameCommand(tracker);
    addTrackerMergeCommand(tracker);
    addTrackerArchiveCommands(tracker);
    addTrackerDeleteCommands(tracker);
}

} // namespace daybook
