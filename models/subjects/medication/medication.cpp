#include "models/subjects/medication/medication.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/entryscan.h"
#include "models/figures/periodtext.h"
#include "models/subjects/medication/dosechecks.h"
#include "models/subjects/medication/dosesetup.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns up to \p limit of the newest doses of \p dates, oldest first. Only doses that are \p complete have
/// their id and their confirmation.
Result<QList<Dose>> readDoses(ReadingSource &source, const Tracker &drug, const DateRange &dates,
                              qsizetype limit, bool complete)
{
    const TrackerField field = drug.visibleFields().constFirst();
    QList<Dose> doses;
    QList<qint64> keys;
    TRY(source.scan(dates, Qt::DescendingOrder, [&](const Reading &reading) {
        const std::optional<qint64> &steps = reading.values.front();
        if (steps > 0 ||
            std::ranges::count(reading.inconvertible, field.key, &InconvertibleValue::fieldKey) > 0) {
            doses.prepend(
                {reading.recordedAt, steps ? std::optional(fromSteps(field, *steps)) : std::nullopt});
            keys.prepend(reading.key);
        }
        return doses.size() < limit;
    }));
    TRY_ASSIGN(const QList<Reading> readings, source.readings(complete ? keys : QList<qint64>()));
    for (qsizetype i = 0; i < readings.size(); ++i) {
        doses[i].id = readings[i].id;
        doses[i].isConfirmed = readings[i].isConfirmed;
    }
    return doses;
}

Result<MedicationState> readMedicationState(ReadingSource &source, const Tracker &drug, const DateRange &days,
                                            QDate today, int dayStartHour, bool complete)
{
    constexpr qsizetype maxDoses = 50'000;
    const auto read = [&](const DateRange &range, bool withIds) -> Result<Doses> {
        TRY_ASSIGN(
            const QList<Dose> recorded,
            readDoses(source, drug, datesFor(Doses::neededDays(drug, range, today)), maxDoses, withIds));
        return Doses::assign(drug, recorded, range, today, dayStartHour);
    };
    MedicationState state;
    TRY_ASSIGN(state.doses, read(days, complete));
    TRY_ASSIGN(
        const QList<Dose> last,
        readDoses(source, drug, {{}, std::min(days.to, today).addDays(dayStartHour > 0 ? 1 : 0)}, 1, false));
    if (!last.isEmpty())
        state.lastDose = last.first().at;

    TRY_ASSIGN(const Doses upcoming, read({today, today.addDays(Stock::maxDays)}, false));
    const auto next = std::ranges::find_if(upcoming.scheduled, [today](const ScheduledDose &dose) {
        return dose.when.day > today && !dose.isSettled();
    });
    if (next != upcoming.scheduled.end())
        state.next = *next;
    if (const auto count = stockCountOf(drug); count && count->fits(drug.visibleFields().constFirst())) {
        const QDate first =
            std::min(EntryTime(count->at).date().addDays(-1), today.addDays(-Stock::usageDays));
        TRY_ASSIGN(const QList<Dose> recorded, readDoses(source, drug, {first, {}}, maxDoses, false));
        state.stock = Stock::of(drug, *count, recorded, upcoming);
    }
    return state;
}

std::optional<MedicationState> stateIn(const QVariant &details)
{
    const bool hasState = details.metaType() == QMetaType::fromType<MedicationState>();
    return hasState ? std::optional(details.value<MedicationState>()) : std::nullopt;
}

/// The doses of one drug, with their schedule and the stock.
class MedicationSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MedicationSubject)

