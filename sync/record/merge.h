#pragma once

#include "models/entry/entry.h"

#include <QList>

namespace daybook {

enum class EntryField { Value, RecordedAt, Category, Note };

/// What became of a three-way merge. `fields` holds the merged values, with *mine* where a field is in
/// conflict.
struct MergeResult
{
    EntryFields fields;
    QList<EntryField> conflicts; ///< fields that both sides changed, to different values

    bool isConflictFree() const { return conflicts.isEmpty(); }
};

/// Field by field: what only one side changed is taken from it; changed on both sides to the same value is no
/// conflict. Two spellings of one instant (other offset) count as the same time, with mine kept.
MergeResult mergeFields(const EntryFields &base, const EntryFields &local, const EntryFields &remote);
/// The fields in which the two differ; two spellings of one instant do not.
QList<EntryField> differingFields(const EntryFields &a, const EntryFields &b);
void copyField(EntryFields &fields, EntryField field, const EntryFields &source);

} // namespace daybook
