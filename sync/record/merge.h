#pragma once

#include "sync/record/collection.h"

namespace daybook {

/// The result of a three-way merge. Conflicting fields keep their local value.
struct MergeResult
{
    Fields fields;
    QStringList conflicts; ///< differing fields of each merge group that both sides changed

    bool isConflictFree() const { return conflicts.isEmpty(); }
};

/// Merges \p local and \p remote against their common ancestor \p base.
///
/// Each merge group of \p collection is merged as a unit, and every other field by itself, including fields
/// that \p collection does not describe. A unit that only one side changed takes that side's values.
/// A Field::TextSet without a group is merged by element, and such a Field::Map by key; its keys without a
/// conflict are merged even if another key conflicts. Identical changes do not conflict. Times that differ
/// only in their UTC offset count as equal, and the local offset is kept. The result is not validated.
MergeResult mergeFields(const Collection &collection, const Fields &base, const Fields &local,
                        const Fields &remote);

/// Returns \p fields with the members of \p other that it lacks, in each map that has a Field::removalMark.
/// These members get the mark.
Fields withKeptKeys(const Collection &collection, Fields fields, const Fields &other);

} // namespace daybook
