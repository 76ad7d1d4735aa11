#include "models/tracker/trackerlist.h"

#include "sync/core/textsearch.h"

#include <QHash>
#include <QSet>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Makes the names of the listed \p trackers unique, because offline devices can give two trackers the same
/// name. A tracker that is named after its key keeps the name.
void numberDuplicateNames(QMap<QString, Tracker> &trackers)
{
    QSet<QString> names;
    QList<Tracker *> renamed;
    for (const auto &[key, tracker] : trackers.asKeyValueRange()) {
        if (!tracker.isListed())
            continue;
        if (!tracker.record || foldTrackerKey(tracker.name) == key)
            names.insert(key);
        else
            renamed.append(&tracker);
    }
    // Each numbered name is tried only once. A longer number can shorten different names to the same text, so
    // each count of digits is a separate series, identified by its first name.
    QHash<QString, int> triedCounts;
    for (Tracker *tracker : std::as_const(renamed)) {
        const auto numbered = [name = tracker->name](int number) {
            return fitTrackerName(name, u" (%1)"_s.arg(number));
        };
        bool isTaken = names.contains(foldTrackerKey(tracker->name));
        for (int first = 2, end = 10; isTaken; first = end, end *= 10) {
            for (int &tried = triedCounts[foldTrackerKey(numbered(first))]; isTaken && first + tried < end;
                 ++tried) {
                tracker->name = numbered(first + tried);
                isTaken = names.contains(foldTrackerKey(tracker->name));
            }
        }
        names.insert(foldTrackerKey(tracker->name));
    }
}

} // namespace

QString fitTrackerName(const QString &text, const QString &suffix)
{
    const auto maxLength = static_cast<size_t>(maximumTrackerNameCodePoints - suffix.size());
    return QString::fromStdU32String(text.toStdU32String().substr(0, maxLength)) + suffix;
}

TrackerList::TrackerList(const QList<Record> &records, const QMap<QString, Instant> &trackerKeys)
{
    for (const Record &record : records) {
        // A record whose id does not match its key was not written by Daybook, and would shadow the real
        // record.
        auto tracker = Tracker::from(record.fields);
        if (!tracker || record.deleted || tracker->id() != record.id)
            continue;
        tracker->record = record;
        m_trackers.insert(foldTrackerKey(tracker->key), *tracker);
    }
    for (const auto &[trackerKey, latestEntryAt] : trackerKeys.asKeyValueRange()) {
        Tracker &tracker = m_trackers[foldTrackerKey(trackerKey)];
        if (tracker.fields.isEmpty())
            tracker = Tracker::forKey(trackerKey);
        tracker.latestEntryAt = std::max(tracker.latestEntryAt.value_or(latestEntryAt), latestEntryAt);
    }
    numberDuplicateNames(m_trackers);
    QMultiMap<QString, Tracker> byName;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        if (tracker.isListed())
            byName.insert(foldText(tracker.name), tracker);
    }
    m_listed = byName.values();
}

QList<Tracker> TrackerList::listed() const { return m_listed; }

Tracker TrackerList::forKey(const QString &trackerKey) const
{
    const auto tracker = m_trackers.constFind(foldTrackerKey(trackerKey));
    return tracker == m_trackers.cend() ? Tracker::forKey(trackerKey) : *tracker;
}

std::optional<Tracker> TrackerList::findByName(const QString &name) const
{
    const QString folded = foldTrackerKey(name);
    // The sort key ignores more differences than foldTrackerKey(), so a range of trackers can have the same
    // key.
    const QString sortKey = foldText(name);
    const auto first =
        std::partition_point(m_listed.begin(), m_listed.end(),
                             [&sortKey](const Tracker &listed) { return foldText(listed.name) < sortKey; });
    for (auto tracker = first; tracker != m_listed.end() && foldText(tracker->name) == sortKey; ++tracker) {
        if (foldTrackerKey(tracker->name) == folded)
            return *tracker;
    }
    return std::nullopt;
}

Tracker TrackerList::resolve(const QString &name) const
{
    const auto named = findByName(name);
    return named ? *named : forKey(name);
}

Tracker TrackerList::prepareNew(Tracker definition) const
{
    for (int counter = 1;; ++counter) {
        const QString suffix = counter == 1 ? QString() : u' ' + QString::number(counter);
        const Tracker holder = forKey(fitTrackerName(definition.name, suffix));
        // A category without a record gets the definition if the user has entered its name.
        const bool isAvailable = holder.record ? !holder.isListed() && holder.hasSameStructure(definition)
                                               : counter == 1 || !holder.latestEntryAt;
        if (!isAvailable)
            continue;
        definition.key = holder.key;
        definition.record = holder.record;
        definition.latestEntryAt = holder.latestEntryAt;
        if (definition.color.isEmpty())
            definition.color = holder.color;
        return definition;
    }
}

} // namespace daybook
