#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Returns \p text followed by the short \p suffix. Shortens \p text so that the result is a valid key or
/// name.
QString fitTrackerName(const QString &text, const QString &suffix = {});

/// A snapshot of the trackers of one account. Implicitly shared.
class TrackerList
{
public:
    TrackerList() = default;
    /// Combines \p records of trackerCollection() with \p trackerKeys, which maps each category in use to the
    /// time of its newest entry.
    TrackerList(const QList<Record> &records, const QMap<QString, Instant> &trackerKeys);

    /// Returns the trackers for which Tracker::isListed() is true, including archived ones, sorted by name.
    QList<Tracker> listed() const;
    /// Returns the tracker of entries with \p trackerKey. It is Tracker::forKey() if the list has none.
    Tracker forKey(const QString &trackerKey) const;
    /// Returns the listed tracker whose name is \p name, ignoring case.
    std::optional<Tracker> findByName(const QString &name) const;
    /// Returns the tracker that the user means by typing \p name: the listed tracker with that name, or else
    /// the tracker with that key, which need not exist yet.
    Tracker resolve(const QString &name) const;
    /// Returns \p definition with the key under which it can be saved as a new tracker.
    ///
    /// The key is the name, followed by a counter if a renamed tracker has that key. A hidden tracker without
    /// entries gives up its key only to a definition with the same kind and units, because other devices may
    /// still have entries for it.
    Tracker prepareNew(Tracker definition) const;

    bool operator==(const TrackerList &other) const { return m_trackers == other.m_trackers; }

private:
    QMap<QString, Tracker> m_trackers; ///< by folded key
    QList<Tracker> m_listed;
};

} // namespace daybook
