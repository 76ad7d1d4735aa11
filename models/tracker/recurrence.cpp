#include "models/tracker/recurrence.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <bit>

namespace daybook {

namespace {

/// The mark of an occurrence is the revision times this number, plus a checksum of the entry.
constexpr qint64 checksumRange = 1'000'000'000;
constexpr int maxMarkedRevision = 999'998;

/// The UUIDv5 namespace of the ids of recurrences. It must never change.
constexpr QUuid recurrenceNamespace(0x5c2f9b7d, 0x31e4, 0x4a86, 0xb3, 0x0d, 0x72, 0xe9, 0x48, 0x1a, 0xc6,
                                    0x5f);

QDate occurrencePeriodStart(PeriodUnit unit, QDate day)
{
    static const Calendar calendar({.weekStart = Qt::Monday});
    return calendar.period(unit, day).range.from;
}

} // namespace

RecordId Recurrence::id() const { return RecordId(QUuid::createUuidV5(recurrenceNamespace, key)); }

const Recurrence::Term &Recurrence::termOn(QDate day) const
{
    return *std::prev(std::ranges::upper_bound(terms, std::max(day, start()), {}, &Term::from));
}

QDate Recurrence::next(QDate day) const
{
    for (qsizetype i = &termOn(day) - terms.constData();; ++i) {
        const QDate found = terms[i].next(day);
        if (i + 1 == terms.size() || found < terms[i + 1].from)
            return until.isValid() && found > until ? QDate() : found;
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
        if (unit == PeriodUnit::Day ? old.schedule == term.schedule : old.periodUnit() == unit)
            term.from = std::max(earliest, occurrencePeriodStart(unit, old.schedule.next(term.from, phase)));
    }
    terms.removeIf([&term](const Term &other) { return other.from >= term.from; });
    if (!repeatsLastTerm())
        terms += term;
}

PeriodUnit Recurrence::Term::periodUnit() const
{
    return schedule.isMonthly()                               ? PeriodUnit::Month
           : std::has_single_bit(unsigned(schedule.weekdays)) ? PeriodUnit::Week
                                                              : PeriodUnit::Day;
}

RecordId Recurrence::occurrenceId(PeriodUnit unit, QDate day) const
{
    const QDate first = occurrencePeriodStart(unit, day);
    return RecordId::derived(
        dateWithoutTime(first, {}).instant,
        QStringList{key, periodUnitName(unit), first.toString(Qt::ISODate)}.join(u' ').toUtf8());
}

EntryFields asUntouched(EntryFields entry, int revision)
{
    entry.values.remove(occurrenceMember);
    const QByteArray hash = QCryptographicHash::hash(encodeFields(entry), QCryptographicHash::Sha256);
    const qint64 checksum = qFromBigEndian<quint32>(hash.constData()) % checksumRange;
    entry.values.insert(
        occurrenceMember,
        *Decimal::fromThousandths(std::clamp(revision, 0, maxMarkedRevision) * checksumRange + checksum));
    return entry;
}

std::optional<int> untouchedRevision(const EntryFields &entry)
{
    const auto mark = entry.values.constFind(occurrenceMember);
    if (mark == entry.values.cend())
        return {};
    const auto revision = static_cast<int>(mark->thousandths() / checksumRange);
    return asUntouched(entry, revision) == entry ? std::optional(revision) : std::nullopt;
}

} // namespace daybook
