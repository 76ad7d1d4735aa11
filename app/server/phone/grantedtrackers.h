#pragma once

#include "models/tracker/trackerlist.h"

namespace daybook::server {

/// The trackers of an account, and the access of one phone to them.
class GrantedTrackers
{
public:
    /// \p grants is DraftContext::grants.
    GrantedTrackers(const QList<Record> &records, const std::optional<QStringList> &grants);

    const TrackerList &trackers() const { return m_trackers; }

    /// Returns true if the fields of \p tracker are known, and a grant covers it. Merged trackers count as
    /// one.
    bool contains(const Tracker &tracker) const;
    /// Returns true if a grant covers \p tracker without a merge, which could expose other entries.
    bool containsDirectly(const Tracker &tracker) const
    {
        return m_includesAll || m_ids.contains(tracker.id);
    }
    /// Returns the ids that the grants name or cover, or no value if they cover all trackers.
    std::optional<QSet<RecordId>> ids() const;

private:
    RecordId mergeTarget(Tracker tracker) const;

    TrackerList m_trackers;
    bool m_includesAll;
    QSet<RecordId> m_ids;
    QSet<RecordId> m_targets;
};

} // namespace daybook::server
