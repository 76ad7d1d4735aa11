#pragma once

#include "sync/record/record.h"
#include "sync/record/schema.h"

/// \file
/// Pure functions for the fields of the type Field::Reference.

namespace daybook {

/// A reference that a state of a record contains.
struct Reference
{
    Field field;
    RecordId target;
};

/// Returns the references in \p fields, in the order of the fields of \p collection.
QList<Reference> referencesIn(const Collection &collection, const Fields &fields);
/// Returns true if a reference in \p fields refers to \p target.
bool refersTo(const Collection &collection, const Fields &fields, const RecordId &target);
/// Returns \p fields without the references to \p target, or no value if the result would be invalid.
std::optional<Fields> withoutReferencesTo(const Collection &collection, Fields fields,
                                          const RecordId &target);

/// Returns true if a collection of \p schema has a reference field.
bool hasReferences(const Schema &schema);
/// Returns true if a field of \p schema refers to the collection \p name.
bool isTarget(const Schema &schema, const QString &name);
/// Returns the name of the field of \p target that represents \p reference; see Field::displayField.
QString displayFieldOf(const Field &reference, const Collection &target);

} // namespace daybook
