#include "models/recurring/rule/recurrence.h"

#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

#include <bit>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QDate isoDate(const QString &text) { return QDate::fromString(text, Qt::ISODate); }

/// Returns the part of \p entry that a rule repeats.
EntryFields repeatedPart(EntryFields entry)
{
    entry.trackerId = entry.importedRow = {};
    entry.bookingDate = {};
    entry.payee.clear();
    entry.recordedAt = {};
    entry.replacedReadings.clear();
    entry.occurrence.reset();
    entry.isConfirmed = false;
    return entry;
}

QDate occurrencePeriodStart(PeriodUnit unit, QDate day)
{
    static const Calendar calendar({.weekStart = Qt::Monday});
    return calendar.period(unit, day).range.from;
}

} // namespace

const Collection &recurrenceCollection()
{
    static const Collection collection{
        .name = u"recurrences"_s,
        .fields = {{.name = u"tracker"_s, .isRequired = true, .mergeGroup = 1},
                   {.name = u"terms"_s, .type = Field::Json, .isRequired = true, .mergeGroup = 1},
                   {.name = u"until"_s, .type = Field::Date},
                   {.name = u"skipped"_s, .type = Field::TextSet},
                   {.name = u"distinctFrom"_s, .type = Field::TextSet}},
        // Entries name the id of their rule, so the resolution of a conflict must not copy it.
        .implicitState = [](const Fields &) { return Fields(); }};
    return collection;
}

std::optional<Recurrence> Recurrence::from(const Record &record)
{
    Recurrence rule{.id = record.id, .until = isoDate(record.fields.get<QString>(u"until"_s))};
    const auto stored = decodeFieldsList({}, record.fields.get<JsonText>(u"terms"_s).json);
    if (!stored || stored->isEmpty())
        return {};
    QDate previous;
    for (const Fields &term : *stored) {
        const QDate from = isoDate(term.get<QString>(u"from"_s));
        const auto days = Schedule::fromString(term.get<QString>(u"days"_s));
        const EntryFields entry = repeatedPart(EntryFields::from(term));
        if (from <= std::exchange(previous, from) || !days ||
            (entry.values.isEmpty() && entry.note.isEmpty()))
            return {};
        rule.terms.append({entry, *days, from});
    }
    for (const QStringList ranges = textsOf(record.fields.value(u"skipped"_s));
         const QString &text : ranges) {
        if (const DateRange days{isoDate(text.section(u'/', 0, 0)), isoDate(text.section(u'/', 1))};
            days.isBounded())
            rule.skipped += days;
    }
    rule.distinctFrom = idsIn(record.fields.value(u"distinctFrom"_s));
    return rule;
}

Fields Recurrence::toFields(const RecordId &trackerId) const
{
    QByteArrayList objects;
    for (const Term &term : terms)
        objects += encodeFields(Fields(repeatedPart(term.entry))
                                    .set(u"from"_s, term.from.toString(Qt::ISODate))
                                    .set(u"days"_s, term.schedule.toString()));
    QStringList ranges;
    for (const DateRange &days : skipped)
        ranges += days.from.toString(Qt::ISODate) + u'/' + days.to.toString(Qt::ISODate);
    return {{u"tracker"_s, trackerId.toString()},
            {u"terms"_s, JsonText{'[' + objects.join(',') + ']'}},
            {u"until"_s, until.toString(Qt::ISODate)},
            {u"skipped"_s, textSet(ranges)},
            {u"distinctFrom"_s, idSet(distinctFrom)}};
}

const Recurrence::Term &Recurrence::termOn(QDate day) const
{
    return *std::prev(std::ranges::upper_bound(terms, std::max(day, start()), {}, &Term::from));
}

QDate Recurrence::next(QDate day) const
{
    for (qsizetype i = &termOn(day) - terms.constData();; ++i) {
        const QDate found = terms[i].next(day);
        const bool isInTerm = i + 1 == terms.size() || found < terms[i + 1].from;
        const bool isAfterEnd = until.isValid() && found > until;
        if (isInTerm)
            return isAfterEnd ? QDate() : found;
    }
}

QList<Recurrence::Term> Recurrence::upcomingTerms(QDate today) const
{
    QList<Term> upcoming;
    for (const Term &term : terms) {
        if (const QDate day = next(std::max(term.from, today.addDays(1)));
            day.isValid() && &termOn(day) == &term)
            upcoming.append({term.entry, term.schedule, day});
    }
    return upcoming;
}

Recurrence::Term Recurrence::editableTerm(QDate today) const
{
    return {terms.last().entry, terms.last().schedule, terms.last().next(today.addDays(1))};
}

