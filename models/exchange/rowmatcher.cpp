#include "models/exchange/rowmatcher.h"

#include "models/entry/importedid.h"
#include "models/exchange/incomeclassifier.h"
#include "models/exchange/rowidentity.h"
#include "models/store/entrystore.h"
#include "models/store/recurringentries.h"
#include "models/tracker/valuetext.h"

#include <map>
#include <numeric>

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace daybook {

namespace {

constexpr qsizetype lookUpSize = 500;
/// The number of new entries of each series that the checks examine.
constexpr qsizetype maxCheckedEntries = 1000;

Instant clockOf(const OffsetDateTime &time) { return time.instant + time.utcOffset; }
qint64 dayNumberOf(const OffsetDateTime &time)
{
    return floor<days>(clockOf(time)).time_since_epoch().count();
}

/// Version 1.0 stored a date without a time as the start of the day.
bool isWholeDay(const OffsetDateTime &time)
{
    return !hasTimeOfDay(time) || clockOf(time) == floor<days>(clockOf(time));
}

/// Returns true if \p a and \p b show the same time, in the given \p Unit.
template<typename Unit>
bool isSameTime(const OffsetDateTime &a, const OffsetDateTime &b)
{
    if (!hasTimeOfDay(a) || !hasTimeOfDay(b))
        return isWholeDay(a) && isWholeDay(b) && dayNumberOf(a) == dayNumberOf(b);
    return floor<Unit>(a.instant) == floor<Unit>(b.instant);
}

/// The values of an entry by the keys of their fields, without the numbers as typed.
EntryValues storedValues(const EntryFields &entry)
{
    EntryValues values = entry.values;
    values.removeIf(
        [](const EntryValues::iterator &member) { return member.key().contains(typedUnitSeparator); });
    if (entry.value)
        values.insert({}, *entry.value);
    return values;
}

/// Returns \p row as income if it is money received and \p entry is income. A statement does not show the
/// difference.
EntryFields countedLike(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    return paymentOf(tracker, entry).value_or(Payment()).kind == PaymentKind::Income &&
                   paymentOf(tracker, row).value_or(Payment()).kind == PaymentKind::Refund
               ? withPaymentKind(tracker, row, PaymentKind::Income)
               : row;
}

/// Describes how the values of a row relate to those of an entry.
struct ValueComparison
{
    bool hasEqual = false; ///< without any values, the notes are compared
    bool hasDifferent = false;
    bool hasAdditional = false; ///< the row has a value other than 0 that the entry lacks

    ValueComparison(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
    {
        const EntryValues stored = storedValues(entry);
        const EntryValues values = storedValues(countedLike(tracker, row, entry));
        hasEqual = stored.isEmpty() && values.isEmpty() && row.note.simplified() == entry.note.simplified();
        for (const auto &[key, value] : values.asKeyValueRange()) {
            hasEqual |= stored.contains(key) && stored[key] == value;
            hasDifferent |= stored.contains(key) && stored[key] != value;
            hasAdditional |= !stored.contains(key) && value != Decimal();
        }
    }

    bool agree() const { return hasEqual && !hasDifferent; }
};

/// Returns \p stored with the time, the values and the texts that \p row has.
Fields updatedFields(const Tracker &tracker, const Fields &stored, const Fields &row)
{
    EntryFields entry = EntryFields::from(stored);
    const EntryFields source = countedLike(tracker, EntryFields::from(row), entry);
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = tracker.valueOf(source, field.key))
            std::ignore = tracker.setValue(entry, field.key, value); // The row has stored the same value.
    }
    Fields fields = stored;
    for (const auto &[name, value] : row)
        fields.set(name, value);
    if (!hasTimeOfDay(source.recordedAt) && dayNumberOf(source.recordedAt) == dayNumberOf(entry.recordedAt))
        fields.set(u"recordedAt"_s, entry.recordedAt);
    const Fields merged = entry;
    return fields.set(u"value"_s, merged.value(u"value"_s)).set(u"values"_s, merged.value(u"values"_s));
}

QString entrySummary(const Tracker &tracker, const EntryFields &entry)
{
    return QStringList{QLocale().toString(entryDay(entry.recordedAt, 0), QLocale::ShortFormat),
                       formatValues(tracker, entry), entry.note.simplified().left(40)}
        .join(u' ')
        .trimmed();
}

/// Returns up to \p count of \p rows at equal distances.
QList<qsizetype> spreadSample(const QList<qsizetype> &rows, qsizetype count)
{
    QList<qsizetype> sample;
    for (qsizetype i = 0; i < rows.size(); i += (rows.size() + count - 1) / count)
        sample += rows[i];
    return sample;
}

} // namespace