public:
    MedicationSubject()
        : Subject({.name = u"medication"_s,
                   .hasPortions = true,
                   .valueRules = {{ValueRule::NearEarlierValues, isDose}},
                   .importRules = {.valueHeaders = u"dos[aeiá]|tablet|pill|quantity|amount|menge|용량"_s,
                                   .nameHeaders = u"m[eé]di[ck]|drug|pill|arznei|präparat|f[aá]rmac|약"_s}})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        return {createTemplate(Health, tr("The doses of one drug"), 8,
                               {.name = tr("Medication"),
                                .kind = TrackerKind::Amount,
                                .fields = {{u"doses"_s, tr("Dose")}},
                                .defaultValue = count(1)})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        return medicationQuestions(setup);
    }

    EntryStyle entryStyle(const Tracker &tracker) const override
    {
        return {.hasTrend = false,
                .addDefaultText =
                    tracker.visibleFields().constFirst().unit.isEmpty() ? tr("Add Dose") : QString(),
                .done = tracker.defaultValue ? EntryStyle::Done::AddDefault : EntryStyle::Done::FocusInput,
                .lastEntryText = tr("%1 · last dose %2"),
                .noteQuestion = tr("Did you take the dose of %1, or is this only a note?"),
                .withDefaultText = tr("Save With Dose"),
                .withoutDefaultText = tr("Save Note Only"),
                .terminalNoteQuestion = u"Did you take the dose of %1?"_s};
    }

    void dateSettings(Tracker &tracker, QDate today) const override { dateDoseSchedules(tracker, today); }

    SettingText settingText(const SubjectSetting &setting, const Tracker &tracker,
                            const QLocale &locale) const override
    {
        if (const auto schedule = DoseSchedule::decode(setting))
            return {tr("Schedule"),
                    doseScheduleText(*schedule, tracker.visibleFields().constFirst(), locale)};
        if (const auto count = StockCount::decode(setting))
            return {tr("Stock"), tabletsText({*count, Rational(count->tablets)},
                                             tracker.visibleFields().constFirst(), locale)};
        if (const auto extra = EntryTime::fromString(setting.key);
            extra && setting.kind == dosekind::extraDose)
            return {setting.value.isEmpty() ? tr("Extra dose") : tr("Dose"),
                    doseEntryText(*extra, {}, locale)};
        if (setting.kind != dosekind::scheduledDose)
            return {};
        const QString title =
            tr("Dose for %1")
                .arg(doseTimeText({setting.from, QTime::fromString(setting.key, Qt::ISODate)}, {}, locale));
        if (const auto takenAt = EntryTime::fromString(setting.value.get<QString>(u"takenAt"_s)))
            return {title, tr("Taken on %1").arg(doseEntryText(*takenAt, {}, locale))};
        return {title, setting.value.isEmpty() ? QString() : tr("Skipped")};
    }

    std::optional<Quantity> defaultValue(const Tracker &tracker, QDate day) const override
    {
        const auto dose = day.isValid() ? doseOn(doseSchedulesOf(tracker, day), day) : std::nullopt;
        // An earlier dose can be missing, or have a unit that the field no longer accepts.
        const bool isUsable = tracker.defaultValue && tracker.fields.constFirst().toDisplay(dose);
        return isUsable ? dose : tracker.defaultValue;
    }

    std::optional<UnusualValue> findQuestion(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent, bool isNew) const override
    {
        return findUnusualDose(tracker, entry, adjacent, isNew);
    }

    QString confirmation(const Tracker &tracker, const EntryFields &entry, const AdjacentEntries &adjacent,
                         const QLocale &locale) const override
    {
        if (dosesIn(tracker, {{{}, entry}}).isEmpty())
            return {};
        return doseConfirmationText(dosesAround(tracker, entry.recordedAt, adjacent, {{{}, entry}}),
                                    entry.recordedAt, locale);
    }

    Result<void> addStatistics(TrackerStatistics &statistics, ReadingSource &source) const override
    {
        const QDate today = statistics.today;
        const DateRange &period = statistics.period.range;
        const QDate lastDay = period.to.isValid() ? std::min(period.to, today) : today;
        // An unbounded period starts with the first dose, also if that was not recorded.
        QDate firstDay = statistics.overall.range.from;
        if (const QDate start = doseSchedulesOf(statistics.tracker, today).constFirst().from;
            period.from.isNull() && start.isValid())
            firstDay = std::min(firstDay, start);
        const DateRange days{std::max(firstDay, lastDay.addDays(1 - MedicationState::maxDays)), lastDay};
        TRY_ASSIGN(const MedicationState state,
                   readMedicationState(source, statistics.tracker, days, today,
                                       statistics.calendar.dayStartHour(), false));
        statistics.details = QVariant::fromValue(state);
        return {};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        const QLocale &locale = builder.locale();
        const auto state = builder.statistics().details.value<MedicationState>();
        const Doses &doses = state.doses;
        const TrackerField field = builder.statistics().tracker.visibleFields().constFirst();
        QList<Figure> figures;
        if (const Doses today = doses.on({doses.today, doses.today}); doses.days.contains(doses.today)) {
            figures.append(
                {u"dosesToday"_s, tr("Today"), dayCountText(today, locale), dayTimesText(today, locale)});
            if (state.next && today.scheduled.isEmpty())
                figures.append(
                    {u"nextDose"_s, tr("Next dose"), doseTimeText(state.next->when, doses.today, locale)});
        }
        if (state.lastDose)
            figures.append(
                {u"lastDose"_s, tr("Last dose"), entryAgeText(*state.lastDose, doses.today, locale)});
        if (const DoseCounts counts = doses.counts();
            counts.scheduled() + counts.extra + counts.unscheduled > 0)
            figures.append({u"dosesTaken"_s, shortDayRange(doses.days, locale), takenText(counts, locale),
                            deviationText(counts)});
        const auto planned =
            std::ranges::upper_bound(doses.schedules, doses.today, std::less(), &DoseSchedule::from);
        if (planned != doses.schedules.end() && doses.days.contains(doses.today))
            figures.append({u"plannedSchedule"_s, tr("Planned change"),
                            doseEntryText(planned->from, doses.today, locale),
                            doseScheduleText(*planned, field, locale)});
        if (state.stock && doses.days.contains(doses.today))
            figures.append({u"stock"_s, tr("Stock"), tabletsText(*state.stock, field, locale),
                            daysLeftText(*state.stock), state.stock->isLow()});
        return figures;
    }

    Result<void> addSummary(TrackerSummary &summary, ReadingSource &source, const TrackerView &tracker,
                            const Calendar &calendar) const override
    {
        const DateRange days = Doses::neededDays(tracker, {summary.today, summary.today}, summary.today);
        TRY_ASSIGN(const MedicationState state,
                   readMedicationState(source, tracker, days, summary.today, calendar.dayStartHour(), true));
        summary.lastEntry = state.lastDose; // A note is no dose.
        summary.details = QVariant::fromValue(state);
        return {};
    }

    SummaryText describe(const Tracker &, const TrackerSummary &summary, const QLocale &locale) const override
    {
        const auto state = summary.details.value<MedicationState>();
        const Doses today = state.doses.on({summary.today, summary.today});
        const DoseSchedule *schedule = settingOn(today.schedules, summary.today);
        SummaryText text = summaryOf(dayCountText(today, locale), tr("today"), dayTimesText(today, locale));
        if (today.scheduled.isEmpty() && state.next)
            text.line = text.target =
                tr("next dose %1").arg(doseTimeText(state.next->when, summary.today, locale));
        if (today.scheduled.isEmpty() && today.others.isEmpty() &&
            (state.next || (schedule && schedule->isPaused()))) {
            const QList<ScheduledDose> earlier = state.doses.on({{}, summary.today}).scheduled;
            text.value =
                !earlier.isEmpty() && !earlier.last().isSettled() ? tr("Not recorded") : tr("Not due");
            text.when.clear();
            if (schedule && schedule->isPaused())
                text.line = text.value = doseDaysText(*schedule, locale);
        }
        if (summary.lastEntry)
            text.when = tr("last dose %1").arg(entryAgeText(*summary.lastEntry, summary.today, locale));
        if (const QString left = state.stock ? daysLeftText(*state.stock) : QString(); !left.isEmpty())
            text.target += (text.target.isEmpty() ? QString() : u" · "_s) + left;
        return text;
    }

    /// A dose is due until it is settled, until the next one is due, or until a later one has been taken
    /// early.
    std::optional<DueReminder> dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                           const OffsetDateTime &now, int) const override
    {
        const Doses doses = summary.details.value<MedicationState>().doses;
        const Instant clock = clockOf(now);
        const auto next = std::ranges::upper_bound(doses.scheduled, clock, {}, &ScheduledDose::at);
        if (next == doses.scheduled.begin() || (next != doses.scheduled.end() && next->taken))
            return {};
        const auto due = std::prev(next);
        const auto lastTime = summary.lastEntry ? summary.lastEntry->time() : std::nullopt;
        const bool isDueAgain = due->recursAfterTrip() && lastTime &&
                                due->localTime().instant - lastTime->instant > std::chrono::hours(12);
        if ((due->isSettled() && !isDueAgain) || clock >= due->end)
            return {};
        DueReminder reminder{tracker.id, {due->when.day, due->when.time, due->at}, summary.lastEntry};
        // The extra dose is near the previous time, or precedes the first time after a pause or a start.
        const bool hasPrevious = due != doses.scheduled.begin();
        for (const OtherDose &other : doses.others) {
            const bool isNearPrevious = hasPrevious && other.nearest == std::prev(due)->when;
            const bool followsPrevious = !hasPrevious || clockOf(other.dose.at) > std::prev(due)->at;
            if (other.isExtra && (isNearPrevious || (followsPrevious && other.dose.at == summary.lastEntry)))
                reminder.extraEntry = other.dose.at;
        }
        return reminder;
    }