void Recurrence::setTerm(Term term, QDate today)
{
    term.entry = repeatedPart(term.entry);
    const auto repeatsLastTerm = [&] {
        return !terms.isEmpty() && terms.last().entry == term.entry && terms.last().schedule == term.schedule;
    };
    if (repeatsLastTerm() && terms.last().next({}) > today)
        terms.removeLast();
    if (!terms.isEmpty()) {
        const Term &old = termOn(term.from);
        const PeriodUnit unit = term.periodUnit();
        // Starting in the period of an old occurrence also keeps the phase of an interval.
        const QDate phase = old.schedule.interval == term.schedule.interval ? old.from : QDate();
        // Correcting a rule that has no occurrence yet must not create a past one.
        const QDate earliest = next(start()) > today ? std::min(term.from, today) : QDate();
        const bool hasSamePeriods =
            old.periodUnit() == unit && (unit != PeriodUnit::Day || old.schedule == term.schedule);
        if (hasSamePeriods)
            term.from = std::max(earliest, occurrencePeriodStart(unit, old.schedule.next(term.from, phase)));
    }
    terms.removeIf([&term](const Term &other) { return other.from >= term.from; });
    if (!repeatsLastTerm())
        terms += term;
}

PeriodUnit Recurrence::Term::periodUnit() const
{
    if (schedule.isMonthly())
        return PeriodUnit::Month;
    return std::has_single_bit(unsigned(schedule.weekdays)) ? PeriodUnit::Week : PeriodUnit::Day;
}

Occurrence Recurrence::occurrenceOn(QDate day) const
{
    const PeriodUnit unit = termOn(day).periodUnit();
    if (unit == PeriodUnit::Day)
        return {id, day.toString(Qt::ISODate)};
    if (unit == PeriodUnit::Month)
        return {id, day.toString(u"yyyy-MM")};
    int year = 0;
    const int week = day.weekNumber(&year);
    return {id, QString::asprintf("%04d-W%02d", year, week)};
}

DateRange daysOf(const Occurrence &occurrence)
{
    const QString &period = occurrence.period;
    if (period.contains(u'W')) {
        const QDate inFirstWeek(period.left(4).toInt(), 1, 4); // ISO 8601
        const QDate monday = occurrencePeriodStart(PeriodUnit::Week, inFirstWeek)
                                 .addDays(7 * (period.right(2).toLongLong() - 1));
        return {monday, monday.addDays(6)};
    }
    if (const QDate day = isoDate(period); day.isValid())
        return {day, day};
    const QDate first = isoDate(period + "-01"_L1);
    return {first, first.addMonths(1).addDays(-1)};
}

void Recurrence::skip(DateRange days)
{
    if (!days.isBounded() || days.from > days.to)
        return;
    const auto reaches = [this](const DateRange &earlier, const DateRange &later) {
        const QDate following = earlier.to.addDays(1);
        return later.from <= std::max(following, next(following));
    };
    skipped += days;
    std::ranges::sort(skipped, {}, &DateRange::from);
    QList<DateRange> joined;
    for (const DateRange &range : std::as_const(skipped)) {
        if (!joined.isEmpty() && reaches(joined.last(), range))
            joined.last().to = std::max(joined.last().to, range.to);
        else
            joined += range;
    }
    skipped = joined;
}

bool Recurrence::isSkipped(QDate day) const
{
    return std::ranges::any_of(skipped, [day](const DateRange &days) { return days.contains(day); });
}

bool areSimilarRules(const Recurrence &a, const Recurrence &b)
{
    const EntryFields &first = a.terms.last().entry;
    const EntryFields &second = b.terms.last().entry;
    const bool overlap = a.next(b.start()).isValid() && b.next(a.start()).isValid();
    const bool haveSameText = foldText(first.note + first.label) == foldText(second.note + second.label) ||
                              (!first.note.isEmpty() && foldText(first.note) == foldText(second.note));
    return overlap && a.terms.last().periodUnit() == b.terms.last().periodUnit() &&
           (haveSameText || first.values == second.values);
}

QList<RecordChange> recurrenceChanges(const RecordId &trackerId, const QList<Recurrence> &rules,
                                      QMap<RecordId, Fields> stored)
{
    QList<RecordChange> changes;
    for (const Recurrence &rule : rules) {
        const auto before = stored.contains(rule.id) ? std::optional(stored.take(rule.id)) : std::nullopt;
        if (const Fields after = rule.toFields(trackerId); before != after)
            changes.append({rule.id, before, after, recurrenceCollection().name});
    }
    for (const auto &[id, removed] : stored.asKeyValueRange())
        changes.append({id, removed, std::nullopt, recurrenceCollection().name});
    return changes;
}

} // namespace daybook
