#include "models/tracker/recurrence.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <bit>

namespace daybook {

namespace {

/// The mark of an occurrence is the revision times this number, plus a checksum of the entry.
constexpr qint64 checksumRange = 1'000'000'000;
constexpr int maxMarkedRevision = 999'998;

} // namespace

QDate Recurrence::next(QDate day) const
{
    const QDate found = schedule.next(std::max(day, from), from);
    return until.isValid() && found > until ? QDate() : found;
}

PeriodUnit Recurrence::periodUnit() const
{
    return schedule.isMonthly()                               ? PeriodUnit::Month
           : std::has_single_bit(unsigned(schedule.weekdays)) ? PeriodUnit::Week
                                                              : PeriodUnit::Day;
}

RecordId Recurrence::occurrenceId(PeriodUnit unit, QDate day) const
{
    static const Calendar calendar({.weekStart = Qt::Monday});
    const QDate start = calendar.period(unit, day).range.from;
    return RecordId::derived(
        dateWithoutTime(start, {}).instant,
        QStringList{key, periodUnitName(unit), start.toString(Qt::ISODate)}.join(u' ').toUtf8());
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
