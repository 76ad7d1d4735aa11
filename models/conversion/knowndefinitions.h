#pragma once

#include "models/conversion/version2tracker.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/CarriedRecords>

namespace daybook {

/// Completes converted entries with the trackers and rules of their account.
///
/// The old program may have lacked these definitions: 0.1 has no trackers, 1.0 has no rules, and any device
/// can have missed a change. Its entries then had the meaning that the definitions gave them elsewhere.
class KnownDefinitions
{
public:
    explicit KnownDefinitions(const TrackerList &trackers = {});

    /// Returns \p entry with each bare number in the field and the unit that it had.
    Fields completed(const Fields &entry) const;
    /// Returns the period for which a rule has probably created \p entry with the old id \p id. The exact
    /// test needs the key of the rule, which only files of 2.0 have.
    std::optional<Occurrence> occurrenceOf(const RecordId &id, const Fields &entry) const;
    /// Completes the entries among the \p records of a file, and removes the known trackers that it only
    /// assumes.
    void complete(QList<CarriedRecord> &records) const;

private:
    QHash<RecordId, Version2Tracker> m_trackers;
};

/// Returns \p entry as the entry that settles \p occurrence.
Fields withOccurrence(const Fields &entry, const Occurrence &occurrence);

} // namespace daybook
