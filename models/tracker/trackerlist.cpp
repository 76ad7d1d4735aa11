#include "models/tracker/trackerlist.h"

#include "models/tracker/trackermapping.h"
#include "sync/core/textsearch.h"

#include <QHash>
#include <QSet>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Makes the titles of the listed \p trackers unique. The order of the keys is the same on all devices.
void numberNamesakes(QMap<QString, Tracker> &trackers)
{
    QSet<QString> titles;
    QList<Tracker *> namesakes;
    for (const bool isHidden : {false, true}) { // A merged or deleted tracker never takes the plain name.
        for (Tracker &tracker : trackers) {
            if (!tracker.isListed() || tracker.isHidden != isHidden)
                continue;
            const QString name = foldTrackerKey(tracker.name);
            if (titles.contains(name))
                namesakes += &tracker;
            titles += name;
        }
    }
    QHash<QString, int> lastNumbers;
    for (Tracker *tracker : std::as_const(namesakes)) {
        int &number = lastNumbers[foldTrackerKey(tracker->name)];
        do
            tracker->namesakeNumber = number = std::max(number, 1) + 1;
        while (titles.contains(foldTrackerKey(tracker->title())) && !tracker->name.isEmpty());
    }
}

/// Returns the position as the digits of a hexadecimal fraction. It follows from the name unless the user has
/// moved the tracker, so a move changes only one record.
QByteArray positionOf(const Tracker &tracker)
{
    if (!tracker.position.isEmpty())
        return tracker.position.toLatin1();
    return foldText(tracker.name).toUtf8().toHex() + "00" +
           QByteArray::number(tracker.namesakeNumber + 1, 16).rightJustified(4, '0') + '8';
}

/// Returns a fraction between \p lower and \p upper. An empty \p upper means 1.
QByteArray positionBetween(const QByteArray &lower, const QByteArray &upper)
{
    QByteArray digits;
    for (bool isBounded = lower < upper;;) {
        const int low = lower.mid(digits.size(), 1).toInt(nullptr, 16);
        const int high =
            isBounded && digits.size() < upper.size() ? upper.mid(digits.size(), 1).toInt(nullptr, 16) : 16;
        if (high - low > 1)
            return digits + QByteArray::number((low + high) / 2, 16);
        digits += QByteArray::number(low, 16);
        isBounded = isBounded && high == low;
    }
}

} // namespace

TrackerList::TrackerList(const QList<Record> &records, const QMap<QString, Instant> &trackerKeys)
{
    QList<Fields> targets;
    for (const Record &record : records) {
        if (!record.deleted && record.collection.name == trackerSettingCollection().name) {
            targets += record.fields;
            continue;
        }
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
    for (const Fields &target : std::as_const(targets)) {
        if (const auto tracker = m_trackers.find(target.get<QString>(u"tracker"_s));
            tracker != m_trackers.end())
            tracker->addSetting(target);
    }
    numberNamesakes(m_trackers);
    QMultiMap<std::pair<QString, int>, Tracker> byName;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        if (tracker.isListed())
            byName.insert({foldText(tracker.name), tracker.namesakeNumber}, tracker);
    }
    m_listed = byName.values();
}

QList<Tracker> TrackerList::ordered() const
{
    const auto isArranged = [](const Tracker &tracker) {
        return !tracker.group.isEmpty() || !tracker.position.isEmpty();
    };
    if (std::ranges::none_of(m_listed, isArranged))
        return m_listed;
    QMap<std::tuple<QString, QByteArray, QString>, Tracker> sorted;
    for (const Tracker &tracker : m_listed)
        sorted.insert({foldTrackerKey(tracker.group), positionOf(tracker), tracker.key}, tracker);
    return sorted.values();
}

std::optional<Tracker> TrackerList::moved(Tracker tracker, int step) const
{
    QList<Tracker> group = ordered();
    group.removeIf([&tracker](const Tracker &other) {
        return other.isArchived != tracker.isArchived ||
               foldTrackerKey(other.group) != foldTrackerKey(tracker.group);
    });
    const qsizetype index = std::ranges::find(group, tracker.key, &Tracker::key) - group.begin();
    if (index == group.size() || index + step < 0 || index + step == group.size())
        return {};
    group.remove(index);
    const qsizetype next = index + step;
    tracker.position =
        QString::fromLatin1(positionBetween(next > 0 ? positionOf(group.at(next - 1)) : QByteArray(),
                                            next < group.size() ? positionOf(group.at(next)) : QByteArray()));
    return tracker;
}

QMap<QString, QString> TrackerList::titles() const
{
    QMap<QString, QString> result;
    for (const auto &[key, tracker] : m_trackers.asKeyValueRange()) {
        if (!tracker.name.isEmpty())
            result.insert(key, tracker.title());
    }
    return result;
}

