#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "models/figures/periodtext.h"
#include "models/statistics/targets.h"
#include "models/subjects/habit/habitdays.h"
#include "models/subjects/habit/habitpause.h"
#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A habit to keep or to avoid, whose days the user checks off.
class HabitSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(HabitSubject)

public:
    HabitSubject()
        : Subject({.name = u"habit"_s, .hasCheckedDays = true, .limits = SubjectTraits::Limits::None})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        const auto habit = [](const QString &name, const TrackerField &field) {
            return Tracker{
                .name = name, .kind = TrackerKind::Amount, .fields = {field}, .defaultValue = count(1)};
        };
        const TrackerField done{
            .key = u"done"_s, .name = tr("Done"), .type = FieldType::CheckMark, .minimum = count(1)};
        const TrackerField counted{
            .key = u"count"_s, .name = tr("Count"), .decimals = 0, .minimum = count(1)};
        const TrackerField avoided{
            .key = u"count"_s, .name = tr("Times"), .decimals = 0, .maximum = count(0)};
        return {createTemplate(DailyLife, tr("Check off each day"), 5, habit(tr("Habit"), done)),
                createTemplate(DailyLife, tr("Such as glasses of water"), 4,
                               habit(tr("Daily Count"), counted), u"count"_s),
                createTemplate(DailyLife, tr("Count the days without it"), 6,
                               habit(tr("Habit to Avoid"), avoided), u"avoid"_s)};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        const Tracker &habit = setup.original;
        if (isHabitToAvoid(habit))
            return {setup.nameQuestion(),
                    {u"start"_s, setStartDay, tr("Without it since"),
                     setup.locale.toString(habit.startDay, dateFormat(setup.locale))}};
        if (habit.targetPeriod == PeriodUnit::Month)
            return {setup.nameQuestion(), setup.reminderQuestion()};
        SetupQuestion goal{u"minimum"_s, setMinimum, setup.withTypedUnit(tr("Goal per day")),
                           setup.valueText(setup.first.minimum)};
        if (setup.first.type == FieldType::CheckMark || habit.targetPeriod == PeriodUnit::Week)
            goal = {.item = u"days"_s,
                    .apply = setDays,
                    .title = tr("Days"),
                    .answer = daysText(setup),
                    .otherSchedules = timesPerWeekChoices(setup)};
        return {setup.nameQuestion(), goal, setup.reminderQuestion()};
    }

    EntryStyle entryStyle(const Tracker &tracker) const override
    {
        const bool isAvoided = isHabitToAvoid(tracker);
        const bool needsNoValue =
            isAvoided || tracker.visibleFields().constFirst().type == FieldType::CheckMark;
        return {.cardInput = needsNoValue ? EntryStyle::CardInput::None : EntryStyle::CardInput::Text,
                .hasTrend = false,
                .hasTarget = false,
                .recordsLapses = isAvoided,
                .done = isAvoided ? EntryStyle::Done::Skip : EntryStyle::Done::CheckDay};
    }

    void dateSettings(Tracker &tracker, QDate today) const override
    {
        if (isHabitToAvoid(tracker) && tracker.isActive() && tracker.startDay.isNull() &&
            !tracker.stored.latestEntryAt)
            tracker.startDay = today;
        dateArchiving(tracker, today);
    }

    void mergeSettings(Tracker &source, Tracker &target) const override { mergeArchiving(source, target); }

    SettingText settingText(const SubjectSetting &setting, const Tracker &, const QLocale &) const override
    {
        return {tr("State"), isArchiving(setting) ? tr("Archived") : tr("Active")};
    }

    Result<void> addStatistics(TrackerStatistics &statistics, ReadingSource &source) const override
    {
        constexpr int maxDays = 372;
        if (statistics.overall.range.dayCount() > maxDays)
            return {};
        TRY_ASSIGN(const HabitDays days, readHabitDays(source, statistics.tracker, statistics.calendar,
                                                       statistics.overall.range, statistics.history));
        statistics.details = QVariant::fromValue(days);
        return {};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        const Tracker &habit = builder.statistics().tracker;
        QList<Figure> figures = builder.totals()
                                << builder.target(isHabitToAvoid(habit) ? tr("Days without") : QString());
        if (targetFieldIndex(habit))
            figures.prepend(builder.streak());
        return figures;
    }

    Result<void> addSummary(TrackerSummary &summary, ReadingSource &source, const TrackerView &tracker,
                            const Calendar &calendar) const override
    {
        const DateRange week = Period::lastDays(7, summary.today).range;
        TRY_ASSIGN(const HabitDays days, readHabitDays(source, tracker, calendar, week, summary.history));
        summary.details = QVariant::fromValue(days);
        for (const auto &[day, habitDay] : days.asKeyValueRange()) {
            if (!habitDay.isChecked)
                summary.uncheckedDays += day;
        }
        if (isHabitToAvoid(tracker)) {
            TRY_ASSIGN(summary.streak, readCurrentStreak(source, tracker, calendar, summary.history));
        }
        return {};
    }

    SummaryText describe(const Tracker &tracker, const TrackerSummary &summary,
                         const QLocale &locale) const override
    {
        SummaryText text = describeProgress(tracker, summary, locale);
        const auto pause = nextPause(tracker, summary.today);
        if (pause && pause->from == summary.today && pause->to > summary.today)
            text.when = text.line = tr("paused until %1").arg(dateText(pause->to, summary.today, locale));
        return text;
    }

