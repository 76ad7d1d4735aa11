#include "app/profile/restore.h"

#include "app/profile/automaticbackup.h"
#include "app/profile/conversion.h"
#include "models/conversion/exportcopies.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackerrecord.h"

#include <DaybookSync/Backup>
#include <DaybookSync/LostRecords>
#include <DaybookSync/SnapshotFolder>

#include <QTemporaryDir>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Fields restoredTracker(Fields saved, const Record &current)
{
    for (const QString &map : {u"fields"_s, u"formulas"_s}) {
        Fields definitions = membersOf(current.fields.value(map));
        for (const auto &[key, definition] : membersOf(saved.value(map)))
            definitions.set(key, definition);
        saved.set(map, objectOf(definitions));
    }
    Tracker restored = decodeTracker({current.collection, current.id, saved});
    for (const Tracker later = decodeTracker(current); const TrackerField &field : later.fields) {
        if (TrackerField *same = restored.field(field.key); same && field.hasHadOtherUnit)
            same->hasHadOtherUnit = true;
    }
    return encodeTracker(restored);
}

Fields withNewerData(const Fields &saved, const Record &current)
{
    if (current.collection.name == trackerCollection().name)
        return restoredTracker(saved, current);
    Fields restored = saved;
    if (current.collection.name == recurrenceCollection().name)
        restored.set(u"skipped"_s, current.fields.value(u"skipped"_s));
    if (current.collection.name == entryCollection().name) {
        for (const QString &name : {u"rule"_s, u"period"_s, u"importedRow"_s}) {
            if (current.fields.contains(name))
                restored.set(name, current.fields.value(name));
        }
    }
    return restored;
}

/// Skips the inactive days in the rules of the trackers that \p request makes active. This precedes the
/// restore, which clears Tracker::inactiveSince and can be interrupted.
Result<void> skipInactiveDays(const DatabaseHandle &database, const RestoreRequest &request,
                              const Progress &progress)
{
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const QDate today, store->today());
    QList<Tracker> candidates = trackers.all();
    candidates.removeIf([&request](const Tracker &tracker) {
        return tracker.isActive() || tracker.recurrences.isEmpty() || !request.isSelected(tracker.id);
    });
    if (candidates.isEmpty())
        return {};
    TRY_ASSIGN(const RestoreReport preview,
               restoreBackup(database,
                             {.path = request.path, .allowsOtherAccount = request.allowsOtherAccount},
                             {.shouldCancel = progress.shouldCancel}));
    RecordStore &records = *store;
    for (const RestoreDifference &difference : preview.differences) {
        const auto tracker = std::ranges::find(candidates, difference.saved.id, &Tracker::id);
        if (tracker == candidates.end())
            continue;
        Tracker restored = *tracker;
        restored.setState(decodeTracker(difference.saved).state, today);
        tracker->recurrences = restored.recurrences;
        TRY(records.apply(MutationKind::Edit, trackerChanges(*tracker)));
    }
    return {};
}

Result<RestoreReport> restoreCurrentFile(const DatabaseHandle &database, RestoreRequest request,
                                         const Progress &progress)
{
    if (!request.isPreview)
        TRY(skipInactiveDays(database, request, progress));
    request.restoredFields = withNewerData;
    return restoreBackup(database, request, progress);
}

} // namespace

Result<RestoreReport> restoreAccount(const DatabaseHandle &database, const RestoreRequest &request,
                                     const Progress &progress)
{
    const auto report = restoreCurrentFile(database, request, progress);
    return !report && report.error().code == storecode::tooOld ? restoreOldFile(database, request, progress)
                                                               : report;
}

Result<RestoreReport> restoreOldFile(const DatabaseHandle &database, const RestoreRequest &request,
                                     const Progress &progress, std::optional<qint64> accountKey)
{
    TRY_ASSIGN(const auto scratch, createScratchFolder(database.path));
    RestoreRequest converted = request;
    converted.path = scratch->filePath(u"converted"_s);
    TRY(convertOldFile(request.path, database, {converted.path, database.schema}, progress, accountKey));
    const auto report = restoreCurrentFile(database, converted, progress);
    if (report && !request.isPreview) {
        TRY_ASSIGN(const auto store, EntryStore::open(database));
        TRY(removeCopiesOfConvertedEntries(*store, {.shouldCancel = progress.shouldCancel}));
    }
    if (report)
        return report;
    Error error = report.error();
    error.detail.replace(converted.path, request.path);
    return error;
}

Result<std::optional<RestoredData>> restoreLostData(const ProfilePaths &paths, const Account &account,
                                                    const Progress &progress)
{
    const QString folder = AutomaticBackup(paths, account).ownFolder();
    TRY_ASSIGN(const auto lost, findLostRecords(paths.database(), account, folder));
    if (lost.isEmpty())
        return std::optional<RestoredData>();
    TRY(restoreLostRecords(paths.database(), account, folder, progress));
    // The second search finds the records that were skipped. If there are none, it closes the offer.
    TRY_ASSIGN(const auto skipped, findLostRecords(paths.database(), account, folder));
    QSet<RecordId> restored;
    for (const LostRecords &records : lost)
        restored.unite(records.ids);
    for (const LostRecords &records : skipped)
        restored.subtract(records.ids);
    if (restored.isEmpty())
        return std::optional<RestoredData>();
    TRY_ASSIGN(const auto store, EntryStore::open(paths.database(account.id)));
    TRY_ASSIGN(const auto entryIds, store->entryIds());
    const auto isRestored = [&restored](const RecordId &id) { return restored.contains(id); };
    return std::optional(
        RestoredData{std::ranges::count_if(entryIds, isRestored), lost.first().snapshot.createdAt});
}

} // namespace daybook
