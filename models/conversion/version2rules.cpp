#include "models/conversion/version2rules.h"

#include <DaybookSync/FieldsJson>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the period of \p unit that contains \p day, regardless of the rule's current schedule.
Occurrence periodOfRule(const RecordId &ruleId, PeriodUnit unit, QDate day)
{
    Schedule schedule;
    if (unit == PeriodUnit::Week)
        schedule.weekdays = 1;
    else if (unit == PeriodUnit::Month)
        schedule.dayOfMonth = 1;
    return Recurrence{ruleId, {{{}, schedule, day}}}.occurrenceOn(day);
}

void skipPeriod(Recurrence &rule, const Occurrence &occurrence)
{
    // A schedule with another unit has periods of its own.
    const DateRange days = daysOf(occurrence);
    for (QDate day = rule.next(days.from); day.isValid() && day <= days.to; day = rule.next(day.addDays(1))) {
        if (rule.occurrenceOn(day) == occurrence)
            rule.skip({day, day});
    }
}

} // namespace

EntryTime convertEntryTime(const OffsetDateTime &recordedAt)
{
    using std::chrono::days;
    const Instant clockTime = recordedAt.instant + recordedAt.utcOffset;
    const bool isDateOnly = clockTime - std::chrono::floor<days>(clockTime) == days(1) - Milliseconds(2);
    const EntryTime time(recordedAt);
    return isDateOnly ? EntryTime(time.date()) : time;
}

OffsetDateTime encodeEntryTime(const EntryTime &time)
{
    const std::chrono::sys_days nextDay(std::chrono::days(QDate(1970, 1, 1).daysTo(time.date()) + 1));
    return time.time().value_or(OffsetDateTime{Instant(nextDay) - Milliseconds(2)});
}

RecordId Version2Rules::idOf(const QString &key)
{
    constexpr QUuid ruleNamespace(0x5c2f9b7d, 0x31e4, 0x4a86, 0xb3, 0x0d, 0x72, 0xe9, 0x48, 0x1a, 0xc6, 0x5f);
    return RecordId(QUuid::createUuidV5(ruleNamespace, key));
}

QDate Version2Rules::firstDayOf(const RecordId &entryId)
{
    const Instant start =
        fromEpochMilliseconds(qint64(entryId.uuid().data1) * 0x10000 + entryId.uuid().data2);
    const EntryTime first = convertEntryTime({start, {}});
    return entryId.isDerived() && !first.time() ? first.date() : QDate();
}

std::optional<Occurrence> Version2Rules::occurrenceOf(const RecordId &entryId) const
{
    const EntryTime first(firstDayOf(entryId));
    if (first.date().isNull())
        return {};
    const Instant start = encodeEntryTime(first).instant;
    for (const auto &[ruleId, key] : m_keys.asKeyValueRange()) {
        for (const PeriodUnit unit : {PeriodUnit::Day, PeriodUnit::Week, PeriodUnit::Month}) {
            const QString content = u"%1 %2 %3"_s.arg(key, periodUnitName(unit), first.toString());
            if (RecordId::derived(start, content.toUtf8()) == entryId)
                return periodOfRule(ruleId, unit, first.date());
        }
    }
    return {};
}

std::optional<Recurrence> Version2Rules::convert(const RecordId &id, const Fields &record,
                                                 const Version2Tracker &tracker,
                                                 const QList<Occurrence> &deleted)
{
    const auto terms = decodeFieldsList({}, record.get<JsonText>(u"terms"_s).json);
    if (!record.contains(u"period"_s) || !terms || terms->isEmpty())
        return {};
    Recurrence rule{.id = id, .until = QDate::fromString(record.get<QString>(u"until"_s), Qt::ISODate)};
    for (QDate previous; const Fields &term : *terms) {
        const QDate from = QDate::fromString(term.get<QString>(u"from"_s), Qt::ISODate);
        const auto schedule = Schedule::fromString(term.get<QString>(u"days"_s));
        const auto content = tracker.contentOf(membersOf(term.value(u"entry"_s)));
        if (from <= std::exchange(previous, from) || !schedule || !content)
            return {};
        rule.terms.append({*content, *schedule, from});
    }

    rule.skip(
        {rule.start(), QDate::fromString(record.get<QString>(u"skippedBefore"_s), Qt::ISODate).addDays(-1)});
    for (const QStringList texts = textsOf(record.value(u"deletedDays"_s)); const QString &text : texts) {
        const QDate day = QDate::fromString(text.section(u' ', 0, 0), Qt::ISODate);
        rule.skip({day, day});
        if (const auto unit = periodUnitFromName(text.section(u' ', 1)); unit && day.isValid())
            skipPeriod(rule, periodOfRule(id, *unit, day));
    }
    for (const Occurrence &occurrence : deleted) {
        if (occurrence.ruleId == id)
            skipPeriod(rule, occurrence);
    }
    return rule;
}

} // namespace daybook