RowMatcher::RowMatcher(const EntryStore &store, const TrackerList &trackers, const ImportPlan &plan,
                       const ImportRequest &request, ImportReport &report)
    : m_store(store),
      m_trackers(trackers),
      m_plan(plan),
      m_request(request),
      m_report(report)
{
    for (const ImportPlan::Part &part : plan.parts())
        m_partEnds += m_partEnds.value(m_partEnds.size() - 1) + part.reader->entries().size();
}

Result<void> RowMatcher::match(const Progress &progress)
{
    TRY(deriveIds(progress));
    numberOccurrences();
    TRY(matchIds(progress));
    QStringList keys;
    for (const ImportSeries &series : std::as_const(m_report.series))
        keys += series.tracker.key;
    keys.removeDuplicates();
    const auto hasEntries = [this](const QString &key) {
        return m_plan.tracker(key).latestEntryAt.has_value();
    };
    if (m_request.skipDuplicates) {
        if (std::ranges::any_of(keys, hasEntries))
            TRY(matchVersion1Ids());
        for (const QString &key : std::as_const(keys)) {
            TRY(matchRecurring(key));
            if (hasEntries(key))
                TRY(matchContents(key, progress));
        }
    }

    std::map<const SeriesDestination *, QList<qsizetype>> newRows;
    QSet<const SeriesDestination *> known;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        const SeriesDestination *destination = &rowAt(i).destination();
        if (m_outcomes[i] != Outcome::New)
            known += destination;
        else if (QList<qsizetype> &rows = newRows[destination]; rows.size() < maxCheckedEntries)
            rows += i;
    }
    for (const ImportPlan::Part &part : m_plan.parts()) {
        for (const SeriesDestination &destination : part.destinations) {
            const QList<qsizetype> &rows = newRows[&destination];
            if (rows.isEmpty())
                continue;
            TRY(checkFarValues(rows));
            if (!known.contains(&destination))
                TRY(checkOtherTrackers(rows));
            addPlausibilityNotices(rows);
        }
    }
    if (m_similarCount > 0)
        m_report.ask(
            {ImportQuestion::Topic::SimilarRows,
             tr("%1 Rows that resemble an existing entry: %L2.").arg(m_similarExample).arg(m_similarCount),
             {{m_recurringCount == m_similarCount ? tr("Replace Recurring Entries") : tr("Update Entries"),
               u"similar"_s, u"update"_s},
              {tr("Keep Both"), u"similar"_s, u"keep-both"_s},
              {tr("Skip These Rows"), u"similar"_s, u"skip"_s}}});
    for (const QString &key : std::as_const(keys))
        TRY(classifyIncome(key));
    count();
    return {};
}

QHash<QString, RecordChange> RowMatcher::trackerChanges() const
{
    QHash<QString, RecordChange> result = m_plan.trackerChanges();
    for (const Tracker &tracker : m_incomeTrackers) {
        if (tracker != m_plan.tracker(tracker.key))
            result.insert(tracker.key, tracker.toChanges().constFirst());
    }
    return result;
}

QHash<RecordId, RecordId> RowMatcher::replacementIds() const
{
    QHash<RecordId, RecordId> ids;
    for (const QList<RecordChange> &steps : m_replacements)
        ids.insert(steps.first().id, steps.last().id);
    return ids;
}

QList<RecordChange> RowMatcher::changes(qsizetype first, qsizetype last) const
{
    QList<RecordChange> result;
    for (qsizetype i = first; i < last; ++i) {
        if (m_outcomes[i] == Outcome::Updated)
            result += m_updates[i];
        else if (m_replacements.contains(i))
            result += m_replacements[i];
        else if (m_outcomes[i] == Outcome::New)
            result.append({m_ids[i], std::nullopt, *fieldsAt(i), entryCollection().name});
    }
    return result;
}

RowMatcher::Row RowMatcher::rowAt(qsizetype index) const
{
    const qsizetype number = std::ranges::upper_bound(m_partEnds, index) - m_partEnds.begin();
    const ImportPlan::Part &part = m_plan.parts()[size_t(number)];
    return {&part, &part.reader->entries()[index - m_partEnds.value(number - 1)]};
}

Result<Fields> RowMatcher::fieldsAt(qsizetype index) const
{
    const Row row = rowAt(index);
    TRY_ASSIGN(Fields fields, m_plan.fieldsOf(*row.part, *row.entry, row.content()));
    if (m_incomeRows.contains(index))
        fields = withPaymentKind(m_incomeTrackers.value(row.destination().trackerKey),
                                 EntryFields::from(fields), PaymentKind::Income);
    return fields;
}

// --- Ids -------------------------------------------------------------------------------------------------

