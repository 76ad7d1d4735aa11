#pragma once

#include "models/tracker/trackermapping.h"

#include <QJsonObject>

// Formats trackers. Scripts depend on the JSON keys.

namespace daybook {

QJsonObject toJson(const Tracker &tracker);
/// Returns the lines of describeTracker() with the sync state. Ends with a line feed.
QString toText(const Tracker &tracker);
/// Describes the tracker itself in the first element, and one visible field in each further element.
QStringList describeTracker(const Tracker &tracker);

/// Formats \p value as a command accepts it. Names the unit if the field has had another one, because a bare
/// number is then ambiguous.
QString formatValueArgument(const TrackerField &field, const std::optional<Quantity> &value);

/// Returns a warning for each field whose values \p mapping moves to a removed field.
QStringList removedFieldWarnings(const TrackerMapping &mapping);

} // namespace daybook
