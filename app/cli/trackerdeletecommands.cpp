#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/store/bulkeditor.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct TrackerDeleteArguments
{
    QString name;
    bool skipConfirmation = false;
};

Result<ExitCode> runTrackerDelete(const CommandContext &context, const TrackerDeleteArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, arguments.name));
    TRY_ASSIGN(const qint64 count, countEntries(*store, tracker));
    if (count > 0 && !arguments.skipConfirmation) {
        const QString consequence =
            u"Deleting '%1' also deletes %2."_s.arg(tracker.title(), formatEntryCount(count));
        if (!context.console.canAsk())
            return Error{ErrorKind::InvalidArgument,
                         consequence + " Add --yes to confirm, or archive the tracker instead."_L1};
        if (!context.console.confirm(consequence + " Delete it?"_L1))
            return Error{ErrorKind::Canceled, u"Nothing was deleted."_s};
    }
    const auto deleted = BulkEditor(*store).deleteTracker(tracker);
    context.notifyDataChanged(); // A failed deletion may have deleted some entries.
    TRY(deleted);
    return context.console.printResult(
        {{u"deleted"_s, count}},
        u"Deleted %1 and %2.\n"_s.arg(toSingleLine(tracker.title()), formatEntryCount(count)));
}

/// Prefers a deleted tracker. A listed tracker is also found, so that an interrupted restore can be repeated.
Result<Tracker> findTrackerToRestore(const TrackerList &trackers, const QString &name)
{
    QList<Tracker> matches;
    QStringList ids;
    for (const Tracker &tracker : trackers.all()) {
        const bool isNamed =
            foldCase(tracker.name) == foldCase(name) || tracker.id == RecordId::fromString(name);
        if (isNamed && tracker.state == TrackerState::Deleted) {
            matches += tracker;
            ids += tracker.id.toString();
        }
    }
    if (matches.size() > 1)
        return Error{
            ErrorKind::InvalidArgument,
            u"Several deleted trackers are named '%1'. Use one of these ids, of which the last is the newest: %2."_s
                .arg(name, ids.join(", "_L1)),
            u"AMBIGUOUS_TRACKER"_s};
    return matches.isEmpty() ? findTracker(trackers, name) : matches.first();
}

/// Returns the revision that the last deletion of \p tracker has replaced, if this device has it.
Result<std::optional<Revision>> revisionBeforeDeletion(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto revisions, store.revisions(tracker.id));
    TrackerState later = tracker.state;
    for (const Revision &revision : revisions) {
        const TrackerState state = decodeTracker({trackerCollection(), tracker.id, revision.fields}).state;
        if (std::exchange(later, state) == TrackerState::Deleted && state != TrackerState::Deleted)
            return std::optional(revision);
    }
    return std::optional<Revision>();
}

struct TrackerUndeleteArguments
{
    QString name;
    bool includesEntries = false;
};

Result<ExitCode> runTrackerUndelete(const CommandContext &context, const TrackerUndeleteArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTrackerToRestore(trackers, arguments.name));
    TRY_ASSIGN(const auto deleted, store->deletedRecords(entryCollection().name));
    TRY_ASSIGN(const auto previous, revisionBeforeDeletion(*store, tracker));
    // The server erases deleted entries, so an entry that this device has not downloaded in time is unknown.
    const bool isDeletedElsewhere =
        previous ? previous->reason == RevisionReason::ChangedRemotely
                 : tracker.state == TrackerState::Deleted && !store->account().isLocalOnly();
    QList<RecordId> earlierIds;
    QList<RecordId> ids;
    for (const DeletedRecord &record : deleted) {
        if (EntryFields::from(record.revision.fields).trackerId != tracker.id)
            continue;
        if (!previous || record.revision.replacedAt >= previous->replacedAt)
            ids += record.id;
        else
            earlierIds += record.id;
    }
    const qint64 count = arguments.includesEntries ? ids.size() : 0;
    TRY(store->restoreTracker(tracker));
    const auto restored = count > 0 ? store->restoreEntries(ids) : Result<void>();
    context.notifyDataChanged();
    TRY(restored);
    QString text = u"Restored %1 and %2.\n"_s.arg(toSingleLine(tracker.title()), formatEntryCount(count));
    if (!earlierIds.isEmpty())
        text += u"Deleted before the tracker: %1; see 'daybook-cli undelete'.\n"_s.arg(
            formatEntryCount(earlierIds.size()));
    if (count < ids.size())
        text +=
            u"Repeat the command with --with-entries to restore %1.\n"_s.arg(formatEntryCount(ids.size()));
    if (isDeletedElsewhere)
        text += u"Another device has deleted the tracker, and may have had more entries. To restore\n"
                u"those within 30 days, run this command with --with-entries on that device.\n"_s;
    return context.console.printResult({{u"restored"_s, count},
                                        {u"remaining"_s, ids.size() - count},
                                        {u"deletedElsewhere"_s, isDeletedElsewhere}},
                                       text);
}

} // namespace

void addTrackerDeleteCommands(Command parent)
{
    const Command remove = parent.addCommand("delete", "Delete a tracker and its entries", {"Weight --yes"});
    TrackerDeleteArguments &removed = remove.setHandler(runTrackerDelete, CommandKind::ChangesEntries);
    addTrackerArgument(remove, removed.name);
    remove.addFlag("--yes", "Do not ask if the tracker has entries", removed.skipConfirmation);

    const Command undelete = parent.addCommand(
        "undelete", "Restore a deleted tracker with its settings and rules", {"Weight --with-entries"});
    TrackerUndeleteArguments &restored = undelete.setHandler(runTrackerUndelete, CommandKind::ChangesEntries);
    addTrackerArgument(undelete, restored.name);
    undelete.addFlag("--with-entries", "Also restore the entries that were deleted with it",
                     restored.includesEntries);
}

} // namespace daybook
