#include "models/recurring/editing/recurrenceeditor.h"

#include "models/recurring/dueitems.h"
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
    TRY_ASSIGN(const auto stored, trackerRecords(m_store));
    QList<RecordChange> changes;
    for (QList<Tracker> all = TrackerList(stored).all(); Tracker & tracker : all) {
        if (tracker.recurrences.isEmpty())
            continue;
        for (const DueItem &item : items) {
            const auto rule =
                std::ranges::find(tracker.recurrences, item.occurrence().ruleId, &Recurrence::id);
            if (rule != tracker.recurrences.end())
                rule->skip(daysToSkip(*rule, item));
        }
        changes += settingChanges(tracker, {});
    }
    return m_store.apply(MutationKind::Edit, changes);
}

Result<void> RecurrenceEditor::useSimilarEntries(const QList<DueItem> &items)
{
    QList<RecordChange> changes;
    for (const DueItem &item : items) {
        if (!item.similar)
            continue;
        EntryFields settling = item.similar->fields;
        settling.occurrence = item.entry.occurrence;
        changes.append({item.similar->id, item.similar->fields, settling, entryCollection().name});
    }
    return m_store.apply(MutationKind::Edit, changes);
}

} // namespace daybook
