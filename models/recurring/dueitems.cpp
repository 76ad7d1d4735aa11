#include "models/recurring/dueitems.h"

#include "models/checks/repeatedoccurrences.h"
#include "models/entry/entryscan.h"
#include "models/query/entryfilter.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/tracker/editing/trackermerge.h"

#include <DaybookSync/RecordReader>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxItemsPerRule = 1000;

QList<Entry> openEntries(const RecordId &trackerId, const Recurrence &rule, QSet<QString> settled,
                         QDate lastDay)
{
    QList<Entry> open;
    for (QDate day = rule.next(rule.start());
         day.isValid() && day <= lastDay && open.size() < maxItemsPerRule; day = rule.next(day.addDays(1))) {
        const Occurrence occurrence = rule.occurrenceOn(day);
        if (rule.isSkipped(day) || settled.contains(occurrence.period))
            continue;
        settled += occurrence.period; // Two terms can have a day in one period.
        EntryFields entry = rule.termOn(day).entry;
        entry.trackerId = trackerId;
        entry.recordedAt = day;
        entry.occurrence = occurrence;
        open.append({occurrence.entryId(), entry});
    }
    return open;
}

/// Removes the items whose entry this device has deleted while another has changed it. The conflict decides
/// about them.
Result<void> removeDisputed(const RecordReader &reader, QList<Entry> &open)
{
    QList<RecordId> ids(open.size());
    std::ranges::transform(open, ids.begin(), &Entry::id);
    TRY_ASSIGN(const auto records, reader.recordsById(entryCollection().name, ids));
    for (const Record &record : records) {
        if (record.sync.state == SyncState::Conflict)
            open.removeIf([&record](const Entry &entry) { return entry.id == record.id; });
    }
    return {};
}

/// Returns the entries of \p tracker that are near enough to \p open, which is sorted by date, to match one
/// of them.
Result<QList<Entry>> entriesAround(const RecordReader &reader, const Tracker &tracker,
                                   const QList<Entry> &open)
{
    QList<Entry> entries;
    QDate unread;
    for (const Entry &item : open) {
        const DateRange period = daysOf(item.fields.occurrence.value_or(Occurrence()));
        if (period.to.addDays(maxBookingDelay) < unread)
            continue;
        // A later item can have a longer period, which starts earlier.
        const EntryFilter filter{.trackerId = tracker.id,
                                 .from = std::max(unread, item.fields.recordedAt.date().addMonths(-1)),
                                 .to = period.to.addDays(maxBookingDelay)};
        TRY_ASSIGN(const auto records, reader.records(filter.toQuery({.direction = Qt::AscendingOrder})));
        for (const Record &record : records)
            entries += Entry::from(record);
        unread = filter.to.addDays(1);
    }
    return entries;
}

/// Returns the newer of the rules of \p item and its similar entry if both make equal entries due from now
/// on.
RecordId redundantRuleOf(const Tracker &tracker, const DueItem &item)
{
    const auto ruleOf = [&tracker](const EntryFields &entry) -> const Recurrence & {
        return *std::ranges::find(tracker.recurrences, entry.occurrence->ruleId, &Recurrence::id);
    };
    const Recurrence &own = ruleOf(item.entry);
    const Recurrence &other = ruleOf(item.similar->fields);
    const Recurrence::Term &first = own.terms.last();
    const Recurrence::Term &second = other.terms.last();
    const QDate last = daysOf(item.occurrence()).to;
    const bool isRedundant = own.id != other.id && own.isRunning(last) && other.isRunning(last) &&
                             first.entry.values == second.entry.values &&
                             first.schedule.interval == second.schedule.interval &&
                             first.schedule.isMonthly() == second.schedule.isMonthly() &&
                             (first.schedule.isMonthly() || first.schedule == second.schedule);
    return isRedundant ? std::max(own.id, other.id) : RecordId();
}

/// Gives each of \p items the recurring entry or the other item that it repeats, unless it has a similar
/// entry. \p near has the entriesAround() the items.
Result<void> addRepeatedOccurrences(const RecordReader &reader, const Tracker &tracker, QList<Entry> near,
                                    QList<DueItem> &items)
{
    if (items.isEmpty())
        return {};
    // An entry of any period can show that two rules are both real.
    for (const Recurrence &rule : tracker.recurrences) {
        if (std::ranges::none_of(tracker.recurrences, std::bind_front(mayRepeatEachOther, std::cref(rule))))
            continue;
        near.removeIf([&rule](const Entry &entry) {
            return entry.fields.occurrence && entry.fields.occurrence->ruleId == rule.id;
        });
        TRY_ASSIGN(const auto records, reader.records(entriesOfRule(rule.id)));
        for (const Record &record : records)
            near += Entry::from(record);
    }
    const qsizetype firstItem = near.size();
    for (const DueItem &item : std::as_const(items))
        near.append({{}, item.entry});
    for (const QList<PaymentPair> pairs = matchOccurrences(tracker, near); const PaymentPair &pair : pairs) {
        if (pair.actual < firstItem || items.at(pair.actual - firstItem).similar)
            continue;
        DueItem &item = items[pair.actual - firstItem];
        item.similar = near.at(pair.expected);
        item.redundantRuleId = redundantRuleOf(tracker, item);
    }
    return {};
}

} // namespace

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

Result<QList<DueItem>> dueItems(const RecordReader &reader, const Tracker &tracker, QDate lastDay)
{
    QList<DueItem> items;
    if (!tracker.isActive() && !tracker.isMerged())
        return items;
    QList<Entry> open;
    for (const Recurrence &rule : tracker.recurrences) {
        TRY_ASSIGN(const auto settled, settledPeriods(reader, rule.id));
        open += openEntries(tracker.id, rule, settled, lastDay);
    }
    TRY(removeDisputed(reader, open));
    std::ranges::stable_sort(open, {}, [](const Entry &entry) { return entry.fields.recordedAt.date(); });
    for (const Entry &entry : std::as_const(open))
        items.append({entry.fields});

    TRY_ASSIGN(const QList<Entry> stored, entriesAround(reader, tracker, open));
    QList<Entry> candidates = stored;
    for (Entry &candidate : candidates)
        candidate.fields.occurrence = tracker.ownOccurrence(candidate.fields);
    for (const QList<PaymentPair> pairs = matchPayments(tracker, open, candidates);
         const PaymentPair &pair : pairs)
        items[pair.expected].similar = stored[pair.actual];
    TRY(addRepeatedOccurrences(reader, tracker, stored, items));
    return items;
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
