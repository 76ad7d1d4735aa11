#include "models/store/recurringentries.h"

#include "models/tracker/trackersettings.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Limits the work if the clock is centuries ahead.
constexpr int maxRecurrenceDays = 20'000;
/// Keeps the record of a rule within the size limit.
constexpr qsizetype maxDeletedDays = 500;
/// Limits the time for which other connections cannot write.
constexpr qsizetype maxRestoredInTransaction = 1000;

EntryFields occurrenceOn(QDate day, const Recurrence &rule, const TrackerList &trackers)
{
    EntryFields content = trackers.followMerges(rule.termOn(day).entry);
    content.recordedAt = dateWithoutTime(day, {}); // The same in every time zone.
    return asUntouched(content, rule.revision);
}

/// Returns the ids that \p rule can have used until \p today, with any schedule.
QSet<RecordId> possibleOccurrences(const Recurrence &rule, QDate today)
{
    QSet<RecordId> ids;
    const QDate last = std::min(today, rule.start().addDays(maxRecurrenceDays));
    for (QDate day = std::min(last, rule.start()); day <= last; day = day.addDays(1)) {
        for (const PeriodUnit unit : {PeriodUnit::Day, PeriodUnit::Week, PeriodUnit::Month})
            ids += rule.occurrenceId(unit, day);
    }
    return ids;
}

/// Returns the element of Recurrence::deletedDays for the occurrence on \p day.
QString deletedDayText(const Recurrence &rule, QDate day)
{
    return day.toString(Qt::ISODate) + u' ' + periodUnitName(rule.termOn(day).periodUnit());
}

/// Omits the occurrences that \p causes attributes to a rule, because a tombstone can arrive before its
/// cause.
QSet<RecordId> deletedOccurrences(const Recurrence &rule, const QHash<RecordId, DeletionCause> &causes = {})
{
    QSet<RecordId> ids;
    for (const QString &text : rule.deletedDays) {
        const QDate day = QDate::fromString(text.section(u' ', 0, 0), Qt::ISODate);
        if (!day.isValid())
            continue;
        // If the unit of the periods has changed, the deletion applies only to the same day.
        const RecordId id = rule.occurrenceId(day);
        if (text == deletedDayText(rule, day) ? causes.value(id) != DeletionCause::Rule
                                              : rule.next(day) == day)
            ids += id;
    }
    return ids;
}

RecordId deletionCauseId(const RecordId &occurrence)
{
    return RecordId(QUuid::createUuidV5(occurrence.uuid(), QString(settingkind::deletion)));
}

QStringList causeTexts(const Fields &record)
{
    return Field{{}, Field::TextSet}.toVariant(record.value(u"causes"_s)).toStringList();
}

/// Returns the recorded causes for the occurrences \p ids, including cleared ones. A user takes precedence
/// over a rule.
Result<QHash<RecordId, DeletionCause>> deletionCauses(const EntryStore &store, QList<RecordId> ids)
{
    std::ranges::transform(ids, ids.begin(), deletionCauseId);
    TRY_ASSIGN(const auto records, store.recordsById(trackerSettingCollection().name, ids));
    QHash<RecordId, DeletionCause> causes;
    for (const Record &record : records) {
        const QStringList texts = causeTexts(record.fields);
        causes.insert(RecordId(QUuid::fromString(record.fields.get<QString>(u"field"_s))),
                      texts.isEmpty()           ? DeletionCause::None
                      : texts.contains(u"user") ? DeletionCause::User
                                                : DeletionCause::Rule);
    }
    return causes;
}

/// Returns true if a deletion of the occurrence \p id counts as that of a user. A cleared cause does not
/// count, because the occurrence has been restored since.
bool isUserDeletion(const RecordId &id, const QHash<RecordId, DeletionCause> &causes)
{
    return causes.value(id, DeletionCause::User) == DeletionCause::User;
}

