#include "models/subjects/medication/dosetext.h"

#include "models/calendar/datepattern.h"
#include "models/calendar/datetimeformat.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct DoseText
{
    Q_DECLARE_TR_FUNCTIONS(DoseText)
};

QString doseDayText(QDate day, QDate today, const QLocale &locale)
{
    if (today.isValid() && std::abs(today.daysTo(day)) <= 1)
        return QStringList{DoseText::tr("yesterday"), DoseText::tr("today"), DoseText::tr("tomorrow")}.at(
            today.daysTo(day) + 1);
    const bool needsYear = today.isValid() && day.year() != today.year();
    return locale.dayName(day.dayOfWeek(), QLocale::ShortFormat) + u' ' +
           locale.toString(day, namedDateFormat(locale, needsYear ? u"yMd"_s : u"Md"_s));
}

} // namespace

QString doseScheduleText(const DoseSchedule &schedule, const TrackerField &field, const QLocale &locale)
{
    if (schedule.isPaused())
        return doseDaysText(schedule, locale);
    const QString dose = schedule.dose ? formatQuantity(field, *schedule.dose, locale) : field.name;
    if (schedule.isAsNeeded())
        //: %1 is a dose, such as "50 mg".
        return DoseText::tr("%1 as needed").arg(dose);
    QStringList times;
    for (const QTime time : schedule.times)
        times += locale.toString(time, timeFormat(locale));
    //: A dose, its times and its days, such as "50 mg at 08:00, 20:00 · Every day"
    return DoseText::tr("%1 at %2 · %3").arg(dose, times.join(u", "_s), doseDaysText(schedule, locale));
}

QString doseDaysText(const DoseSchedule &schedule, const QLocale &locale)
{
    if (!schedule.hasTimes())
        return schedule.isPaused() ? DoseText::tr("Paused") : DoseText::tr("As needed");
    if (schedule.dayInterval > 1)
        return DoseText::tr("Every %n day(s)", nullptr, schedule.dayInterval);
    return scheduleText(schedule.days, locale);
}

QString takenText(const DoseCounts &counts, const QLocale &locale)
{
    if (counts.scheduled() == 0)
        return DoseText::tr("%Ln dose(s)", nullptr, counts.extra + counts.unscheduled);
    return DoseText::tr("%1 of %2 taken")
        .arg(locale.toString(counts.taken), locale.toString(counts.scheduled()));
}

QString deviationText(const DoseCounts &counts)
{
    QStringList parts;
    if (counts.skipped > 0)
        parts += DoseText::tr("%Ln skipped", nullptr, counts.skipped);
    if (counts.notRecorded > 0)
        parts += DoseText::tr("%Ln not recorded", nullptr, counts.notRecorded);
    if (counts.extra > 0)
        parts += DoseText::tr("%Ln extra", nullptr, counts.extra);
    if (counts.unscheduled > 0 && counts.scheduled() > 0)
        parts += DoseText::tr("%Ln without a schedule", nullptr, counts.unscheduled);
    return parts.join(u", "_s);
}

QString doseTimeText(const DoseTime &when, QDate today, const QLocale &locale)
{
    //: A day and a time, such as "today, 20:00"
    return DoseText::tr("%1, %2").arg(doseDayText(when.day, today, locale),
                                      locale.toString(when.time, timeFormat(locale)));
}

QString doseEntryText(const EntryTime &at, QDate today, const QLocale &locale)
{
    if (!at.time())
        return doseDayText(at.date(), today, locale);
    return doseTimeText({at.date(), at.time()->wallClock().time()}, today, locale);
}

QString doseConfirmationText(const Doses &doses, const EntryTime &dose, const QLocale &locale)
{
    const OtherDose *other = doses.other(dose);
    if (const ScheduledDose *settled = doses.settledBy(dose); settled && !other)
        return DoseText::tr("This is the dose for %1.").arg(doseTimeText(settled->when, doses.today, locale));
    if (!other || !other->isExtra)
        return {};
    if (!other->nearest)
        return DoseText::tr("This is an extra dose.");
    return DoseText::tr("This is an extra dose, because the dose for %1 is already taken or skipped.")
        .arg(doseTimeText(*other->nearest, doses.today, locale));
}

QString duplicateDoseQuestion(const Doses &doses, const OtherDose &extra, const QLocale &locale)
{
    const ScheduledDose &scheduled = *doses.find(*extra.nearest);
    return DoseText::tr("The dose for %1 is recorded twice (%2 and %3). Did you take one dose or two?")
        .arg(doseTimeText(scheduled.when, doses.today, locale),
             doseEntryText(scheduled.taken->at, doses.today, locale),
             doseEntryText(extra.dose.at, doses.today, locale));
}

QString doseStateText(const ScheduledDose &dose, const TrackerField &field, QDate today,
                      const QLocale &locale)
{
    if (dose.taken)
        return takenDoseText(*dose.taken, dose.when.day, dose.amount, field, locale);
    if (dose.isSkipped)
        return DoseText::tr("Skipped");
    return dose.when.day < today ? DoseText::tr("Not recorded") : DoseText::tr("Not yet");
}

QString takenDoseText(const Dose &dose, QDate day, const std::optional<Quantity> &usual,
                      const TrackerField &field, const QLocale &locale)
{
    QStringList parts{u"✓"_s};
    if (dose.at.date() != day) // as for a dose after midnight
        parts += locale.dayName(dose.at.date().dayOfWeek(), QLocale::ShortFormat);
    if (dose.at.time())
        parts += timeOfDayText(dose.at, locale);
    if (dose.amount && dose.amount != field.toDisplay(usual))
        parts << u"·"_s << withUnit(formatNumber({}, *dose.amount, 3, locale), field.unit, locale);
    return parts.join(u' ');
}

QString tabletsText(const Stock &stock, const TrackerField &field, const QLocale &locale)
{
    const QString count = formatNumber({}, stock.left, 2, locale);
    if (!stock.count.tablet)
        return withUnit(count, field.unit, locale);
    return u"%1 × %2"_s.arg(count, formatQuantity(field, *stock.count.tablet, locale));
}

QString daysLeftText(const Stock &stock)
{
    if (!stock.daysLeft)
        return {};
    if (stock.left.sign() == 0)
        return DoseText::tr("none left");
    return stock.isEstimate ? DoseText::tr("about %Ln day(s) left", nullptr, *stock.daysLeft)
                            : DoseText::tr("%Ln day(s) left", nullptr, *stock.daysLeft);
}

} // namespace daybook
