#pragma once

#include "sync/record/collection.h"
#include "sync/record/schema.h"

namespace daybook {

/// A version of the simulated application. The releases differ only in their schemas.
///
/// The fields `minimum` and `maximum` of the collection `goals` form a merge group.
enum class Release {
    ReadingsOnly, ///< has only readings, without the field `label`
    WithGoals,    ///< adds goals, without the field `dueAt`
    Latest,       ///< adds `label` and `dueAt`
    Daybook,      ///< the schema of the real application, for TrackerSimulation
    Sites,        ///< related records, for ReferenceSimulation
};

const Schema &schemaOf(Release release);
/// Returns the descriptor of the collection \p name in the latest release.
const Collection &latestCollection(const QString &name);
/// Returns the names of the fields that the latest release has and \p collection lacks.
QStringList unknownFieldNames(const Collection &collection);
/// Converts \p fields from \p collection to the types of the latest release, so that the records of all
/// devices can be compared. A device holds a time as text if it does not know the field.
Fields withLatestTypes(const Collection &collection, const Fields &fields);

} // namespace daybook
