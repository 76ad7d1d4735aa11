#include "models/tracker/trackerlist.h"

#include "models/tracker/trackermapping.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

#include <QHash>
#include <QSet>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Makes the titles of the listed \p trackers unique. The oldest keeps the plain name.
void numberNamesakes(QMap<RecordId, Tracker> &trackers)
{
    QSet<QString> titles;
    QList<Tracker *> namesakes;
    for (const bool isRemoved : {false, true}) { // A merged or deleted tracker never takes the plain name.
        for (Tracker &tracker : trackers) {
            if (!isListed(tracker) || tracker.isRemoved() != isRemoved)
                continue;
            const QString name = foldCase(tracker.name);
            if (titles.contains(name))
                namesakes += &tracker;
            titles += name;
        }
    }
    QHash<QString, int> lastNumbers;
    for (Tracker *tracker : std::as_const(namesakes)) {
        int &number = lastNumbers[foldCase(tracker->name)];
        do {
            number = std::max(number, 1) + 1;
            tracker->stored.namesakeNumber = number;
        } while (titles.contains(foldCase(tracker->title())));
    }
}

/// Returns the position as the digits of a hexadecimal fraction. It follows from the name unless the user has
/// moved the tracker, so a move changes only one record.
QByteArray positionOf(const Tracker &tracker)
{
    if (!tracker.position.isEmpty())
        return tracker.position.toLatin1();
    return foldText(tracker.name).toUtf8().toHex() + "00" +
           QByteArray::number(tracker.stored.namesakeNumber + 1, 16).rightJustified(4, '0') + '8';
}

/// Returns a fraction between \p lower and \p upper. An empty \p upper means 1.
QByteArray positionBetween(const QByteArray &lower, const QByteArray &upper)
{
    QByteArray digits;
    for (bool isBounded = lower < upper;;) {
        const int low = lower.mid(digits.size(), 1).toInt(nullptr, 16);
        const bool hasUpperDigit = isBounded && digits.size() < upper.size();
        const int high = hasUpperDigit ? upper.mid(digits.size(), 1).toInt(nullptr, 16) : 16;
        if (high - low > 1)
            return digits + QByteArray::number((low + high) / 2, 16);
        digits += QByteArray::number(low, 16);
        isBounded = isBounded && high == low;
    }
}

} // namespace

TrackerList::TrackerList(const QList<Record> &records, const QList<EntryFields> &latestEntries)
{
    QList<Record> settings;
    for (const Record &record : records) {
        if (record.deleted)
            continue;
        if (record.collection.name == trackerCollection().name)
            m_trackers.insert(record.id, decodeTracker(record));
        else
            settings += record;
    }
    for (const EntryFields &entry : latestEntries) {
        if (!m_trackers.contains(entry.trackerId))
            m_trackers.insert(entry.trackerId, Tracker::placeholder(entry.trackerId, entry.values));
        m_trackers[entry.trackerId].stored.latestEntryAt = entry.recordedAt;
    }
    for (const Record &setting : std::as_const(settings)) {
        const auto id = RecordId::fromString(setting.fields.get<QString>(u"tracker"_s));
        if (const auto tracker = m_trackers.find(id.value_or(RecordId()));
            tracker != m_trackers.end() && tracker->stored.record)
            addStoredSetting(*tracker, setting);
    }
    for (Tracker &tracker : m_trackers)
        removeReplacedTargets(tracker);
    moveLateRules();
    numberNamesakes(m_trackers);
    QMultiMap<std::pair<QString, int>, Tracker> byName;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        if (isListed(tracker))
            byName.insert({foldText(tracker.name), tracker.stored.namesakeNumber}, tracker);
    }
    m_listed = byName.values();
}

/// Gives the rules that an offline device has added to a merged tracker, or has changed there, to its target.
/// Their merge bases still name the merged tracker, so saving the target stores the move.
void TrackerList::moveLateRules()
{
    for (Tracker &source : m_trackers) {
        if (!source.isMerged())
            continue;
        for (const QList<Recurrence> rules = source.recurrences; Recurrence rule : rules) {
            QSet<RecordId> targetIds;
            for (Recurrence::Term &term : rule.terms) {
                const EntryFields moved = followMerges({.trackerId = source.id, .values = term.entry.values});
                term.entry.values = moved.values;
                targetIds += moved.trackerId;
            }
            const auto target = m_trackers.find(*targetIds.cbegin());
            if (targetIds.size() > 1 || target == m_trackers.end() || !target->stored.record ||
                target->isRemoved())
                continue;
            target->recurrences += rule;
            target->stored.rules.insert(rule.id, source.stored.rules.take(rule.id));
            source.recurrences.removeIf([&rule](const Recurrence &own) { return own.id == rule.id; });
        }
    }
}

QList<Tracker> TrackerList::ordered() const
{
    const auto isArranged = [](const Tracker &tracker) {
        return !tracker.group.isEmpty() || !tracker.position.isEmpty();
    };
    if (std::ranges::none_of(m_listed, isArranged))
        return m_listed;
    QMap<std::tuple<QString, QByteArray, RecordId>, Tracker> sorted;
    for (const Tracker &tracker : m_listed)
        sorted.insert({foldCase(tracker.group), positionOf(tracker), tracker.id}, tracker);
    return sorted.values();
}

