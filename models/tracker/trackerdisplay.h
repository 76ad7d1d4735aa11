#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/Query>

namespace daybook {

/// The titles and visible fields of trackers, with which a Query searches and sorts entries as a list shows
/// them. Unlike a TrackerList, it does not change when an entry is added.
///
/// An entry of an unknown tracker has no title, and its numbers are not converted.
class TrackerDisplay
{
public:
    TrackerDisplay() = default;
    TrackerDisplay(const TrackerList &trackers); ///< implicit, so that a list can be assigned to a filter

    /// Restricts \p query to the entries in which each of \p words occurs in the title, the note or the
    /// label, or is a value. A word must be the whole value or its whole part, because the digits of most
    /// values contain any short number.
    ///
    /// If \p label is set, the entry or a share of its split payment must also have that label, ignoring
    /// case.
    Query search(const Query &query, const QString &words, const std::optional<QString> &label) const;
    Query orderByTitle(const Query &query, Qt::SortOrder direction) const;
    /// Orders by the value of \p fieldKey in its display unit, or by the first visible field if the key is
    /// empty.
    Query orderByValue(const Query &query, const QString &fieldKey, Qt::SortOrder direction) const;

    bool operator==(const TrackerDisplay &) const = default;

private:
    // The keys are the stored texts of the ids.
    QHash<QString, QString> m_titles;
    QHash<QString, QList<TrackerField>> m_fields;
};

} // namespace daybook
