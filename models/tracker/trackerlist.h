#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// A snapshot of the trackers of one account. Implicitly shared.
class TrackerList
{
public:
    TrackerList() = default;
    /// Combines \p records of trackerCollection(), trackerSettingCollection() and recurrenceCollection() with
    /// \p latestEntries, which has the newest entry of each tracker.
    explicit TrackerList(const QList<Record> &records, const QList<EntryFields> &latestEntries = {});

    /// Returns the trackers for which isListed() is true, including archived ones, sorted by name.
    QList<Tracker> listed() const { return m_listed; }
    /// Returns listed() by Tracker::group, and within a group in the order that the user has chosen.
    QList<Tracker> ordered() const;
    /// Returns \p tracker with a Tracker::position that moves it by one place within its group. \p step is -1
    /// or 1. Returns no value at the end of the group.
    std::optional<Tracker> moved(Tracker tracker, int step) const;

    QList<Tracker> all() const { return m_trackers.values(); } ///< includes removed trackers; oldest first

    /// Returns the tracker \p id, or its Tracker::placeholder() if the list lacks it.
    Tracker forId(const RecordId &id) const;
    /// Returns the listed trackers whose name is \p name, ignoring case.
    QList<Tracker> named(const QString &name) const;
    /// Returns the listed tracker whose Tracker::title() is \p title, ignoring case.
    std::optional<Tracker> findByTitle(const QString &title) const;
    /// Returns the trackers that a script can mean by \p name. More than one means that it is ambiguous.
    ///
    /// These are the listed trackers with that name, or else the merged trackers with that name, or else the
    /// tracker with that id.
    QList<Tracker> candidatesFor(const QString &name) const;
    /// Returns the name of \p tracker, or its id if candidatesFor() finds several trackers with that name.
    QString uniqueNameOf(const Tracker &tracker) const
    {
        return named(tracker.name).size() > 1 ? tracker.id.toString() : tracker.name;
    }
    /// Returns \p trackerId, followed by the ids of the trackers that were merged into it, also indirectly.
    QList<RecordId> originsOf(const RecordId &trackerId) const;
    /// Moves \p entry along the recorded merges of its tracker. It stays where it is if they form a cycle,
    /// and stops at a merge that has no place for one of its values.
    EntryFields followMerges(EntryFields entry) const;

    bool operator==(const TrackerList &other) const { return m_trackers == other.m_trackers; }

private:
    void moveLateRules();

    QMap<RecordId, Tracker> m_trackers;
    QList<Tracker> m_listed;
};

/// Returns false for a removed \p tracker, unless it has entries, or settings that arrived after its merge.
bool isListed(const Tracker &tracker);

/// Returns \p definition as a new tracker with an id that starts with the time \p now, and with a color if it
/// has none. It has the settings of \p definition, except for sensors and rules.
Tracker newTracker(Tracker definition, Instant now = systemClock().now(), Random &random = systemRandom());

/// The grants of a paired phone. See "Phones" in protocol.md.
inline constexpr QLatin1StringView allTrackersGrant("trackers");   ///< includes future trackers
inline constexpr QLatin1StringView trackerGrantPrefix("tracker:"); ///< followed by a Tracker::id

inline constexpr QLatin1StringView
    readGrant("read"); ///< the last and today's entries of the granted trackers
inline constexpr QLatin1StringView figuresGrant("figures"); ///< their cards, due items and last 30 days

/// The data of other devices that a phone may read. Each value includes the previous one.
enum class PhoneReading { None, RecentEntries, Figures };

/// Returns true if a phone can show \p tracker.
bool isAvailableOnPhone(const Tracker &tracker);
/// Returns the grants for \p trackers. If \p includesAll is true, they cover all trackers.
QStringList phoneGrants(const QList<Tracker> &trackers, bool includesAll,
                        PhoneReading reading = PhoneReading::None);

} // namespace daybook