/// Returns no value unless the entry is an occurrence whose conflict needs no decision of the user.
std::optional<ConflictResolution> automaticResolution(const RecordDetails &details,
                                                      const QHash<RecordId, DeletionCause> &causes)
{
    const auto conflict = findConflict(details);
    if (!conflict || !conflict->serverVersion)
        return {};
    const std::optional<Fields> &local = conflict->local;
    const std::optional<Fields> &remote = conflict->remote;
    const auto keep = [&conflict](const std::optional<Fields> &fields) {
        return ConflictResolution{conflict->id, conflict->serverVersion, fields, {}};
    };
    // Another device may have restored the occurrence. planUpdates() repeats a deletion that still applies.
    if (!local && !isUserDeletion(conflict->id, causes))
        return keep(remote);
    // An edit and a deletion rank above every revision.
    static constexpr int userRank = std::numeric_limits<int>::max();
    const auto rankOf = [](const std::optional<Fields> &side) {
        return side ? untouchedRevision(EntryFields::from(*side)).value_or(userRank) : userRank;
    };
    if (std::min(rankOf(local), rankOf(remote)) < userRank)
        return keep(rankOf(local) > rankOf(remote) ? local : remote);
    // A rule must not delete an edited occurrence.
    if (!remote && causes.value(conflict->id) == DeletionCause::Rule)
        return keep(local);
    if (!local || !remote || conflict->isRaisedByRepair)
        return {};

    // Both devices have created and edited the occurrence. Editing a value removes the mark. Another mark
    // shows values from another revision, which must not pass as an edit.
    const auto markOf = [](const Fields &side) {
        return EntryFields::from(side).values.value(occurrenceMember);
    };
    const auto create = std::ranges::find_if(details.operations, [](const OperationDetails &other) {
        return other.operation.state == OperationState::Conflict && other.operation.yieldsToServer;
    });
    const std::optional<Fields> base =
        create == details.operations.end() ? std::nullopt : create->operation.fields;
    if (!base || rankOf(base) == userRank ||
        (markOf(*remote) != Decimal() && markOf(*remote) != markOf(*base)))
        return {};
    const Collection &entries = entryCollection();
    const Fields merged = entries.merge(*base, *local, *remote);
    if (merged != entries.merge(*base, *remote, *local) || !entries.check(merged))
        return {};
    return keep(merged);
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
        const Tracker tracker =
            m_trackers.forKey(m_trackers.followMerges(rule.terms.constLast().entry).trackerKey);
        return tracker.isArchived || (tracker.isHidden && !tracker.mergedInto);
    });
    return rules;
}

