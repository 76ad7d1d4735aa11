#include "models/conversion/knowndefinitions.h"

#include "models/conversion/version2rules.h"

namespace daybook {

using namespace Qt::StringLiterals;

KnownDefinitions::KnownDefinitions(const TrackerList &trackers)
{
    for (const QList<Tracker> all = trackers.all(); const Tracker &tracker : all)
        m_trackers.insert(tracker.id, Version2Tracker::fromConverted(tracker));
}

Fields KnownDefinitions::completed(const Fields &entry) const
{
    EntryFields content = EntryFields::from(entry);
    const auto tracker = m_trackers.constFind(content.trackerId);
    if (tracker == m_trackers.cend())
        return entry;
    const EntryValues values = std::exchange(content.values, tracker->completed(content.values));
    return values == content.values ? entry : Fields(content);
}

std::optional<Occurrence> KnownDefinitions::occurrenceOf(const RecordId &id, const Fields &entry) const
{
    const QDate firstDay = Version2Rules::firstDayOf(id);
    if (firstDay.isNull() || entry.contains(u"rule"_s))
        return {};
    const EntryFields content = EntryFields::from(completed(entry));
    const auto tracker = m_trackers.constFind(content.trackerId);
    if (tracker == m_trackers.cend())
        return {};
    std::optional<Occurrence> best;
    int bestScore = 0;
    for (const Recurrence &rule : tracker->tracker().recurrences) {
        const QDate day = rule.next(firstDay);
        if (rule.id.uuid().version() != QUuid::Sha1 || day.isNull()) // A later version has added the rule.
            continue;
        const EntryFields &scheduled = rule.termOn(day).entry;
        const int score = int(!content.note.isEmpty() && content.note == scheduled.note) +
                          int(content.values == scheduled.values && content.recordedAt.date() == day);
        if (score > bestScore && daysOf(rule.occurrenceOn(day)).from == firstDay) {
            best = rule.occurrenceOn(day);
            bestScore = score;
        }
    }
    return best;
}

void KnownDefinitions::complete(QList<CarriedRecord> &records) const
{
    records.removeIf([this](const CarriedRecord &record) {
        return record.relation == CarriedRecord::Relation::Original && m_trackers.contains(record.id);
    });
    const bool hasRules =
        std::ranges::count(records, recurrenceCollection().name, &CarriedRecord::collection) > 0;
    for (CarriedRecord &record : records) {
        if (record.collection != entryCollection().name || !record.local)
            continue;
        const auto occurrence =
            hasRules ? std::nullopt : occurrenceOf(record.id, record.server.value_or(*record.local));
        for (std::optional<Fields> *state : {&record.local, &record.server}) {
            if (*state)
                *state = occurrence ? withOccurrence(completed(**state), *occurrence) : completed(**state);
        }
        if (occurrence)
            record.id = occurrence->entryId();
    }
}

Fields withOccurrence(const Fields &entry, const Occurrence &occurrence)
{
    EntryFields content = EntryFields::from(entry);
    content.occurrence = occurrence;
    return content;
}

} // namespace daybook
