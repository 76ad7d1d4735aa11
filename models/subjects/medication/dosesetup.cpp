#include "models/subjects/medication/dosesetup.h"

#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "models/subjects/medication/dosetext.h"
#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Describes the current schedule and the stock as questions, and applies their answers.
class DoseSetup
{
    Q_DECLARE_TR_FUNCTIONS(DoseSetup)

public:
    using Problem = SetupEditor::Problem;

    static QList<SetupQuestion> questions(const SetupEditor &setup)
    {
        const QList<DoseSchedule> schedules = doseSchedulesOf(setup.original, setup.today);
        const DoseSchedule &current = doseScheduleOn(schedules, setup.today);
        const auto quantityText = [&setup](const std::optional<Quantity> &value) {
            return value ? formatQuantity(setup.first, *value, setup.locale) : QString();
        };
        SetupQuestion times = setup.reminderQuestion({QTime(8, 0), QTime(20, 0)}, tr("Dose times"));
        times.apply = setSchedule;
        times.answer = setup.timesText(current.times);
        QList<SetupQuestion> list{
            setup.nameQuestion(tr("Name of the drug")),
            {doseitem::dose, setSchedule, tr("Dose"), quantityText(current.dose), u"50 mg"_s},
            times,
            daysQuestion(setup, current),
            {doseitem::from, setSchedule, tr("Starting on"), {}, tr("Today")},
            {doseitem::stock, setStock, tr("Tablets in stock now"), {}, tr("Optional")}};
        const std::optional<StockCount> count = stockCountOf(setup.original);
        if (count)
            list.last().example = tr("Count them, or type - to stop");
        if (hasTabletStrength(setup.original))
            list.append({doseitem::tablet, setStock, tr("One tablet has"),
                         quantityText(count ? count->tablet : std::nullopt), quantityText(current.dose)});
        return list;
    }

private:
    static SetupQuestion daysQuestion(const SetupEditor &setup, const DoseSchedule &current)
    {
        // Most new drugs are taken every day. Without times, they are taken as needed.
        const bool isNew = setup.original.isSetupPending && current.isAsNeeded();
        SetupQuestion question{.item = doseitem::days,
                               .apply = setSchedule,
                               .title = tr("How often"),
                               .answer = isNew ? Schedule().toString() : current.daysName(),
                               .otherSchedules = {{tr("Every few days"), u"%1d"_s},
                                                  {tr("As needed"), u"as-needed"_s},
                                                  {tr("Paused"), u"paused"_s}}};
        if (current.hasTimes() && (current.days.isMonthly() || current.days.interval > 1))
            question.otherSchedules.prepend({doseDaysText(current, setup.locale), current.daysName()});
        return question;
    }

    /// Makes \p item the current question, and returns true if the user has changed its answer.
    static bool select(SetupEditor &setup, QLatin1StringView item)
    {
        const QList<SetupQuestion> all = questions(setup);
        const auto found = std::ranges::find(all, QString(item), &SetupQuestion::item);
        setup.select(found == all.end() ? SetupQuestion{item, nullptr, {}} : *found);
        return setup.answers.texts.value(item, setup.current.answer) != setup.current.answer;
    }

    /// Works like select(), but also returns true if the answer repeats that of today, which can differ from
    /// that of another start.
    static bool isAnswered(SetupEditor &setup, QLatin1StringView item)
    {
        return select(setup, item) ||
               (setup.answers.texts.contains(item) && !setup.answers.texts.value(doseitem::from).isEmpty());
    }

    /// Reads an amount such as `50 mg` or `½`. Without a unit, it has that of the first field.
    static Problem readAmount(SetupEditor &setup, std::optional<Quantity> &amount)
    {
        static const QRegularExpression pattern(uR"(\A(½|1/2|[\d.,]+)\s*([^\d\s.,/].*)?\z)"_s);
        const QRegularExpressionMatch match = pattern.match(setup.text.isEmpty() ? u"1"_s : setup.text);
        const bool isHalf = match.captured(1) == u"½" || match.captured(1) == u"1/2";
        const auto number =
            isHalf ? Decimal::fromThousandths(500) : Decimal::fromUserText(match.captured(1), setup.locale);
        if (!number || *number <= Decimal() || match.captured(2).size() > maximumUnitCodePoints)
            return setup.impossible(
                tr("“%1” is not a dose. Enter a number and its unit, such as 50 mg or 2 drops.")
                    .arg(setup.quoted()));
        amount = {*number,
                  match.hasCaptured(2) ? canonicalUnit(match.captured(2)) : setup.field().displayUnit()};
        return {};
    }

    static Problem readStart(SetupEditor &setup, QDate &start)
    {
        constexpr int maxYears = 50;
        const auto typed = setup.text.isEmpty() ? TypedDateTime{setup.today}
                                                : TypedDateTime::parse(setup.text, setup.locale, setup.today);
        if (!typed || typed->date.isNull() || std::abs(typed->date.year() - setup.today.year()) > maxYears)
            return setup.impossible(
                tr("“%1” is not a date. Enter a date, such as %2.")
                    .arg(setup.quoted(), setup.locale.toString(setup.today, dateFormat(setup.locale))));
        start = typed->date;
        return {};
    }