std::optional<Tracker> TrackerList::moved(Tracker tracker, int step) const
{
    QList<Tracker> group = ordered();
    group.removeIf([&tracker](const Tracker &other) {
        return other.isArchived() != tracker.isArchived() || foldCase(other.group) != foldCase(tracker.group);
    });
    const qsizetype index = std::ranges::find(group, tracker.id, &Tracker::id) - group.begin();
    if (index == group.size() || index + step < 0 || index + step == group.size())
        return {};
    group.remove(index);
    const qsizetype next = index + step;
    const QByteArray lower = next > 0 ? positionOf(group.at(next - 1)) : QByteArray();
    const QByteArray upper = next < group.size() ? positionOf(group.at(next)) : QByteArray();
    tracker.position = QString::fromLatin1(positionBetween(lower, upper));
    return tracker;
}

Tracker TrackerList::forId(const RecordId &id) const
{
    const auto tracker = m_trackers.constFind(id);
    return tracker == m_trackers.cend() ? Tracker::placeholder(id) : *tracker;
}

QList<Tracker> TrackerList::named(const QString &name) const
{
    const QString folded = foldCase(name);
    // The sort key ignores more differences than foldCase(), so a range of trackers can have the same
    // key.
    const QString sortKey = foldText(name);
    const auto first =
        std::partition_point(m_listed.begin(), m_listed.end(),
                             [&sortKey](const Tracker &listed) { return foldText(listed.name) < sortKey; });
    QList<Tracker> found;
    for (auto tracker = first; tracker != m_listed.end() && foldText(tracker->name) == sortKey; ++tracker) {
        if (foldCase(tracker->name) == folded)
            found += *tracker;
    }
    return found;
}

std::optional<Tracker> TrackerList::findByTitle(const QString &title) const
{
    for (const QString &name : {title, title.left(title.lastIndexOf(" ("_L1))}) {
        for (const Tracker &tracker : named(name)) {
            if (foldCase(tracker.title()) == foldCase(title))
                return tracker;
        }
    }
    return {};
}

QList<Tracker> TrackerList::candidatesFor(const QString &name) const
{
    const QString folded = foldCase(name);
    QList<Tracker> found = named(name);
    found.removeIf([](const Tracker &tracker) { return tracker.isMerged(); });
    if (!found.isEmpty())
        return found;
    // The number in a title is not stable, so a title means all trackers with its name.
    if (const auto titled = findByTitle(name); titled && titled->stored.namesakeNumber > 0)
        return named(titled->name);
    const auto id = RecordId::fromString(name);
    for (const Tracker &tracker : m_trackers) {
        if ((tracker.isMerged() && foldCase(tracker.name) == folded) || tracker.id == id)
            found += tracker;
    }
    if (found.isEmpty() && (name.isEmpty() || id == defaultTracker().id))
        found += forId(defaultTracker().id);
    return found;
}

QList<RecordId> TrackerList::originsOf(const RecordId &trackerId) const
{
    QList<RecordId> ids{trackerId};
    for (qsizetype i = 0; i < ids.size(); ++i) {
        for (const Tracker &tracker : m_trackers) {
            if (tracker.isMerged() && tracker.mergedInto == ids[i] && !ids.contains(tracker.id))
                ids += tracker.id;
        }
    }
    return ids;
}

EntryFields TrackerList::followMerges(EntryFields entry) const
{
    const EntryFields original = entry;
    QList<RecordId> visited;
    for (Tracker source = forId(entry.trackerId); source.isMerged(); source = forId(entry.trackerId)) {
        if (visited.contains(source.id))
            return original;
        visited += source.id;
        const auto moved = TrackerMapping::recorded(source, forId(source.mergedInto)).apply(entry);
        if (!moved)
            break;
        entry = *moved;
    }
    return entry;
}

bool isListed(const Tracker &tracker)
{
    if (!tracker.isRemoved() || tracker.stored.latestEntryAt)
        return true;
    return tracker.isMerged() && (!tracker.stored.settings.isEmpty() || !tracker.stored.rules.isEmpty() ||
                                  !uncopiedProperties(tracker).isEmpty());
}

Tracker newTracker(Tracker definition, Instant now, Random &random)
{
    Tracker tracker = std::move(definition);
    tracker.id = RecordId::timeOrdered(random, now);
    if (tracker.color.isEmpty())
        tracker.color =
            trackerColors().at(qChecksum(foldCase(tracker.name).toUtf8()) % trackerColors().size());
    if (tracker.isRemoved())
        tracker.setState(TrackerState::Active, {});
    for (TrackerField &field : tracker.fields) {
        field.hasHadOtherUnit = false;
        field.sensors.clear();
    }
    tracker.recurrences.clear();
    tracker.position.clear();
    tracker.distinctFrom.clear();
    tracker.stored = {};
    return tracker;
}

bool isAvailableOnPhone(const Tracker &tracker) { return tracker.stored.record && tracker.isActive(); }

QStringList phoneGrants(const QList<Tracker> &trackers, bool includesAll, PhoneReading reading)
{
    QStringList grants;
    if (reading != PhoneReading::None)
        grants += readGrant;
    if (reading == PhoneReading::Figures)
        grants += figuresGrant;
    if (includesAll)
        return grants << allTrackersGrant;
    for (const Tracker &tracker : trackers)
        grants += trackerGrantPrefix + tracker.id.toString();
    return grants;
}

} // namespace daybook