Result<void> RowMatcher::deriveIds(const Progress &progress)
{
    const qsizetype total = m_partEnds.value(m_partEnds.size() - 1);
    m_ids.reserve(total);
    m_outcomes.fill(Outcome::New, total);
    for (const ImportPlan::Part &part : m_plan.parts()) {
        QList<IdScope> scopes;
        for (const SeriesDestination &destination : part.destinations)
            scopes.emplaceBack(destination.trackerKey);
        for (const RowEntry &entry : part.reader->entries()) {
            if (m_ids.size() % lookUpSize == 0)
                TRY(progress.report({.fraction = double(m_ids.size()) / double(total)}));
            const RowContent content = part.reader->contentOf(entry);
            const bool converts =
                std::ranges::any_of(part.destinations[entry.series].fields,
                                    [](const auto &target) { return !target.unit.isEmpty(); });
            if (converts && !m_plan.fieldsOf(part, entry, content))
                m_outcomes[m_ids.size()] = Outcome::Invalid;
            m_ids += scopes[entry.series].apply(rowId(*part.reader, entry, content, true));
        }
    }
    return {};
}

/// Equal rows of one file are different entries. Equal rows in two files of an archive overlap.
void RowMatcher::numberOccurrences()
{
    std::vector<qint32> order(size_t(m_ids.size()));
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [this](qint32 i) { return std::tuple(m_ids.at(i), i); });
    RecordId first;
    const Table *table = nullptr;
    int occurrence = 0;
    int usedCount = 0;
    for (const qint32 i : order) {
        const bool isRepeated = m_ids[i] == first;
        const Table *previous = std::exchange(table, &rowAt(i).part->reader->table());
        first = m_ids[i];
        occurrence = isRepeated && previous && previous->fileName == table->fileName ? occurrence + 1 : 0;
        usedCount = isRepeated ? usedCount : 0;
        if (occurrence > 0)
            m_ids[i] = IdScope(u"#%1"_s.arg(occurrence)).apply(first);
        if (occurrence < usedCount && m_outcomes[i] == Outcome::New)
            m_outcomes[i] = Outcome::Existing;
        usedCount = std::max(usedCount, occurrence + 1);
    }
}

/// Looks up the id of each row in its destination, and in the trackers that were merged into it.
Result<void> RowMatcher::matchIds(const Progress &progress)
{
    QHash<QString, QList<IdScope>> origins;
    for (const ImportSeries &series : std::as_const(m_report.series)) {
        QList<IdScope> &scopes = origins[series.tracker.key] = {};
        for (const QString &key :
             series.isNewTracker ? QStringList() : m_trackers.originsOf(series.tracker.key))
            scopes.emplaceBack(key);
    }
    for (qsizetype start = 0; start < entryCount(); start += lookUpSize) {
        TRY(progress.check());
        QList<RecordId> ids;
        QList<qsizetype> rows;
        for (qsizetype i = start; i < std::min(start + lookUpSize, entryCount()); ++i) {
            const QList<IdScope> &scopes = origins[rowAt(i).destination().trackerKey];
            for (const IdScope &scope : m_outcomes[i] == Outcome::New ? scopes : QList<IdScope>()) {
                ids += scope.apply(scopes.first().apply(m_ids[i]));
                rows += i;
            }
        }
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, ids));
        for (qsizetype k = 0; k < ids.size(); ++k) {
            const qsizetype i = rows[k];
            if (!m_request.skipDuplicates) {
                m_ids[i] = states[k] == IdState::Present ? RecordId() : m_ids[i];
            } else if (states[k] == IdState::Present) {
                m_outcomes[i] = Outcome::Existing;
                m_matchedIds += ids[k];
                TRY(matchSourceId(i, ids[k]));
            } else if (states[k] == IdState::Deleted && m_outcomes[i] == Outcome::New &&
                       !m_request.restoresDeleted) {
                m_outcomes[i] = Outcome::Deleted;
            }
        }
    }
    return {};
}

Result<void> RowMatcher::matchVersion1Ids()
{
    qsizetype index = 0;
    for (const ImportPlan::Part &part : m_plan.parts()) {
        Version1Ids oldIds(*part.reader);
        QList<bool> isOld; // The keys of version 1.0 have no random part.
        for (const SeriesDestination &destination : part.destinations)
            isOld +=
                std::ranges::any_of(m_trackers.originsOf(destination.trackerKey),
                                    [](const QString &key) { return !key.contains(randomKeySeparator); });
        for (const RowEntry &entry : part.reader->entries()) {
            Outcome &outcome = m_outcomes[index++];
            const RecordId id =
                isOld[entry.series] ? oldIds.next(entry, part.reader->contentOf(entry)) : RecordId();
            if (id.isNull() || outcome != Outcome::New)
                continue;
            TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {id}));
            if (states.first() == IdState::Deleted && !m_request.restoresDeleted)
                outcome = Outcome::Deleted;
            if (states.first() != IdState::Present)
                continue;
            // The id does not depend on the tracker. An unedited entry in another tracker is from another
            // file.
            TRY_ASSIGN(const Entry stored, m_store.entry(id));
            TRY_ASSIGN(const bool isEdited, m_store.isEdited(id));
            if (isEdited || foldTrackerKey(stored.fields.trackerKey) ==
                                foldTrackerKey(part.destinations[entry.series].trackerKey)) {
                outcome = Outcome::Existing;
                m_matchedIds += id;
            }
        }
    }
    return {};
}