private:
    static SummaryText describeProgress(const Tracker &tracker, const TrackerSummary &summary,
                                        const QLocale &locale)
    {
        const QString streak = periodCountText(tracker.targetPeriod, summary.streak);
        if (isHabitToAvoid(tracker))
            return {streak, tr("without it"), tr("%1 without it").arg(streak)};
        SummaryText text = totalSummary(tracker, summary, locale);
        if (!targetFieldIndex(tracker))
            return text;
        const bool isYesOrNo = tracker.visibleFields().constFirst().type == FieldType::CheckMark;
        if (isYesOrNo && tracker.targetPeriod == PeriodUnit::Day && !tracker.isExcused(summary.today))
            text.line =
                summary.targetComparison < 0 || !summary.total ? tr("not done yet") : tr("done today");
        return {tr("Streak: %1").arg(streak), text.line, text.line};
    }

    static QString daysText(const SetupEditor &setup)
    {
        if (setup.original.targetPeriod != PeriodUnit::Week)
            return setup.original.targetDays.toString();
        return timesPerWeekAnswer(setup.first.lowerLimit().value_or(Rational(1)).toString(0).toInt());
    }

    /// Returns the times per week in the answer \p text, such as `3/week`, or 0 if it is a schedule.
    static int timesPerWeekIn(const QString &text)
    {
        return text.endsWith(u"/week") ? text.section(u'/', 0, 0).toInt() : 0;
    }
    static QString timesPerWeekAnswer(int times) { return u"%1/week"_s.arg(times); }

    static QList<ScheduleChoice> timesPerWeekChoices(const SetupEditor &setup)
    {
        QList<ScheduleChoice> choices;
        for (int times = 1; times <= std::max(timesPerWeekIn(daysText(setup)), 6); ++times)
            choices.append({tr("%n time(s) a week", nullptr, times), timesPerWeekAnswer(times)});
        return choices;
    }

    static Problem setDays(SetupEditor &setup)
    {
        const int times = timesPerWeekIn(setup.text);
        const std::optional<Schedule> days = times > 0 ? Schedule() : Schedule::fromString(setup.text);
        if (!days)
            return setup.impossible(tr("Select at least one day."));
        setup.edited.targetPeriod = times > 0 ? PeriodUnit::Week : PeriodUnit::Day;
        setup.edited.targetDays = *days;
        setup.field().minimum =
            setup.field().displayed(*Decimal::fromThousandths(qint64(std::max(times, 1)) * 1000));
        return {};
    }

    static Problem setMinimum(SetupEditor &setup)
    {
        if (const Problem problem = setup.readPositive(setup.field().minimum))
            return problem;
        return setup.field().minimum
                   ? Problem()
                   : setup.impossible(tr("A habit needs a goal. Enter a number, such as 1."));
    }

    static Problem setStartDay(SetupEditor &setup)
    {
        const auto typed = setup.text.isEmpty() ? TypedDateTime{setup.today}
                                                : TypedDateTime::parse(setup.text, setup.locale, setup.today);
        if (!typed || typed->date.isNull() || typed->date > setup.today)
            return setup.impossible(
                tr("“%1” is not a date up to today. Enter a date, such as %2.")
                    .arg(setup.quoted(), setup.locale.toString(setup.today, dateFormat(setup.locale))));
        setup.edited.startDay = typed->date;
        return {};
    }
};

} // namespace

std::unique_ptr<Subject> createHabit() { return std::make_unique<HabitSubject>(); }

} // namespace daybook