QList<Recurrence> TrackerList::recurrences() const
{
    QList<Recurrence> rules;
    for (const Tracker &tracker : m_trackers)
        rules += tracker.recurrences;
    return rules;
}

Tracker TrackerList::forKey(const QString &trackerKey) const
{
    const auto tracker = m_trackers.constFind(foldTrackerKey(trackerKey));
    return tracker == m_trackers.cend() ? Tracker::forKey(trackerKey) : *tracker;
}

QList<Tracker> TrackerList::named(const QString &name) const
{
    const QString folded = foldTrackerKey(name);
    // The sort key ignores more differences than foldTrackerKey(), so a range of trackers can have the same
    // key.
    const QString sortKey = foldText(name);
    const auto first =
        std::partition_point(m_listed.begin(), m_listed.end(),
                             [&sortKey](const Tracker &listed) { return foldText(listed.name) < sortKey; });
    QList<Tracker> found;
    for (auto tracker = first; tracker != m_listed.end() && foldText(tracker->name) == sortKey; ++tracker) {
        if (foldTrackerKey(tracker->name) == folded)
            found += *tracker;
    }
    return found;
}

std::optional<Tracker> TrackerList::findByTitle(const QString &title) const
{
    for (const QString &name : {title, title.left(title.lastIndexOf(" ("_L1))}) {
        for (const Tracker &tracker : named(name)) {
            if (name.isEmpty() || foldTrackerKey(tracker.title()) == foldTrackerKey(title))
                return tracker;
        }
    }
    return {};
}

QList<Tracker> TrackerList::candidatesFor(const QString &name) const
{
    const QString folded = foldTrackerKey(name);
    QList<Tracker> found = named(name);
    found.removeIf([](const Tracker &tracker) { return tracker.mergedInto.has_value(); });
    if (!found.isEmpty())
        return found;
    // The number in a title is not stable, so a title means all trackers with its name.
    if (const auto titled = findByTitle(name); titled && titled->namesakeNumber > 0)
        return named(titled->name);
    const auto id = RecordId::fromString(name);
    for (const Tracker &tracker : m_trackers) {
        if ((tracker.mergedInto && foldTrackerKey(tracker.name) == folded) || (id && tracker.id() == id))
            found += tracker;
    }
    if (found.isEmpty() && (m_trackers.contains(folded) || name.isEmpty()))
        found += forKey(name);
    return found;
}

QStringList TrackerList::originsOf(const QString &trackerKey) const
{
    QStringList keys = {trackerKey};
    for (qsizetype i = 0; i < keys.size(); ++i) {
        for (const Tracker &tracker : m_trackers) {
            if (tracker.mergedInto && foldTrackerKey(*tracker.mergedInto) == foldTrackerKey(keys[i]) &&
                !keys.contains(tracker.key, Qt::CaseInsensitive))
                keys += tracker.key;
        }
    }
    return keys;
}

EntryFields TrackerList::followMerges(EntryFields entry) const
{
    const EntryFields original = entry;
    QList<RecordId> visited;
    for (Tracker source = forKey(entry.trackerKey); source.mergedInto; source = forKey(entry.trackerKey)) {
        if (visited.contains(source.id()))
            return original;
        visited += source.id();
        const auto moved = TrackerMapping::recorded(source, forKey(*source.mergedInto)).apply(entry);
        if (!moved)
            break;
        entry = *moved;
    }
    return entry;
}

Tracker newTracker(Tracker definition, Random &random)
{
    Tracker tracker{.key = uniqueKey(definition.name, random),
                    .name = definition.name,
                    .color = definition.color.isEmpty() ? Tracker::forKey(definition.name).color
                                                        : definition.color,
                    .kind = definition.kind,
                    .fields = std::move(definition.fields),
                    .targetPeriod = definition.targetPeriod,
                    .defaultValue = definition.defaultValue,
                    .reminder = definition.reminder,
                    .targetDays = definition.targetDays,
                    .monthStartDay = definition.monthStartDay,
                    .calculatedFields = definition.calculatedFields,
                    .skippedDays = definition.skippedDays,
                    .group = definition.group,
                    .person = definition.person,
                    .isJournal = definition.isJournal,
                    .isArchived = definition.isArchived};
    for (TrackerField &field : tracker.fields) {
        field.targetHistory.clear();
        field.disputedUnit.clear();
    }
    return tracker;
}

bool isAvailableOnPhone(const Tracker &tracker)
{
    return !tracker.key.isEmpty() && !tracker.isArchived && !tracker.isHidden;
}

QStringList phoneGrants(const QList<Tracker> &trackers, bool includesAll)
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