private:
    static bool isDose(const Tracker &tracker, const TrackerField &field)
    {
        return tracker.declaredSubject == u"medication" && field.key == tracker.fields.first().key;
    }

    /// Returns the number of the \p doses of one day, such as `1 of 2`.
    static QString dayCountText(const Doses &doses, const QLocale &locale)
    {
        const DoseCounts counts = doses.counts();
        if (doses.scheduled.isEmpty())
            return takenText(counts, locale);
        const QString text =
            tr("%1 of %2").arg(locale.toString(counts.taken), locale.toString(doses.scheduled.size()));
        //: %1 is a text such as "1 of 2".
        return counts.extra == 0 ? text : tr("%1, %Ln extra", nullptr, counts.extra).arg(text);
    }

    /// Lists the times of the \p doses of one day, such as `08:00 ✓ · 20:00`.
    static QString dayTimesText(const Doses &doses, const QLocale &locale)
    {
        QStringList parts;
        for (const ScheduledDose &dose : doses.scheduled) {
            parts += locale.toString(dose.when.time, timeFormat(locale));
            if (dose.isSettled())
                parts.last() += u'\u00a0' + (dose.taken ? u"✓"_s : tr("skipped"));
        }
        return parts.join(u" · "_s);
    }
};

} // namespace

QList<DoseNotice> doseNoticesOf(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    const std::optional<MedicationState> state = medicationStateOf(summary);
    if (!state || tracker.isArchived() || tracker.isMerged())
        return {};
    QList<DoseNotice> notices;
    const Doses &doses = state->doses;
    const auto duplicate = std::ranges::find_if(doses.others, [&doses](const OtherDose &other) {
        const ScheduledDose *nearest = other.nearest ? doses.find(*other.nearest) : nullptr;
        if (!nearest || !nearest->taken || nearest->taken->isConfirmed || other.dose.isConfirmed)
            return false;
        const EntryTime &first = nearest->taken->at;
        const EntryTime &second = other.dose.at;
        if (!first.time() || !second.time())
            return first.date() == second.date();
        return abs(first.time()->instant - second.time()->instant) < std::chrono::hours(12);
    });
    if (duplicate != doses.others.end())
        notices.append({duplicateDoseQuestion(doses, *duplicate, locale), duplicate->dose,
                        doses.find(*duplicate->nearest)->taken});
    if (state->stock && state->stock->isLow())
        notices.append({MedicationSubject::tr("The stock is running low: %1 (%2).")
                            .arg(daysLeftText(*state->stock),
                                 tabletsText(*state->stock, tracker.visibleFields().constFirst(), locale))});
    return notices;
}

std::optional<MedicationState> medicationStateOf(const TrackerStatistics &statistics)
{
    return stateIn(statistics.details);
}

std::optional<MedicationState> medicationStateOf(const TrackerSummary &summary)
{
    return stateIn(summary.details);
}

std::unique_ptr<Subject> createMedication() { return std::make_unique<MedicationSubject>(); }

} // namespace daybook
