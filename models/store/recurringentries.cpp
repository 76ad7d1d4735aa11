#include "models/store/recurringentries.h"

namespace daybook {

namespace {

/// Limits the work if the clock is centuries ahead.
constexpr int maxRecurrenceDays = 20'000;

EntryFields occurrenceOn(QDate day, const Recurrence &rule, const TrackerList &trackers)
{
    EntryFields content = trackers.followMerges(rule.entry);
    content.recordedAt = dateWithoutTime(day, {}); // The same in every time zone.
    return asUntouched(content, rule.revision);
}

} // namespace

RecurringEntries::RecurringEntries(EntryStore &store, TrackerList trackers, QDate today)
    : m_store(&store),
      m_trackers(std::move(trackers)),
      m_today(today)
{
}

Result<RecurringEntries> RecurringEntries::open(EntryStore &store)
{
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    TRY_ASSIGN(const AccountSettings settings, store.settings());
    return RecurringEntries(store, trackers, Calendar(settings).dayAt(store.handle().clock->now()));
}

/// Omits the rules of archived and deleted trackers.
QList<Recurrence> RecurringEntries::activeRules() const
{
    QList<Recurrence> rules = m_trackers.recurrences();
    rules.removeIf([this](const Recurrence &rule) {
        const Tracker tracker = m_trackers.forKey(m_trackers.followMerges(rule.entry).trackerKey);
        return tracker.isArchived || (tracker.isHidden && !tracker.mergedInto);
    });
    return rules;
}

QList<Recurrence> RecurringEntries::rulesOf(const QString &key) const
{
    QList<Recurrence> rules = m_trackers.recurrences();
    for (Recurrence &rule : rules)
        rule.entry = m_trackers.followMerges(rule.entry);
    rules.removeIf([&](const Recurrence &rule) {
        return foldTrackerKey(rule.entry.trackerKey) != foldTrackerKey(key) ||
               rule.next(m_today.addDays(1)).isNull();
    });
    return rules;
}

Result<QList<Entry>> RecurringEntries::missingOccurrences(const EntryStore &store,
                                                          const TrackerList &trackers, const QString &key,
                                                          const DateRange &days)
{
    QList<Entry> missing;
    for (const Recurrence &rule : trackers.recurrences()) {
        if (foldTrackerKey(trackers.followMerges(rule.entry).trackerKey) != foldTrackerKey(key))
            continue;
        for (QDate day = rule.next(days.from); day.isValid() && day <= days.to;
             day = rule.next(day.addDays(1))) {
            const RecordId id = rule.occurrenceId(rule.periodUnit(), day);
            TRY_ASSIGN(const QList<IdState> states, store.idStates({id}));
            if (states.first() == IdState::Unused)
                missing.append({id, occurrenceOn(day, rule, trackers), false, {}, {}});
        }
    }
    return missing;
}

Result<void> RecurringEntries::addToPlan(const Recurrence &rule, Plan &plan) const
{
    // A later day of the current period matters too, because an earlier revision may have had an earlier day.
    QMap<RecordId, QDate> days;
    const QDate last = std::min(m_today, rule.from.addDays(maxRecurrenceDays));
    for (QDate day = rule.next(rule.from); day.isValid() && day <= last.addDays(31);
         day = rule.next(day.addDays(1)))
        days.insert(rule.occurrenceId(rule.periodUnit(), day), day);
    QSet<RecordId> candidates(days.keyBegin(), days.keyEnd());
    for (QDate day = rule.from; rule.revision > 0 && day <= last; day = day.addDays(1)) {
        for (const PeriodUnit unit : {PeriodUnit::Day, PeriodUnit::Week, PeriodUnit::Month})
            candidates += rule.occurrenceId(unit, day);
    }

    const QList<RecordId> ids = candidates.values();
    TRY_ASSIGN(const QList<IdState> states, m_store->idStates(ids));
    QList<RecordId> present;
    for (qsizetype i = 0; i < ids.size(); ++i) {
        const QDate day = days.value(ids[i]);
        if (states[i] == IdState::Present) {
            present += ids[i];
        } else if (states[i] == IdState::Unused && day.isValid() && day <= m_today &&
                   (day >= rule.skippedBefore || m_today < rule.skippedBefore)) {
            plan.additions.append({ids[i], occurrenceOn(day, rule, m_trackers)});
            plan.backlog = {plan.additions.size(),
                            plan.backlog.count == 0 ? day : std::min(day, plan.backlog.since), m_today};
        }
    }
    // Only an earlier revision yields. An occurrence of a later revision can arrive before its rule.
    TRY_ASSIGN(const QList<Entry> entries,
               readEntries(*m_store, rule.revision > 0 ? present : QList<RecordId>()));
    for (const Entry &entry : entries) {
        if (!entry.deleted && entry.sync.state != SyncState::Conflict &&
            entryDay(entry.fields.recordedAt, 0) >= rule.from &&
            untouchedRevision(entry.fields).value_or(rule.revision) < rule.revision)
            plan.changes.append({entry.id, entry.fields,
                                 days.contains(entry.id) ? std::optional<Fields>(occurrenceOn(
                                                               days.value(entry.id), rule, m_trackers))
                                                         : std::nullopt,
                                 entryCollection().name});
    }
    return {};
}

Result<void> RecurringEntries::write(const Plan &plan)
{
    TRY(m_store->apply(MutationKind::Edit, plan.changes));
    QList<NewRecord> additions = plan.additions;
    std::ranges::sort(additions, [](const NewRecord &a, const NewRecord &b) { return a.id < b.id; });
    TRY(m_store->insert(entryCollection().name, additions, {.ifOnServer = InsertPolicy::IfOnServer::Adopt}));
    return {};
}

Result<void> RecurringEntries::writeRule(const Recurrence &rule, const Recurrence *original)
{
    Tracker stored = m_trackers.forKey(rule.entry.trackerKey);
    Tracker edited = stored;
    stored.recurrences = original ? QList{*original} : QList<Recurrence>();
    edited.recurrences = {rule};
    return m_store->saveTrackerSettings(stored, edited);
}

Result<RecurringEntries::Backlog> RecurringEntries::backlogOf(const Recurrence &rule) const
{
    Plan plan;
    TRY(addToPlan(rule, plan));
    return plan.backlog;
}

Result<void> RecurringEntries::save(Recurrence rule, const Recurrence *original)
{
    TRY(entryCollection().check(rule.entry));
    rule.revision = original ? original->revision + 1 : 0;
    // The merge base must be the stored form, which rulesOf() may have converted.
    const QList<Recurrence> rules = m_trackers.recurrences();
    const auto stored = std::ranges::find(rules, rule.key, &Recurrence::key);
    if (original && stored != rules.end() && stored->revision == original->revision)
        original = &*stored;
    return m_store->transaction([&]() -> Result<void> {
        Plan plan;
        TRY(addToPlan(rule, plan));
        TRY(writeRule(rule, original));
        return write(plan);
    });
}

/// Returns true if it has resolved a conflict.
Result<bool> RecurringEntries::settleConflicts()
{
    TRY_ASSIGN(auto ids, m_store->entryIds({.sync = EntryFilter::Sync::Conflicts}));
    ids.removeIf([](const RecordId &id) { return !id.isDerived(); });
    // An edit and a deletion rank above every revision.
    static constexpr int userRank = std::numeric_limits<int>::max();
    const auto rankOf = [](const std::optional<Fields> &side) {
        return side ? untouchedRevision(EntryFields::from(*side)).value_or(userRank) : userRank;
    };
    bool isSettled = false;
    for (const RecordId &id : std::as_const(ids)) {
        TRY_ASSIGN(const RecordDetails details, m_store->details(id));
        const auto conflict = findConflict(details);
        if (!conflict || !conflict->serverVersion ||
            std::min(rankOf(conflict->local), rankOf(conflict->remote)) == userRank)
            continue;
        TRY(m_store->resolveConflict(
            {id,
             conflict->serverVersion,
             rankOf(conflict->local) > rankOf(conflict->remote) ? conflict->local : conflict->remote,
             {}}));
        isSettled = true;
    }
    return isSettled;
}

Result<RecurringEntries::Outcome> RecurringEntries::update(Answer answer)
{
    Outcome outcome;
    if (m_trackers.recurrences().isEmpty())
        return outcome;
    TRY_ASSIGN(outcome.isChanged, settleConflicts());
    const QList<Recurrence> rules = activeRules();
    const auto createPlan = [&]() -> Result<Plan> {
        Plan plan;
        for (const Recurrence &rule : rules)
            TRY(addToPlan(rule, plan));
        if (plan.backlog.isLarge() && answer != Answer::Create) {
            outcome.unconfirmed = plan.backlog;
            plan.additions.clear();
        }
        return plan;
    };
    TRY_ASSIGN(const Plan preview, createPlan());
    const bool skips = answer == Answer::Skip && preview.backlog.isLarge();
    if (preview.additions.isEmpty() && preview.changes.isEmpty() && !skips)
        return outcome;
    // Plan again under the write lock, so that no edit can arrive in between.
    TRY(m_store->transaction([&]() -> Result<void> {
        TRY_ASSIGN(const Plan plan, createPlan());
        for (const Recurrence &rule : skips ? rules : QList<Recurrence>()) {
            TRY_ASSIGN(const Backlog backlog, backlogOf(rule));
            Recurrence later = rule;
            later.skippedBefore = m_today;
            if (backlog.count > 0)
                TRY(writeRule(later, &rule));
        }
        return write(plan);
    }));
    return Outcome{true, skips ? Backlog() : outcome.unconfirmed};
}

} // namespace daybook
