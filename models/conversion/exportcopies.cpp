#include "models/conversion/exportcopies.h"

#include "models/conversion/version2tracker.h"
#include "models/store/entrystore.h"
#include "models/store/importedcopies.h"

namespace daybook {

Result<qint64> removeCopiesOfConvertedEntries(EntryStore &store, const Progress &progress)
{
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    QList<TrackerCopies> copies;
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &tracker : listed) {
        if (tracker.id.isDerived()) // It is converted too, and keeps the entries of the old version.
            continue;
        const Tracker converted = trackers.forId(Version2Tracker::idOf(tracker.name));
        TRY_ASSIGN(const auto found,
                   findImportedCopies({&store, tracker}, {&store, converted}, {}, progress));
        copies += found.first;
    }
    return removeImportedCopies(store, copies);
}

} // namespace daybook