QList<Recurrence> RecurringEntries::rulesOf(const QString &key) const
{
    QList<Recurrence> rules = m_trackers.recurrences();
    for (Recurrence &rule : rules) {
        for (Recurrence::Term &term : rule.terms)
            term.entry = m_trackers.followMerges(term.entry);
    }
    rules.removeIf([&](const Recurrence &rule) {
        return foldTrackerKey(rule.trackerKey()) != foldTrackerKey(key) ||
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
        if (foldTrackerKey(trackers.followMerges(rule.terms.constLast().entry).trackerKey) !=
            foldTrackerKey(key))
            continue;
        const QSet<RecordId> deleted = deletedOccurrences(rule);
        for (QDate day = rule.next(days.from); day.isValid() && day <= days.to;
             day = rule.next(day.addDays(1))) {
            const RecordId id = rule.occurrenceId(day);
            TRY_ASSIGN(const QList<IdState> states, store.idStates({id}));
            if (states.first() == IdState::Unused && !deleted.contains(id))
                missing.append({id, occurrenceOn(day, rule, trackers), false, {}, {}});
        }
    }
    return missing;
}

RecordChange RecurringEntries::causeChange(const EntryStore &store, const QString &key,
                                           const RecordId &occurrence, DeletionCause cause)
{
    const RecordId id = deletionCauseId(occurrence);
    const auto stored = store.record(id);
    const Fields before = stored ? stored->fields
                                 : Fields{{u"tracker"_s, foldTrackerKey(key)},
                                          {u"kind"_s, QString(settingkind::deletion)},
                                          {u"field"_s, occurrence.toString()}};
    // Sets merge by element. The time keeps a new cause in effect if another device clears an earlier one.
    const QString text = cause == DeletionCause::User
                             ? u"user"_s
                             : u"rule %1"_s.arg(store.handle().clock->now().time_since_epoch().count());
    const auto causes = Field{{}, Field::TextSet}.fromVariant(causeTexts(before) << text);
    return {id, before,
            Fields(before).set(u"causes"_s, cause != DeletionCause::None && causes ? *causes : FieldValue()),
            trackerSettingCollection().name};
}

Result<void> RecurringEntries::remove(EntryStore &store, const QList<RecordId> &ids)
{
    if (std::ranges::none_of(ids, &RecordId::isDerived))
        return store.remove(ids);
    TRY_ASSIGN(const RecurringEntries recurring, open(store));
    const QSet<RecordId> selected(ids.begin(), ids.end());
    QList<RecordChange> causes;
    for (const QList<Recurrence> rules = recurring.activeRules(); const Recurrence &rule : rules) {
        for (const auto own = possibleOccurrences(rule, recurring.today()) & selected;
             const RecordId &id : own)
            causes += causeChange(store, rule.trackerKey(), id, DeletionCause::User);
    }
    if (causes.isEmpty())
        return store.remove(ids);
    QList<RecordChange> deletions;
    for (const RecordId &id : ids)
        deletions.append({id, Fields(), std::nullopt, entryCollection().name});
    return store.applyInBatches(MutationKind::Delete, deletions + causes);
}

Result<void> RecurringEntries::undoDeletions(EntryStore &store, const QList<RecordId> &ids)
{
    TRY_ASSIGN(const auto causes, deletionCauses(store, ids));
    if (causes.isEmpty())
        return store.undoDeletions(ids);
    TRY_ASSIGN(const RecurringEntries recurring, open(store));
    QMap<RecordId, QDate> scheduled;
    for (const QList<Recurrence> rules = recurring.m_trackers.recurrences(); const Recurrence &rule : rules)
        scheduled.insert(recurring.scheduledDays(rule));
    const bool isOneStep = ids.size() <= maxRestoredInTransaction;
    const auto restored = store.transaction([&]() -> Result<void> {
        TRY(store.undoDeletions(isOneStep ? ids : causes.keys()));
        TRY_ASSIGN(const QList<Entry> entries, readEntries(store, causes.keys()));
        QList<RecordChange> changes;
        for (const Entry &entry : entries) {
            EntryFields kept = entry.fields;
            kept.values.remove(occurrenceMember);
            if (causes.value(entry.id) == DeletionCause::Rule || !scheduled.contains(entry.id))
                changes.append({entry.id, entry.fields, kept, entryCollection().name});
            if (causes.value(entry.id) == DeletionCause::User)
                changes += causeChange(store, kept.trackerKey, entry.id, DeletionCause::None);
        }
        return store.apply(MutationKind::Add, changes);
    });
    QList<RecordId> others = isOneStep ? QList<RecordId>() : ids;
    others.removeIf([&causes](const RecordId &id) { return causes.contains(id); });
    if (!others.isEmpty())
        TRY(store.undoDeletions(others));
    return restored;
}

QMap<RecordId, QDate> RecurringEntries::scheduledDays(const Recurrence &rule) const
{
    // A later day of the current period matters too, because an earlier revision may have had an earlier day.
    QMap<RecordId, QDate> days;
    const QDate last = std::min(m_today, rule.start().addDays(maxRecurrenceDays)).addDays(31);
    for (QDate day = rule.next(rule.start()); day.isValid() && day <= last; day = rule.next(day.addDays(1)))
        days.insert(rule.occurrenceId(day), day);
    return days;
}

/// Returns true if other devices keep another state of \p rule until the user acts.
bool RecurringEntries::isDisputed(const Recurrence &rule) const
{
    const auto record = m_store->record(rule.id());
    return record &&
           (record->sync.state == SyncState::Conflict || record->sync.state == SyncState::NeedsAttention);
}

/// If \p rule is about to replace \p stored, creates only the occurrences that \p stored does not schedule.
Result<void> RecurringEntries::addToPlan(const Recurrence &rule, Plan &plan, const Recurrence *stored) const
{
    const QMap<RecordId, QDate> days = scheduledDays(rule);
    const QMap<RecordId, QDate> omitted = stored ? scheduledDays(*stored) : QMap<RecordId, QDate>();
    const QList<RecordId> ids = days.keys();
    TRY_ASSIGN(const QList<IdState> states, m_store->idStates(ids));
    TRY_ASSIGN(const auto causes, deletionCauses(*m_store, isDisputed(rule) ? QList<RecordId>() : ids));
    const QSet<RecordId> deleted = deletedOccurrences(rule, causes);
    // An edit has prevailed over the rule's deletion. The deletion of an untouched occurrence may still
    // arrive.
    TRY_ASSIGN(const QList<Entry> remaining, readEntries(*m_store, causes.keys(DeletionCause::Rule)));
    for (const Entry &entry : remaining) {
        if (entry.sync.state != SyncState::Conflict && !entry.deleted && !untouchedRevision(entry.fields))
            plan.changes += causeChange(*m_store, rule.trackerKey(), entry.id, DeletionCause::None);
    }
    for (qsizetype i = 0; i < ids.size(); ++i) {
        const QDate day = days.value(ids[i]);
        const DeletionCause cause = causes.value(ids[i]);
        // A newly scheduled period can have a tombstone because the user has undone a change of the rule.
        const bool isRestorable = cause == DeletionCause::Rule || (stored && cause == DeletionCause::None);
        const bool isAvailable =
            states[i] == IdState::Unused || (states[i] == IdState::Deleted && isRestorable);
        if (isAvailable && day <= m_today && !deleted.contains(ids[i]) && !omitted.contains(ids[i]) &&
            (day >= rule.skippedBefore || m_today < rule.skippedBefore)) {
            plan.additions.append({ids[i], occurrenceOn(day, rule, m_trackers)});
            if (cause == DeletionCause::Rule)
                plan.clearedCauses += causeChange(*m_store, rule.trackerKey(), ids[i], DeletionCause::None);
            plan.backlog = {plan.additions.size(),
                            plan.backlog.count == 0 ? day : std::min(day, plan.backlog.since), m_today};
        }
    }
    return planUpdates(rule, days, plan);
}

/// Returns -1 if \p rule has had no other state. A state that has lost a conflict or was undone can have a
/// higher revision than \p rule.
Result<int> RecurringEntries::highestReplacedRevision(const Recurrence &rule) const
{
    TRY_ASSIGN(const QList<Revision> history, m_store->revisions(rule.id()));
    int highest = rule.revision - 1;
    for (const Revision &earlier : history)
        highest = std::max(highest, earlier.fields.get<QString>(u"revision"_s).toInt());
    return highest;
}

/// Plans to update or delete the untouched occurrences that contradict \p rule, whose \p days are given by
/// id.
Result<void> RecurringEntries::planUpdates(const Recurrence &rule, const QMap<RecordId, QDate> &days,
                                           Plan &plan) const
{
    TRY_ASSIGN(const int replaced, highestReplacedRevision(rule));
    // While two devices have different rules, they would keep reverting each other's updates.
    if (replaced < 0 || isDisputed(rule))
        return {};
    const auto candidates =
        possibleOccurrences(rule, m_today) + QSet<RecordId>(days.keyBegin(), days.keyEnd());
    TRY_ASSIGN(const QList<Entry> entries, readEntries(*m_store, candidates.values()));
    for (const Entry &entry : entries) {
        // An occurrence of an unknown revision has arrived before its rule.
        const auto revision = untouchedRevision(entry.fields);
        if (entry.deleted || entry.sync.state == SyncState::Conflict || !revision || *revision > replaced)
            continue;
        if (!days.contains(entry.id)) {
            plan.changes += causeChange(*m_store, rule.trackerKey(), entry.id, DeletionCause::Rule);
            plan.changes.append({entry.id, entry.fields, std::nullopt, entryCollection().name});
        } else if (const EntryFields expected = occurrenceOn(days.value(entry.id), rule, m_trackers);
                   asUntouched(expected, *revision) != entry.fields) {
            plan.changes.append({entry.id, entry.fields, expected, entryCollection().name});
        }
    }
    return {};
}

Result<void> RecurringEntries::write(const Plan &plan)
{
    TRY(m_store->apply(MutationKind::Edit, plan.changes));
    QList<NewRecord> additions = plan.additions;
    std::ranges::sort(additions, [](const NewRecord &a, const NewRecord &b) { return a.id < b.id; });
    TRY(m_store->insert(
        entryCollection().name, additions,
        {.ifDeleted = InsertPolicy::IfDeleted::Restore, .ifOnServer = InsertPolicy::IfOnServer::Adopt}));
    return m_store->apply(MutationKind::Edit, plan.clearedCauses);
}

Result<void> RecurringEntries::writeRule(const Recurrence &rule, const Recurrence *original)
{
    Tracker stored = m_trackers.forKey(rule.trackerKey());
    Tracker edited = stored;
    stored.recurrences = original ? QList{*original} : QList<Recurrence>();
    edited.recurrences = {rule};
    return m_store->saveTrackerSettings(stored, edited);
}

/// If \p rule has another id for the day of an edited occurrence, adds that day to its deleted days, so that
/// the day does not get a second entry.
Result<RecurringEntries::Plan> RecurringEntries::planToSave(Recurrence &rule) const
{
    const QList<Recurrence> rules = m_trackers.recurrences();
    const auto stored = std::ranges::find(rules, rule.key, &Recurrence::key);
    if (stored != rules.end()) {
        const QMap<RecordId, QDate> days = scheduledDays(*stored);
        TRY_ASSIGN(const QList<Entry> entries, readEntries(*m_store, days.keys()));
        for (const Entry &entry : entries) {
            const QDate day = days.value(entry.id);
            if (!untouchedRevision(entry.fields) && rule.occurrenceId(day) != entry.id &&
                rule.next(day) == day)
                rule.deletedDays += deletedDayText(*stored, day);
        }
        rule.deletedDays.removeDuplicates();
    }
    Plan plan;
    TRY(addToPlan(rule, plan, stored == rules.end() ? nullptr : &*stored));
    return plan;
}

Result<RecurringEntries::Backlog> RecurringEntries::backlogOf(Recurrence rule) const
{
    TRY_ASSIGN(const Plan plan, planToSave(rule));
    return plan.backlog;
}

Result<void> RecurringEntries::save(Recurrence rule, const Recurrence *original)
{
    TRY(entryCollection().check(rule.terms.constLast().entry));
    TRY_ASSIGN(const int replaced, highestReplacedRevision(rule));
    rule.revision = original ? std::max(original->revision, replaced) + 1 : 0;
    // The merge base must be the stored form, which rulesOf() may have converted.
    const QList<Recurrence> rules = m_trackers.recurrences();
    const auto stored = std::ranges::find(rules, rule.key, &Recurrence::key);
    if (original && stored != rules.end() && stored->revision == original->revision)
        original = &*stored;
    return m_store->transaction([&]() -> Result<void> {
        TRY_ASSIGN(const Plan plan, planToSave(rule));
        TRY(writeRule(rule, original));
        return write(plan);
    });
}

/// Returns true if it has resolved a conflict.
Result<bool> RecurringEntries::settleConflicts()
{
    TRY_ASSIGN(auto ids, m_store->entryIds({.sync = EntryFilter::Sync::Conflicts}));
    ids.removeIf([](const RecordId &id) { return !id.isDerived(); });
    TRY_ASSIGN(const auto causes, deletionCauses(*m_store, ids));
    bool isSettled = false;
    for (const RecordId &id : std::as_const(ids)) {
        TRY_ASSIGN(const RecordDetails details, m_store->details(id));
        if (const auto resolution = automaticResolution(details, causes)) {
            TRY(m_store->resolveConflict(*resolution));
            isSettled = true;
        }
    }
    return isSettled;
}

/// Discards the deletions of rules that a server rollback has lost, because the occurrence may have been
/// edited since. planUpdates() repeats a deletion that still applies. Returns true if it has discarded a
/// deletion.
Result<bool> RecurringEntries::discardLostDeletions()
{
    TRY_ASSIGN(const auto ids, m_store->entryIds({.sync = EntryFilter::Sync::NeedsAttention}));
    TRY_ASSIGN(const auto causes, deletionCauses(*m_store, ids));
    TRY_ASSIGN(const QList<Entry> entries, readEntries(*m_store, causes.keys()));
    bool isDiscarded = false;
    for (const Entry &entry : entries) {
        if (entry.deleted && entry.sync.state == SyncState::NeedsAttention &&
            entry.sync.errorCode == clientcode::lostByServer &&
            causes.value(entry.id) != DeletionCause::User) {
            TRY(m_store->discardChange(entry.id));
            isDiscarded = true;
        }
    }
    return isDiscarded;
}

Result<bool> RecurringEntries::recordDeletions()
{
    bool isChanged = false;
    for (const QList<Recurrence> rules = activeRules(); const Recurrence &rule : rules) {
        const QMap<RecordId, QDate> days = scheduledDays(rule);
        const QList<RecordId> ids = days.keys();
        TRY_ASSIGN(const auto causes, deletionCauses(*m_store, ids));
        const QSet<RecordId> known = deletedOccurrences(rule);
        TRY_ASSIGN(const QList<IdState> states, m_store->idStates(ids));
        Recurrence edited = rule;
        for (qsizetype i = 0; i < ids.size() && edited.deletedDays.size() < maxDeletedDays; ++i) {
            if (states[i] == IdState::Deleted && isUserDeletion(ids[i], causes) && !known.contains(ids[i]))
                edited.deletedDays += deletedDayText(rule, days.value(ids[i]));
        }
        if (edited != rule && !isDisputed(rule)) {
            TRY(writeRule(edited, &rule));
            isChanged = true;
        }
    }
    return isChanged;
}

Result<RecurringEntries::Outcome> RecurringEntries::update(Answer answer)
{
    Outcome outcome;
    if (m_trackers.recurrences().isEmpty())
        return outcome;
    TRY_ASSIGN(const bool isSettled, settleConflicts());
    TRY_ASSIGN(const bool isDiscarded, discardLostDeletions());
    TRY_ASSIGN(const bool isRecorded, recordDeletions());
    outcome.isChanged = isSettled || isDiscarded || isRecorded;
    const QList<Recurrence> rules = activeRules();
    const auto createPlan = [&]() -> Result<Plan> {
        Plan plan;
        for (const Recurrence &rule : rules)
            TRY(addToPlan(rule, plan));
        if (plan.backlog.isLarge() && answer != Answer::Create) {
            outcome.unconfirmed = plan.backlog;
            plan.additions.clear();
            plan.clearedCauses.clear();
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
            Plan own;
            TRY(addToPlan(rule, own));
            Recurrence later = rule;
            later.skippedBefore = m_today;
            if (own.backlog.count > 0)
                TRY(writeRule(later, &rule));
        }
        return write(plan);
    }));
    return Outcome{true, skips ? Backlog() : outcome.unconfirmed};
}

} // namespace daybook
