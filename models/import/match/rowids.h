#pragma once

#include "models/import/suggest/importplan.h"

// The ids of all entries of a plan. See "Identity" in import.md.

namespace daybook {

/// Gives each repetition among the non-null \p ids an id of its own, because equal rows of one file are
/// different entries. \p fileOf returns the Table::fileIndex for an index.
///
/// \returns the indexes of the rows that an earlier file of the archive has too.
QList<qsizetype> numberOccurrences(QList<RecordId> &ids, const std::function<int(qsizetype)> &fileOf);

/// The ids that Daybook 3.0 has derived from a file that it reads differently.
struct Version3Ids
{
    /// Like rowId(), for each entry of the plan. It is empty if nothing differs, and an id can be null.
    QList<RecordId> ids;
    QSet<RecordId> trackerIds; ///< the trackers that may have received the rows
    bool areCertain = true;    ///< if false, they rest on a guess of 3.0 that its user may have corrected

    static Result<Version3Ids> of(const ImportPlan &plan, const Progress &progress);
};

} // namespace daybook
