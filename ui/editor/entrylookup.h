#pragma once

#include "models/tracker/unusualvalue.h"

namespace daybook {

/// The interface through which the entry editors obtain suggestions and adjacent entries.
///
/// The functions are called on the GUI thread. They return an empty result on failure, because an entry can
/// be saved without their results.
class EntryLookup
{
public:
    virtual ~EntryLookup() = default;

    /// Returns the labels to suggest for the tracker \p trackerId, most frequent first.
    virtual QStringList labels(const RecordId &trackerId) const = 0;
    /// Returns the entries of \p tracker around \p time, except for \p excludedId, which may be null.
    virtual AdjacentEntries adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                            const RecordId &excludedId) const = 0;
};

} // namespace daybook
