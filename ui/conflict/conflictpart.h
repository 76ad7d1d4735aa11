#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordConflict>

namespace daybook {

/// A part of a record for which the user can choose a side: a field, a merge group, or one property of a
/// tracker's field or formula.
struct ConflictPart
{
    QStringList path;  ///< the nested objects that lead to `names`; empty for the record itself
    QStringList names; ///< the members that belong together

    /// Returns the parts in which the sides of \p conflict differ, or no parts if one side is a deletion.
    static QList<ConflictPart> differencesIn(const RecordConflict &conflict);

    bool differs(const Fields &first, const Fields &second) const; ///< compares this part of two records
    /// Returns \p record with this part of \p source.
    Fields copied(const Fields &source, const Fields &record) const;

    /// Returns the name of this part, such as "Weight: Unit". It can have several lines.
    QString title(const RecordConflict &conflict) const;
    /// Describes this part of \p side, which is a version in \p conflict.
    QString text(const RecordConflict &conflict, const Fields &side, const TrackerList &trackers,
                 const QLocale &locale) const;

    bool operator==(const ConflictPart &) const = default;
};

} // namespace daybook
