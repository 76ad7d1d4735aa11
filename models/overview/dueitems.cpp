#include "models/overview/dueitems.h"

#include "models/checks/repeatedoccurrences.h"
#include "models/subjects/money/paymentmatcher.h"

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

/// Returns the entries of \p tracker that are near enough to \p open, which is sorted by date, to match one
/// of them.
Result<QList<Entry>> entriesAround(const EntrySource &source, const Tracker &tracker,
                                   const QList<Entry> &open)
{
    QList<Entry> entries;
    QDate unread;
    for (const Entry &item : open) {
        const DateRange period = daysOf(item.fields.occurrence.value_or(Occurrence()));
        if (period.to.addDays(maxBookingDelay) < unread)
            continue;
        // A later item can have a longer period, which starts earlier.
        const DateRange dates{std::max(unread, item.fields.recordedAt.date().addMonths(-1)),
                              period.to.addDays(maxBookingDelay)};
        TRY_ASSIGN(const QList<Entry> near, source.entries(tracker.id, dates));
        entries += near;
        unread = dates.to.addDays(1);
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
Result<void> addRepeatedOccurrences(const EntrySource &source, const Tracker &tracker, QList<Entry> near,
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
        TRY_ASSIGN(const QList<Entry> own, source.ruleEntries(tracker.id, rule.id));
        near += own;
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

Result<QList<DueItem>> dueItems(const EntrySource &source, const Tracker &tracker, QDate lastDay)
{
    QList<DueItem> items;
    if (!tracker.isActive() && !tracker.isMerged())
        return items;
    QList<Entry> open;
    for (const Recurrence &rule : tracker.recurrences) {
        TRY_ASSIGN(const auto settled, source.rulePeriods(tracker.id, rule.id));
        open += openEntries(tracker.id, rule, settled, lastDay);
    }
    QList<RecordId> ids(open.size());
    std::ranges::transform(open, ids.begin(), &Entry::id);
    TRY_ASSIGN(const QSet<RecordId> unavailable, source.unavailableIds(ids));
    open.removeIf([&unavailable](const Entry &entry) { return unavailable.contains(entry.id); });
    std::ranges::stable_sort(open, {}, [](const Entry &entry) { return entry.fields.recordedAt.date(); });
    for (const Entry &entry : std::as_const(open))
        items.append({entry.fields});

    TRY_ASSIGN(const QList<Entry> stored, entriesAround(source, tracker, open));
    QList<Entry> candidates = stored;
    for (Entry &candidate : candidates)
        candidate.fields.occurrence = tracker.ownOccurrence(candidate.fields);
    for (const QList<PaymentPair> pairs = matchPayments(tracker, open, candidates);
         const PaymentPair &pair : pairs)
        items[pair.expected].similar = stored[pair.actual];
    TRY(addRepeatedOccurrences(source, tracker, stored, items));
    return items;
}

} // namespace daybook
