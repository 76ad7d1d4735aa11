#include "models/recurring/ruleentries.h"

#include "models/entry/entryscan.h"
#include "models/tracker/editing/trackermerge.h"

#include <DaybookSync/RecordReader>

using namespace Qt::StringLiterals;

namespace daybook {

Query entriesOfRule(const RecordId &ruleId)
{
    return Query(entryCollection().name).where(u"rule"_s, Query::Equal, ruleId.toString());
}

Result<QSet<QString>> settledPeriods(const RecordReader &reader, const RecordId &ruleId)
{
    TRY_ASSIGN(auto rows, reader.cursor(entriesOfRule(ruleId), {u"period"_s}));
    for (QSet<QString> periods;;) {
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            return periods;
        if (const auto *period = std::get_if<QString>(&rows.value(0)))
            periods += *period;
    }
}

Result<QList<Entry>> entriesWithFormerValues(const RecordReader &reader, const Recurrence &original,
                                             const Recurrence &edited)
{
    TRY_ASSIGN(const auto records, reader.records(entriesOfRule(edited.id).orderBy(sortKeyField)));
    QList<Entry> entries;
    for (const Record &record : records) {
        const Entry entry = Entry::from(record);
        const DateRange period = daysOf(entry.fields.occurrence.value_or(Occurrence()));
        const QDate day = period.isBounded() ? original.next(period.from) : QDate();
        if (day.isNull())
            continue;
        const EntryValues &values = edited.termOn(day).entry.values;
        if (values != original.termOn(day).entry.values && values != entry.fields.values)
            entries += entry;
    }
    return entries;
}

Result<QList<RecordId>> recurringDuplicates(const RecordReader &reader, const TrackerMapping &mapping)
{
    const auto entriesByPeriod = [&reader](const Tracker &tracker,
                                           const RecordId &ruleId) -> Result<QMap<QString, Entry>> {
        TRY_ASSIGN(const auto records, reader.records(entriesOfRule(ruleId)));
        QMap<QString, Entry> entries;
        for (const Record &record : records) {
            if (const Entry entry = Entry::from(record); entry.fields.trackerId == tracker.id)
                entries.insert(entry.fields.occurrence->period, entry);
        }
        return entries;
    };
    // The kept entry is the one with a bank row, or else with more text.
    const auto rank = [](const Entry &entry) {
        return std::tuple(entry.hasImportedRow(), entry.fields.note.size() + entry.fields.label.size(),
                          entry.id);
    };
    QList<RecordId> duplicates;
    for (const auto rules = TrackerMerge::of(mapping).droppedRules;
         const auto &[inTarget, inSource] : rules.asKeyValueRange()) {
        TRY_ASSIGN(const auto sources, entriesByPeriod(mapping.source, inSource));
        TRY_ASSIGN(const auto targets, entriesByPeriod(mapping.target, inTarget));
        for (const auto &[period, entry] : sources.asKeyValueRange()) {
            const auto moved = mapping.apply(entry.fields);
            if (const auto twin = targets.constFind(period);
                twin != targets.cend() && moved && moved->values == twin->fields.values)
                duplicates += rank(entry) < rank(*twin) ? entry.id : twin->id;
        }
    }
    return duplicates;
}

} // namespace daybook