/// Finds out whether the source has corrected the row \p index since it became the entry \p id.
Result<void> RowMatcher::matchSourceId(qsizetype index, const RecordId &id)
{
    const Row row = rowAt(index);
    if (!row.part->reader->profile().find(ColumnRole::Id))
        return {};
    TRY_ASSIGN(const Fields fields, fieldsAt(index));
    const EntryFields entry = EntryFields::from(fields);
    TRY_ASSIGN(const Record record, m_store.record(id));
    TRY_ASSIGN(const auto revisions, m_store.revisions(id));
    const auto isSame = [&](const Fields &other) {
        const EntryFields stored = EntryFields::from(other);
        const ValueComparison values(m_plan.tracker(entry.trackerKey), entry, stored);
        return foldTrackerKey(stored.trackerKey) != foldTrackerKey(entry.trackerKey) ||
               (!values.hasDifferent && !values.hasAdditional &&
                dayNumberOf(stored.recordedAt) == dayNumberOf(entry.recordedAt));
    };
    if (record.deleted || isSame(record.fields) || std::ranges::any_of(revisions, isSame, &Revision::fields))
        return {};
    // A row that is kept beside the entry is identified by its content.
    m_ids[index] =
        IdScope(entry.trackerKey).apply(rowId(*row.part->reader, *row.entry, row.content(), false));
    TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {m_ids[index]}));
    if (states.first() == IdState::Unused)
        resolveSimilar(index, fields, {id, record.fields});
    return {};
}

// --- Contents --------------------------------------------------------------------------------------------

Result<QList<RowMatcher::Candidate>> RowMatcher::loadCandidates(const QString &trackerKey,
                                                                const QSet<qint64> &days) const
{
    QList<Candidate> candidates;
    const auto add = [&](const Candidate &candidate) {
        const qint64 day = dayNumberOf(candidate.stored.get<OffsetDateTime>(u"recordedAt"_s));
        // An entry can have the same instant in another time zone.
        if ((days.contains(day) || days.contains(day - 1) || days.contains(day + 1)) &&
            foldTrackerKey(candidate.stored.get<QString>(u"category"_s)) == foldTrackerKey(trackerKey))
            candidates += candidate;
    };
    const auto [first, last] = std::ranges::minmax(days);
    const QDate epoch(1970, 1, 1);
    TRY_ASSIGN(RecordCursor cursor,
               m_store.cursor(Query(entryCollection().name)
                                  .where(u"category"_s, Query::EqualIgnoringCase, trackerKey)
                                  .whereLocalTime(u"recordedAt"_s, epoch.addDays(first - 1).startOfDay(),
                                                  epoch.addDays(last + 2).startOfDay())));
    for (;;) {
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            break;
        TRY_ASSIGN(const Record record, cursor.record());
        add({record.id, record.fields});
    }
    TRY(m_store.forEachRevision(entryCollection().name, [&](const Record &current, const Revision &revision) {
        if (!m_matchedIds.contains(current.id))
            add({current.id, revision.fields, true});
    }));
    return candidates;
}

