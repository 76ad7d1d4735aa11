#pragma once

#include "sync/record/collection.h"

/// \file
/// Divides the fields of a record as the bodies of a FlatEndpoint require. The client and the server share
/// these rules. In any other collection, all fields are nested.

namespace daybook {

/// The server accepts the collection with this name only at its FlatEndpoint.
inline constexpr QLatin1StringView reservedCollectionName("entries");

/// Returns the collection with a FlatEndpoint, or null if there is none. A schema has at most one.
const Collection *flatCollection(const Schema &schema);

/// Returns the JSON member that holds the id of a record. The view is valid as long as \p collection is.
QAnyStringView idMember(const Collection &collection);
/// Returns the names of the fields that are top-level members, in fingerprint order.
const QStringList &flatFieldNames(const Collection &collection);

/// Returns the part of \p values that is sent in top-level members.
Fields flatFields(const Collection &collection, const Fields &values);
/// Returns the part of \p values that is sent in the JSON member `fields`.
Fields nestedFields(const Collection &collection, Fields values);
bool hasNestedFields(const Collection &collection, const Fields &values);
/// Returns true if \p values lacks the top-level field \p spec, and only sparseSchemaVersion can express
/// that.
bool omitsDecimal(const Field &spec, const Fields &values);
/// Returns the state after a request of flatSchemaVersion has sent \p values for the record \p stored. Such a
/// request leaves the nested fields unchanged.
Fields afterFlatRequest(const Collection &collection, const Fields &values, Fields stored);

} // namespace daybook