    /// Applies the answers for the dose, the times and the days to \p schedule, which has its start.
    static Problem readSchedule(SetupEditor &setup, DoseSchedule &schedule)
    {
        if (isAnswered(setup, doseitem::dose)) {
            if (const Problem problem = readAmount(setup, schedule.dose))
                return problem;
            setup.field().unit = schedule.dose->unit;
        }
        const bool hasNewTimes = isAnswered(setup, doseitem::times);
        if (const Problem problem = hasNewTimes ? setup.readTimes(schedule.times) : Problem())
            return problem;
        if (!isAnswered(setup, doseitem::days)) {
            if (schedule.times.isEmpty() && !schedule.isPaused())
                schedule.setDays(u"as-needed"_s);
            return {};
        }
        if (!schedule.setDays(setup.text))
            return setup.impossible(tr("Select at least one day, or an interval of up to %1 days.")
                                        .arg(DoseSchedule::maxDayInterval));
        if (!schedule.isAsNeeded() || setup.text == u"as-needed")
            return {};
        select(setup, doseitem::times);
        return setup.impossible(
            tr("Enter the time of day for the dose, such as %1.").arg(setup.timesText({QTime(8, 0)})));
    }

    static Problem setSchedule(SetupEditor &setup)
    {
        QList<DoseSchedule> schedules = doseSchedulesOf(setup.original, setup.today);
        const DoseSchedule current = doseScheduleOn(schedules, setup.today);
        const bool isChanged = isAnswered(setup, doseitem::dose) || isAnswered(setup, doseitem::times) ||
                               isAnswered(setup, doseitem::days);
        // The first schedule replaces that of the template, unless doses were recorded with it.
        const bool isFirst = schedules.constLast().from.isNull() && !setup.original.stored.latestEntryAt;
        QDate start = std::max(setup.today, current.from);
        bool isCorrection = isFirst;
        const bool hasStart = select(setup, doseitem::from);
        if (hasStart) {
            if (const Problem problem = readStart(setup, start))
                return problem;
            // A date alone moves the start of the current schedule. A later one cancels the plans from that
            // day.
            isCorrection = isFirst || (!isChanged && start <= std::max(setup.today, current.from));
        } else if (current.from.isValid()) {
            if (const Problem problem = setup.askAboutPast(current.from))
                return problem;
            isCorrection = setup.answers.corrections.value(doseitem::from, false);
            start = isCorrection ? current.from : start;
        }

        const DoseSchedule previous = isCorrection || !isChanged ? current : doseScheduleOn(schedules, start);
        DoseSchedule schedule = previous;
        schedule.from = start;
        if (start == setup.today && !isFirst)
            schedule.changedAt = withLocalOffset(setup.now).wallClock().time();
        else if (start != previous.from)
            schedule.changedAt = {};
        if (isCorrection && hasStart && schedule.firstDay.isValid())
            schedule.firstDay = start;
        if (const Problem problem = readSchedule(setup, schedule))
            return problem;
        if (isFirst && schedule.isAsNeeded() && !hasStart)
            schedule.from = {};
        schedules.removeIf([&](const DoseSchedule &other) {
            return isCorrection ? other.from >= std::min(start, current.from) && other.from <= current.from
                                : !isChanged && other.from >= start;
        });
        if (isChanged || isCorrection)
            addDoseSchedule(schedules, previous, schedule);
        setDoseSchedules(setup.edited, schedules, setup.today);

        const std::optional<StockCount> count = stockCountOf(setup.original);
        if (!count || !count->fits(setup.first) || count->fits(setup.field()) ||
            select(setup, doseitem::stock))
            return {};
        return setup.impossible(
            tr("The dose has another unit now. Enter the tablets in stock again, or - to stop counting."));
    }

    static Problem setStock(SetupEditor &setup)
    {
        const std::optional<StockCount> previous = stockCountOf(setup.original);
        StockCount count = previous.value_or(StockCount());
        if (select(setup, doseitem::stock)) {
            if (setup.text == u"-") {
                setStockCount(setup.edited, {});
                return {};
            }
            const auto tablets = Decimal::fromUserText(setup.text, setup.locale);
            if (!tablets || *tablets < Decimal())
                return setup.impossible(
                    tr("“%1” is not a number of tablets. Enter a number, such as 30.").arg(setup.quoted()));
            count.tablets = *tablets;
            count.at = withLocalOffset(setup.now);
        } else if (!previous) {
            return setup.impossible(tr("Enter the number of tablets in stock."));
        }

        count.unit = setup.field().unit;
        if (select(setup, doseitem::tablet) && !setup.text.isEmpty()) {
            if (const Problem problem = readAmount(setup, count.tablet))
                return problem;
            if (!setup.field().toDisplay(count.tablet))
                return setup.impossible(
                    tr("Enter the strength in the unit of the dose, %1.").arg(setup.field().unit));
        } else if (!setup.field().toDisplay(count.tablet) || setup.text.isEmpty()) {
            const auto dose = doseOn(doseSchedulesOf(setup.edited, setup.today), setup.today);
            count.tablet = hasTabletStrength(setup.edited) ? dose : std::nullopt;
        }
        setStockCount(setup.edited, count);
        return {};
    }
};

} // namespace

QList<SetupQuestion> medicationQuestions(const SetupEditor &setup) { return DoseSetup::questions(setup); }

} // namespace daybook