/// Offers to replace each untouched recurring payment with the row that resembles it most.
Result<void> RowMatcher::matchRecurring(const QString &trackerKey)
{
    constexpr int maxDistance = 5; // A bank books on working days.
    const Tracker &tracker = m_plan.tracker(trackerKey);
    if (!tracker.spendingField() || m_trackers.recurrences().isEmpty())
        return {};
    QMultiMap<QDate, qsizetype> rowsByDay;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (m_outcomes[i] == Outcome::New && rowAt(i).destination().trackerKey == trackerKey)
            rowsByDay.insert(entryDay(rowAt(i).entry->recordedAt(), 0), i);
    }
    if (rowsByDay.isEmpty())
        return {};
    const auto spentIn = [&tracker](const EntryFields &entry) {
        return paymentOf(tracker, entry).value_or(Payment()).outflow();
    };
    const DateRange days{rowsByDay.firstKey().addDays(-maxDistance),
                         rowsByDay.lastKey().addDays(maxDistance)};
    TRY_ASSIGN(const auto entries,
               m_store.entries({.trackerKey = trackerKey, .from = days.from, .to = days.to}));
    TRY_ASSIGN(const auto upcoming,
               RecurringEntries::missingOccurrences(m_store, m_trackers, trackerKey, days));
    for (const Entry &occurrence : entries + upcoming) {
        if (!untouchedRevision(occurrence.fields) || spentIn(occurrence.fields) == 0)
            continue;
        const QDate day = entryDay(occurrence.fields.recordedAt, 0);
        const qint64 expected = spentIn(occurrence.fields);
        std::map<std::pair<qint64, qint64>, qsizetype> byDifference;
        for (auto row = rowsByDay.lowerBound(day.addDays(-maxDistance));
             row != rowsByDay.end() && day.daysTo(row.key()) <= maxDistance; ++row) {
            TRY_ASSIGN(const Fields fields, fieldsAt(*row));
            const EntryFields entry = EntryFields::from(fields);
            const qint64 difference = std::abs(spentIn(entry) - expected);
            const auto isNamed = [&entry](const QString &name) {
                return !name.isEmpty() && entry.note.contains(name, Qt::CaseInsensitive);
            };
            // A salary can vary. So can a bill, but then the row must name it.
            if (difference == 0 ||
                (difference * 4 <= std::abs(expected) &&
                 (isNamed(occurrence.fields.note) || isNamed(occurrence.fields.label) || expected < 0)))
                byDifference.try_emplace({difference, std::abs(day.daysTo(row.key()))}, *row);
        }
        if (byDifference.empty())
            continue;
        const qsizetype index = byDifference.begin()->second;
        EntryFields entry = EntryFields::from(*fieldsAt(index));
        rowsByDay.remove(entryDay(entry.recordedAt, 0), index);
        m_matchedIds += occurrence.id;
        const auto choice = m_plan.options().similarRows;
        if (choice != SimilarRows::Update) {
            m_recurringCount += choice ? 0 : 1;
            m_outcomes[index] = Outcome::Existing;
            resolveSimilar(index, entry, {occurrence.id, occurrence.fields});
            continue;
        }
        // The row keeps its own id, so that the next import recognizes it.
        entry.label = entry.label.isEmpty() ? occurrence.fields.label : entry.label;
        if (paymentOf(tracker, occurrence.fields).value_or(Payment()).kind == PaymentKind::Income) {
            m_incomeRows += index;
            m_incomeTrackers.insert(trackerKey, tracker);
            entry = withPaymentKind(tracker, entry, PaymentKind::Income);
        }
        m_replacements[index] = {
            {occurrence.id, occurrence.fields, std::nullopt, entryCollection().name},
            RecurringEntries::causeChange(m_store, trackerKey, occurrence.id, DeletionCause::User),
            {m_ids[index], std::nullopt, entry, entryCollection().name}};
    }
    return {};
}

