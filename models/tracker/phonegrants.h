#pragma once

#include "models/tracker/tracker.h"

// The grants of a paired phone. See "Phones" in protocol.md.

namespace daybook {

inline constexpr QLatin1StringView allTrackersGrant("trackers");   ///< includes future trackers
inline constexpr QLatin1StringView trackerGrantPrefix("tracker:"); ///< followed by a Tracker::key

/// Returns true if a phone can show \p tracker.
inline bool isAvailableOnPhone(const Tracker &tracker)
{
    return !tracker.key.isEmpty() && !tracker.isArchived && !tracker.isHidden;
}

/// Returns the grants for \p trackers. If \p includesAll is true, they also cover all other trackers.
inline QStringList phoneGrants(const QList<Tracker> &trackers, bool includesAll)
{
    QStringList grants;
    if (includesAll)
        grants += allTrackersGrant;
    for (const Tracker &tracker : trackers) {
        // The server knows a tracker without a record only from its grant.
        if (!includesAll || !tracker.record)
            grants += trackerGrantPrefix + tracker.key;
    }
    return grants;
}

} // namespace daybook
