#include "models/recurring/editing/recurrenceeditor.h"

#include "models/checks/repeatedoccurrences.h"
#include "models/recurring/ruleentries.h"
#include "models/store/entryqueries.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/text.h"

namespace daybook {

namespace {

/// Returns the whole period of \p item, so that it stays skipped if the rule gets another day. Returns only
/// its day if a change of the schedule has put other items into that period.
DateRange daysToSkip(const Recurrence &rule, const DueItem &item)
{
    const DateRange period = daysOf(item.occurrence());
    const QDate following = rule.next(item.day().addDays(1));
    const bool isAlone = rule.next(period.from) == item.day() && !period.contains(following);
    return isAlone ? period : DateRange{item.day(), item.day()};
}

/// Lets \p rule skip its new periods in the time that entries have settled under its \p previous schedule.
void keepPeriodsSettled(Recurrence &rule, const Recurrence &previous, const QSet<QString> &settled,
                        QDate today)
{
    const auto isOpenNow = [&](QDate day) { return !settled.contains(rule.occurrenceOn(day).period); };
    for (const QString &period : settled) {
        // The entry covers the days until the next scheduled one.
        const DateRange days = daysOf({rule.id, period});
        if (!days.isBounded())
            continue;
        const QDate scheduled = previous.next(days.from);
        const QDate end = std::max(days.to, previous.next(days.to.addDays(1)).addDays(-1));
        const QDate last = std::min(end, std::max(scheduled, today.addDays(-1)));
        for (QDate day = rule.next(days.from); day.isValid() && day <= last;
             day = rule.next(day.addDays(1))) {
            const Occurrence occurrence = rule.occurrenceOn(day);
            const QDate earlier = previous.next(daysOf(occurrence).from);
            const bool wasScheduled = earlier.isValid() && previous.occurrenceOn(earlier) == occurrence;
            if (isOpenNow(day) && !wasScheduled)
                rule.skip({day, day});
        }
    }
}

/// Stops the DueItem::redundantRuleId of \p item for as long as the other rule runs.
void stopRedundantRule(Tracker &tracker, const DueItem &item)
{
    const bool isOwn = item.redundantRuleId == item.occurrence().ruleId;
    const EntryFields &kept = isOwn ? item.similar->fields : item.entry;
    const auto rule = std::ranges::find(tracker.recurrences, item.redundantRuleId, &Recurrence::id);
    const auto other = std::ranges::find(tracker.recurrences, kept.occurrence->ruleId, &Recurrence::id);
    if (rule == tracker.recurrences.end() || other == tracker.recurrences.end())
        return;
    const QDate last = (isOwn ? item.entry : item.similar->fields).recordedAt.date();
    if (other->until.isValid())
        rule->skip({last.addDays(1), other->until});
    else if (rule->until.isNull() || last < rule->until)
        rule->until = last;
}

/// Returns the changes that skip \p items. Calls \p onSkipped with each item and its tracker.
Result<QList<RecordChange>> skipChanges(const RecordReader &reader, const QList<DueItem> &items,
                                        void (*onSkipped)(Tracker &, const DueItem &) = nullptr)
{
    TRY_ASSIGN(const auto stored, trackerRecords(reader));
    QList<RecordChange> changes;
    for (QList<Tracker> all = TrackerList(stored).all(); Tracker & tracker : all) {
        if (tracker.recurrences.isEmpty())
            continue;
        for (const DueItem &item : items) {
            const auto rule =
                std::ranges::find(tracker.recurrences, item.occurrence().ruleId, &Recurrence::id);
            if (rule == tracker.recurrences.end())
                continue;
            rule->skip(daysToSkip(*rule, item));
            if (onSkipped)
                onSkipped(tracker, item);
        }
        changes += settingChanges(tracker, {});
    }
    return changes;
}

} // namespace

Result<void> RecurrenceEditor::saveRecurrence(Tracker tracker, Recurrence rule)
{
    TRY_ASSIGN(const QDate day, m_store.today());
    const auto previous = std::ranges::find(tracker.recurrences, rule.id, &Recurrence::id);
    const bool isNew = previous == tracker.recurrences.end();
    // A rule can be ended even if its values no longer fit the tracker.
    if (EntryFields &entry = rule.terms.last().entry; isNew || entry != previous->terms.constLast().entry) {
        entry.recordedAt = day;
        TRY(checkText(entry.note, maximumNoteCodePoints, u"note")); // A rule is short, also in a journal.
        TRY_ASSIGN(const CheckedEntry checked, checkEntry(entry, tracker));
        entry = checked.fields();
    }
    if (isNew) {
        // The user has seen the running rules, and has chosen another name.
        for (const Recurrence &other : std::as_const(tracker.recurrences)) {
            if (other.isRunning(day) && mayRepeatEachOther(rule, other) &&
                !haveSameName(rule.terms.last().entry, other.terms.last().entry))
                rule.distinctFrom += other.id;
        }
        tracker.recurrences += rule;
    } else {
        TRY_ASSIGN(const auto settled, settledPeriods(m_store, rule.id));
        keepPeriodsSettled(rule, *previous, settled, day);
        *previous = rule;
    }
    if (!tracker.isActive() && tracker.inactiveSince.isNull())
        tracker.inactiveSince = day;
    return m_store.apply(MutationKind::Edit, trackerChanges(tracker));
}

Result<void> RecurrenceEditor::skipDueItems(const QList<DueItem> &items)
{
    TRY_ASSIGN(const auto changes, skipChanges(m_store, items));
    return m_store.apply(MutationKind::Edit, changes);
}

Result<void> RecurrenceEditor::useSimilarEntries(const QList<DueItem> &items)
{
    TRY_ASSIGN(const TrackerList trackers, m_store.trackers());
    QList<RecordChange> changes;
    QList<DueItem> repetitions;
    for (const DueItem &item : items) {
        if (!item.similar)
            continue;
        // Moving a recurring entry to this period would make its own period due.
        if (trackers.forId(item.entry.trackerId).ownOccurrence(item.similar->fields)) {
            repetitions += item;
            continue;
        }
        EntryFields settling = item.similar->fields;
        settling.occurrence = item.entry.occurrence;
        changes.append({item.similar->id, item.similar->fields, settling, entryCollection().name});
    }
    TRY_ASSIGN(const auto ruleChanges, skipChanges(m_store, repetitions, stopRedundantRule));
    return m_store.apply(MutationKind::Edit, changes + ruleChanges);
}

} // namespace daybook