/// Matches the remaining rows with entries that the user has typed or that came from another kind of file.
Result<void> RowMatcher::matchContents(const QString &trackerKey, const Progress &progress)
{
    const auto minuteOf = [](const OffsetDateTime &time) {
        return floor<minutes>(time.instant).time_since_epoch().count();
    };
    const auto slotOf = [&](const OffsetDateTime &time) {
        return std::pair(hasTimeOfDay(time), hasTimeOfDay(time) ? minuteOf(time) : dayNumberOf(time));
    };
    const auto isInTracker = [&](qsizetype i) { return rowAt(i).destination().trackerKey == trackerKey; };
    QSet<qint64> days;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (m_outcomes[i] == Outcome::New && isInTracker(i))
            days += dayNumberOf(rowAt(i).entry->recordedAt());
    }
    if (days.isEmpty())
        return {};
    TRY_ASSIGN(const QList<Candidate> candidates, loadCandidates(trackerKey, days));
    // The keys are true and a minute, or false and a day.
    QMultiHash<std::pair<bool, qint64>, const Candidate *> byTime;
    QMultiHash<qint64, const Candidate *> timedByDay;
    for (const Candidate &candidate : candidates) {
        const auto time = candidate.stored.get<OffsetDateTime>(u"recordedAt"_s);
        byTime.insert(slotOf(time), &candidate);
        if (hasTimeOfDay(time))
            timedByDay.insert(dayNumberOf(time), &candidate);
    }
    QMultiHash<std::pair<bool, qint64>, qsizetype> rowsByTime;
    QList<qsizetype> rows;
    for (qsizetype i = 0; i < entryCount() && !candidates.isEmpty(); ++i) {
        const OffsetDateTime time = rowAt(i).entry->recordedAt();
        if (!isInTracker(i) ||
            !(byTime.contains(slotOf(time)) || byTime.contains({false, dayNumberOf(time)}) ||
              (!hasTimeOfDay(time) && timedByDay.contains(dayNumberOf(time)))))
            continue;
        rowsByTime.insert(slotOf(time), i);
        if (m_outcomes[i] == Outcome::New)
            rows += i;
    }

    const Tracker &tracker = m_plan.tracker(trackerKey);
    const bool isAmount = tracker.aggregationOf(tracker.fields.first()) == TrackerKind::Amount;
    // An entry goes to the row that resembles it most.
    enum Resemblance { Same, SameValues, SameText, SameTime };
    for (const Resemblance resemblance : {Same, SameValues, SameText, SameTime}) {
        for (const qsizetype i : std::as_const(rows)) {
            TRY(progress.check());
            if (m_outcomes[i] != Outcome::New || m_replacements.contains(i))
                continue;
            TRY_ASSIGN(const Fields fields, fieldsAt(i));
            const EntryFields entry = EntryFields::from(fields);
            const OffsetDateTime &time = entry.recordedAt;
            const ImportProfile &profile = rowAt(i).part->reader->profile();
            const bool hasSource = profile.find(ColumnRole::Id) || profile.find(ColumnRole::Account) ||
                                   !rowAt(i).part->reader->table().account.isEmpty();
            const QList<const Candidate *> near =
                byTime.values(slotOf(time)) + (hasTimeOfDay(time) ? byTime.values({false, dayNumberOf(time)})
                                                                  : timedByDay.values(dayNumberOf(time)));
            const auto isAtTime = [&time](const Candidate *other) {
                return !other->isRevision &&
                       isSameTime<seconds>(time, other->stored.get<OffsetDateTime>(u"recordedAt"_s));
            };
            const auto found = std::ranges::find_if(near, [&](const Candidate *other) {
                if (m_matchedIds.contains(other->id) || (other->isRevision && resemblance != Same))
                    return false;
                const EntryFields stored = EntryFields::from(other->stored);
                const ValueComparison values(tracker, entry, stored);
                const bool isImported = other->id.isDerived();
                const bool hasSameText = stored.note == entry.note && stored.label == entry.label;
                if (resemblance == SameText)
                    return isAtTime(other) && hasSameText && values.hasDifferent &&
                           !(entry.note + entry.label).isEmpty();
                if (resemblance == SameTime)
                    return isAtTime(other) &&
                           (!isAmount ||
                            (values.hasDifferent && (stored.note.isEmpty() || entry.note.isEmpty()))) &&
                           std::ranges::count_if(near, isAtTime) == 1 &&
                           (stored.label == entry.label || stored.label.isEmpty() || isAmount) &&
                           std::ranges::count_if(rowsByTime.values(slotOf(time)), [&](qsizetype row) {
                               return isSameTime<seconds>(time, rowAt(row).entry->recordedAt());
                           }) == 1;
                // A typed time is not exact, but a sensor can repeat a value within a minute.
                if (!values.agree() || (isImported && hasTimeOfDay(time) && hasTimeOfDay(stored.recordedAt) &&
                                        !isSameTime<seconds>(time, stored.recordedAt)))
                    return false;
                // Equal payments can go to different payees, or come from different accounts.
                const bool isSameText = isImported
                                            ? stored.note.contains(entry.note) && !(isAmount && hasSource)
                                            : !isAmount || entry.note.isEmpty() ||
                                                  entry.note.contains(stored.note, Qt::CaseInsensitive);
                const bool isSameLabel = isAmount || stored.label == entry.label || stored.label.isEmpty() ||
                                         entry.label.isEmpty();
                return isSameLabel && (resemblance == SameValues || (!values.hasAdditional && isSameText));
            });
            if (found == near.end())
                continue;
            m_matchedIds += (*found)->id;
            m_outcomes[i] = Outcome::Existing;
            if (resemblance != Same)
                resolveSimilar(i, fields, **found);
            if (m_outcomes[i] == Outcome::New) // Keep Both: the row needs no other entry.
                rowsByTime.insert(slotOf(time), i);
        }
    }
    return {};
}

void RowMatcher::resolveSimilar(qsizetype index, const Fields &fields, const Candidate &candidate)
{
    const EntryFields entry = EntryFields::from(fields);
    const Tracker &tracker = m_plan.tracker(entry.trackerKey);
    const auto choice = m_plan.options().similarRows;
    const Fields updated = updatedFields(tracker, candidate.stored, fields);
    if (choice == SimilarRows::KeepBoth) {
        m_outcomes[index] = Outcome::New;
    } else if (choice == SimilarRows::Update && updated != candidate.stored) {
        m_outcomes[index] = Outcome::Updated;
        m_updates.insert(index, {candidate.id, candidate.stored, updated, entryCollection().name});
    } else if (!choice && m_similarCount++ == 0) {
        m_similarExample =
            tr("Line %1 has “%2”, and “%3” already has “%4”.")
                .arg(QString::number(rowAt(index).content().row.line), entrySummary(tracker, entry),
                     tracker.title(), entrySummary(tracker, EntryFields::from(candidate.stored)));
    }
}

