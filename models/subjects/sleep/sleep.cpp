#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The hours of sleep, of which nights and naps are added up by day.
class SleepSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(SleepSubject)

public:
    SleepSubject()
        : Subject({.name = u"sleep"_s,
                   .isHealthMeasurement = true,
                   .limits = SubjectTraits::Limits::Lower,
                   .valueRules = valueRules(),
                   .importRules = {.isDatedByEnd = true,
                                   .isSameEvent = isSameNight,
                                   .noticeFor = sharedDayNotice,
                                   .valueHeaders = u"sleep|slept|schlaf|sommeil|sueño|sonno|slaap|수면"_s,
                                   .isZeroUnmeasured = true}})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        const TrackerField field{.key = u"duration"_s, .name = tr("Duration"), .type = FieldType::Duration};
        return {createTemplate(Health, tr("Hours per night"), 4,
                               {.name = tr("Sleep"), .kind = TrackerKind::DailyTotal, .fields = {field}})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        return {{u"minimum"_s, setMinimum, tr("Goal per night"), setup.valueText(setup.first.minimum),
                 u"7:30"_s}};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        QList<Figure> figures = builder.figuresOfKind();
        if (Figure *latest = findFigure(figures, u"latest"); latest && builder.hasReadingToday())
            latest->title = builder.statistics().hasValueAfterNoonToday ? tr("Today") : tr("Last night");
        return figures;
    }

private:
    static QList<ValueRule> valueRules()
    {
        const auto isSleep = [](const Tracker &tracker, const TrackerField &field) {
            return field.isDuration() && traitsOf(tracker).name == u"sleep";
        };
        const auto isDeclared = [](const Tracker &tracker, const TrackerField &field) {
            return field.isDuration() && tracker.declaredSubject == u"sleep";
        };
        return {{ValueRule::Plausible, isSleep, {}, 16 * 3600, u"s"_s}, // 11:15 may be typed for 23:15.
                {ValueRule::Possible, isDeclared, 0, 48, u"h"_s}};
    }

    static Problem setMinimum(SetupEditor &setup)
    {
        if (const Problem problem = setup.readPositive(setup.field().minimum))
            return problem;
        if (setup.field().lowerLimit() > Rational(24) && setup.field().displayUnit() == u"h")
            return setup.impossible(
                tr("A night has at most 24 hours. Enter hours and minutes, such as 7:30."));
        return setup.askIfOutside(setup.field().minimum, 4, 12, u"h"_s);
    }

    /// Two records of a night are never equal, but they would be added. A nap is much shorter.
    static bool isSameNight(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
    {
        const TrackerField &field = tracker.fields.first();
        const auto a = field.toDisplay(row.value(field.key));
        const auto b = field.toDisplay(entry.value(field.key));
        return a && b && std::max(*a, *b) * Rational(2) <= std::min(*a, *b) * Rational(3);
    }

    /// Names the first day on which two nights start, one after a midnight and one before the next.
    static QString sharedDayNotice(const QList<EntryTime> &starts)
    {
        QHash<QDate, Instant> firstTimes;
        for (const EntryTime &start : starts) {
            const auto &time = start.time();
            if (!time)
                continue;
            if (!firstTimes.contains(start.date()))
                firstTimes.insert(start.date(), time->instant);
            else if (abs(time->instant - firstTimes[start.date()]) >= std::chrono::hours(18))
                return tr("Two nights begin on %1, so that day shows their sum. If the file has the times "
                          "of waking, choose that column for the date.")
                    .arg(QLocale().toString(start.date(), QLocale::ShortFormat));
        }
        return {};
    }
};

} // namespace

std::unique_ptr<Subject> createSleep() { return std::make_unique<SleepSubject>(); }

} // namespace daybook
