#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// A snapshot of the trackers of one account. Implicitly shared.
class TrackerList
{
public:
    TrackerList() = default;
    /// Combines \p records of trackerCollection() and trackerSettingCollection() with \p trackerKeys, which
    /// maps each category in use to the time of its newest entry.
    TrackerList(const QList<Record> &records, const QMap<QString, Instant> &trackerKeys);

    /// Returns the trackers for which Tracker::isListed() is true, including archived ones, sorted by name.
    QList<Tracker> listed() const { return m_listed; }
    /// Returns listed() by Tracker::group, and within a group in the order that the user has chosen.
    QList<Tracker> ordered() const;
    /// Returns \p tracker with a Tracker::position that moves it by one place within its group. \p step is -1
    /// or 1. Returns no value at the end of the group.
    std::optional<Tracker> moved(Tracker tracker, int step) const;

    /// Returns the Tracker::title() of each tracker that has a name, by its key after foldTrackerKey().
    QMap<QString, QString> titles() const;
    QList<Recurrence> recurrences() const; ///< of all trackers, including hidden ones

    /// Returns the tracker of entries with \p trackerKey. It is Tracker::forKey() if the list has none.
    Tracker forKey(const QString &trackerKey) const;
    /// Returns the listed trackers whose name is \p name, ignoring case.
    QList<Tracker> named(const QString &name) const;
    /// Returns the listed tracker whose Tracker::title() is \p title, ignoring case.
    std::optional<Tracker> findByTitle(const QString &title) const;
    /// Returns the trackers that a script can mean by \p name. More than one means that it is ambiguous.
    ///
    /// These are the listed trackers with that name, or else the merged trackers with that name, or else the
    /// tracker with that key or id.
    QList<Tracker> candidatesFor(const QString &name) const;
    /// Returns the name of \p tracker, or its key if candidatesFor() finds several trackers with that name.
    QString uniqueNameOf(const Tracker &tracker) const
    {
        return named(tracker.name).size() > 1 ? tracker.key : tracker.name;
    }
    /// Returns \p trackerKey, followed by the keys of the trackers that were merged into it, also indirectly.
    QStringList originsOf(const QString &trackerKey) const;
    /// Moves \p entry along the recorded merges of its tracker. It stays where it is if they form a cycle,
    /// and stops at a merge that has no place for one of its values.
    EntryFields followMerges(EntryFields entry) const;

    bool operator==(const TrackerList &other) const { return m_trackers == other.m_trackers; }

private:
    QMap<QString, Tracker> m_trackers; ///< by folded key
    QList<Tracker> m_listed;
};

/// Returns \p definition as a new tracker with a unique key, and with a color if it has none.
Tracker newTracker(Tracker definition, Random &random = systemRandom());

/// The grants of a paired phone. See "Phones" in protocol.md.
inline constexpr QLatin1StringView allTrackersGrant("trackers");   ///< includes future trackers
inline constexpr QLatin1StringView trackerGrantPrefix("tracker:"); ///< followed by a Tracker::key

/// Returns true if a phone can show \p tracker.
bool isAvailableOnPhone(const Tracker &tracker);
/// Returns the grants for \p trackers. If \p includesAll is true, they also cover all other trackers.
QStringList phoneGrants(const QList<Tracker> &trackers, bool includesAll);

} // namespace daybook