// --- Checks ----------------------------------------------------------------------------------------------

/// Finds the income among the new rows, which would otherwise reduce the spending.
Result<void> RowMatcher::classifyIncome(const QString &trackerKey)
{
    const Tracker &tracker = m_plan.tracker(trackerKey);
    if (!tracker.spendingField() || (tracker.spendingField()->spendingSign == 0 && !tracker.hasIncome()))
        return {};
    TRY_ASSIGN(const auto recent, m_store.entries({.trackerKey = trackerKey}, {}, maxCheckedEntries));
    IncomeClassifier classifier(tracker, recent, m_plan.options());
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (m_outcomes[i] == Outcome::New && !m_replacements.contains(i) &&
            rowAt(i).destination().trackerKey == trackerKey &&
            classifier.classify(EntryFields::from(*fieldsAt(i)))) {
            m_incomeRows += i;
            m_incomeTrackers.insert(trackerKey, withIncomeField(tracker));
        }
    }
    classifier.addTo(m_report);
    for (ImportSeries &series : m_report.series)
        series.tracker = m_incomeTrackers.value(series.tracker.key, series.tracker);
    return {};
}

/// Asks if nearly all \p rows, which belong to one series, are in another tracker.
Result<void> RowMatcher::checkOtherTrackers(const QList<qsizetype> &rows)
{
    const QList<qsizetype> sample = spreadSample(rows, 40);
    if ((m_plan.options().overruledChecks & ImportOptions::OtherTracker) != 0 || !m_request.skipDuplicates ||
        sample.size() < 2)
        return {};
    const SeriesDestination &destination = rowAt(rows.first()).destination();
    QMap<QString, qsizetype> counts;
    for (const qsizetype i : sample) {
        const Row row = rowAt(i);
        const CellValues values = row.content().values;
        const auto *filled = std::ranges::find_if(values, &std::optional<CellValue>::has_value);
        if (filled == values.end())
            continue;
        const qint64 first = std::abs((*filled)->number.thousandths());
        const QDateTime clock = row.entry->recordedAt().wallClock();
        // A file may omit the seconds or the milliseconds.
        const int seconds = clock.time().second() == 0 ? 60 : 1;
        const Query entries = Query(entryCollection().name).limit(100);
        TRY_ASSIGN(auto records,
                   m_store.records(entries.whereLocalTime(u"recordedAt"_s, clock, clock.addSecs(seconds))));
        // An entry with another UTC offset has the same instant, but another local time.
        const QDateTime instant =
            QDateTime::fromMSecsSinceEpoch(row.entry->recordedAt().instant.time_since_epoch().count())
                .toUTC();
        TRY_ASSIGN(const auto simultaneous,
                   m_store.records(entries.where(u"recordedAt"_s, Query::GreaterOrEqual, instant)
                                       .where(u"recordedAt"_s, Query::Less, instant.addSecs(seconds))));
        records += simultaneous;
        QSet<QString> keys;
        for (const Record &record : records) {
            const EntryFields other = EntryFields::from(record.fields);
            const auto isEqual = [first](Decimal number) { return std::abs(number.thousandths()) == first; };
            if ((other.value && isEqual(*other.value)) || std::ranges::any_of(other.values, isEqual))
                keys += foldTrackerKey(other.trackerKey);
        }
        for (const QString &key : std::as_const(keys))
            counts[key] += key == foldTrackerKey(destination.trackerKey) ? 0 : 1;
    }
    if (const auto most = std::max_element(counts.cbegin(), counts.cend());
        most != counts.cend() && *most * 10 >= sample.size() * 9) {
        const Tracker other = m_trackers.forKey(most.key());
        ImportQuestion question{ImportQuestion::Topic::OtherTracker,
                                tr("The tracker “%1” already has nearly all values of “%2”.")
                                    .arg(other.title(), destination.name),
                                {{tr("Import Anyway"), u"allow"_s, u"copies"_s}}};
        if (!other.key.isEmpty())
            question.answers.prepend({tr("Import Into “%1”").arg(other.title()), u"map"_s,
                                      destination.name + u'=' + m_trackers.uniqueNameOf(other)});
        m_report.ask(question);
    }
    return {};
}

