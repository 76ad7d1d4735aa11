#include "app/profile/restore.h"

#include "models/store/entrystore.h"
#include "models/tracker/trackerrecord.h"

#include <DaybookSync/Backup>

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

} // namespace

Result<RestoreReport> restoreAccount(const DatabaseHandle &database, RestoreRequest request,
                                     const Progress &progress)
{
    if (!request.isPreview)
        TRY(skipInactiveDays(database, request, progress));
    request.restoredFields = withNewerData;
    return restoreBackup(database, request, progress);
}

} // namespace daybook
