#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// The interface through which the entry editors obtain suggestions and earlier values.
///
/// The functions are called on the GUI thread. They return an empty list on failure, because an entry can be
/// saved without their results.
class EntryLookup
{
public:
    virtual ~EntryLookup() = default;

    /// Returns the labels to suggest for the tracker \p key, most frequent first.
    virtual QStringList labels(const QString &key) const = 0;
    /// Returns the last few entries of the tracker \p key that are not later than \p time, newest first.
    virtual QList<Entry> precedingEntries(const QString &key, const OffsetDateTime &time) const = 0;
};

} // namespace daybook