/// Asks if most \p rows, which belong to one series, are far from the entries of their tracker.
Result<void> RowMatcher::checkFarValues(const QList<qsizetype> &rows)
{
    const Row firstRow = rowAt(rows.first());
    const Tracker &tracker = m_plan.tracker(firstRow.destination().trackerKey);
    if ((m_plan.options().overruledChecks & ImportOptions::FarValues) != 0 || !tracker.latestEntryAt)
        return {};
    const QList<qsizetype> sample = spreadSample(rows, 9);
    qsizetype farCount = 0;
    ImportQuestion question{ImportQuestion::Topic::FarValues, {}};
    for (const qsizetype i : sample) {
        TRY_ASSIGN(const Fields fields, fieldsAt(i));
        EntryFields entry = EntryFields::from(fields);
        TRY_ASSIGN(AdjacentEntries adjacent, m_store.adjacentEntries(tracker, entry.recordedAt, {}));
        if (adjacent.earlier.isEmpty() &&
            tracker.aggregationOf(tracker.fields.first()) != TrackerKind::Meter) {
            TRY_ASSIGN(adjacent.earlier,
                       m_store.entries({.trackerKey = tracker.key}, {.direction = Qt::AscendingOrder}, 10));
        }
        const auto unusual = findUnusualValue(tracker, entry, adjacent);
        if (!unusual || farCount++ > 0)
            continue;
        question.text = tr("The values do not fit the tracker “%1”. %2")
                            .arg(tracker.title(), unusual->question(QLocale()));
        const Row row = rowAt(i);
        const QList<SeriesDestination::Target> &targets = row.destination().fields;
        const qsizetype field =
            std::ranges::find(targets, unusual->field.key, &SeriesDestination::Target::key) - targets.begin();
        for (const QString &unit :
             field < targets.size() ? unusual->field.convertibleUnits() : QStringList()) {
            const ProfileReader &reader = *row.part->reader;
            const ColumnIndex column{
                reader.index(),
                reader.profile().columns[reader.series()[row.entry->series].fields[field].rule].column};
            if (tracker.setValue(entry, unusual->field.key,
                                 Quantity(row.content().values[field].value_or(CellValue()).number, unit)) &&
                !findUnusualValue(tracker, entry, adjacent))
                question.answers.append(
                    {tr("The File Has %1").arg(unit), u"unit"_s, column.toString() + u'=' + unit});
        }
    }
    QString name;
    for (int number = 2; name.isEmpty() || m_trackers.findByTitle(name); ++number)
        name = fitTrackerName(tracker.name, u" %1"_s.arg(number));
    question.answers.append(
        {tr("Import Into “%1”").arg(name), u"map"_s, firstRow.destination().name + u'=' + name});
    question.answers.append({tr("Import Anyway"), u"allow"_s, u"far-values"_s});
    if (farCount * 2 > sample.size())
        m_report.ask(question);
    return {};
}

/// Names the first \p rows that findUnusualValue() questions, compared with the earlier ones.
void RowMatcher::addPlausibilityNotices(const QList<qsizetype> &rows)
{
    constexpr qsizetype maxEarlierEntries = 10;
    constexpr int maxNotices = 5;
    QList<qsizetype> sorted = rows;
    std::ranges::stable_sort(sorted, {}, [this](qsizetype i) { return rowAt(i).entry->instant; });
    AdjacentEntries adjacent{.earlier = {}, .later = {}, .now = m_store.handle().clock->now()};
    for (const qsizetype i : std::as_const(sorted)) {
        const EntryFields entry = EntryFields::from(*fieldsAt(i));
        if (const auto unusual = findUnusualValue(m_plan.tracker(entry.trackerKey), entry, adjacent);
            unusual && ++m_noticeCount <= maxNotices)
            m_report.notices +=
                tr("Line %1: %2").arg(rowAt(i).content().row.line).arg(unusual->question(QLocale()));
        adjacent.earlier.prepend({{}, entry, false, {}, {}});
        adjacent.earlier.resize(std::min(adjacent.earlier.size(), maxEarlierEntries));
    }
}

void RowMatcher::count()
{
    using enum SkippedRow::Reason;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        const Outcome outcome = m_outcomes[i];
        const bool isAccepted = outcome == Outcome::New || outcome == Outcome::Updated;
        // Only the listed entries are converted.
        const bool isListed = isAccepted ? m_report.preview.size() < ImportReport::maxPreviewEntries
                                         : m_report.skippedRows.size() < ImportReport::maxListedRows;
        const EntryFields entry =
            isListed && outcome != Outcome::Invalid ? EntryFields::from(*fieldsAt(i)) : EntryFields();
        if (isAccepted)
            m_report.accept(entry, outcome == Outcome::Updated);
        else if (outcome == Outcome::Invalid)
            m_report.skip({rowAt(i).content().row.line, InvalidValue, rowAt(i).content().row.excerpt(u' ')});
        else
            m_report.skip(isListed ? rowAt(i).content().row.line : 0,
                          outcome == Outcome::Deleted ? Deleted : Existing, entry);
    }
}

} // namespace daybook
