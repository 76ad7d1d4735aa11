#pragma once

#include "models/entry/entry.h"

#include <QList>

namespace daybook {

/// Identifies a member of EntryFields.
enum class EntryField { Value, RecordedAt, Category, Note };

/// The result of a three-way merge. Conflicting fields keep their local value.
struct MergeResult
{
    EntryFields fields;
    QList<EntryField> conflicts; ///< fields that both sides changed to different values

    bool isConflictFree() const { return conflicts.isEmpty(); }
};

/// Merges \p local and \p remote field by field against their common ancestor \p base.
///
/// A field that only one side changed takes that side's value. Identical changes do not conflict. Times that
/// differ only in their UTC offset count as equal, and the local offset is kept.
MergeResult mergeFields(const EntryFields &base, const EntryFields &local, const EntryFields &remote);
/// Returns the fields in which \p a and \p b differ, ignoring UTC offsets.
QList<EntryField> differingFields(const EntryFields &a, const EntryFields &b);
/// Copies \p field from \p source to \p fields.
void copyField(EntryFields &fields, EntryField field, const EntryFields &source);

} // namespace daybook
