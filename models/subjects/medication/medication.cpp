#include "models/subjects/medication/medication.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/figuretext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The doses of one drug, which settle the times of its reminder.
class MedicationSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MedicationSubject)

public:
    MedicationSubject()
        : Subject({.name = u"medication"_s,
                   .hasPortions = true,
                   .valueRules = {{ValueRule::NearEarlierValues, isDose}}})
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
        const std::optional<Quantity> &dose = setup.original.defaultValue;
        return {setup.nameQuestion(tr("Name of the drug")),
                {u"dose"_s, setDose, tr("Dose"),
                 dose ? formatQuantity(setup.first, *dose, setup.locale) : QString(), u"50 mg"_s},
                setup.reminderQuestion({QTime(8, 0), QTime(20, 0)}, tr("Dose times"))};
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

    Result<void> addStatistics(TrackerStatistics &statistics, ReadingSource &source) const override
    {
        constexpr int maxDoses = 5000;
        const TrackerView &tracker = statistics.tracker;
        const QDate lastDay = std::min(statistics.overall.range.to, statistics.today);
        const DateRange days{std::max(statistics.overall.range.from, lastDay.addDays(1 - Doses::maxDays)),
                             lastDay};
        const DateRange dates{days.from.addDays(-Reminder::maxGapDays),
                              days.to.addDays(Reminder::maxGapDays)};
        TRY_ASSIGN(const QList<EntryTime> times, settlingEntries(source, tracker, dates, maxDoses));
        TRY_ASSIGN(const QList<EntryTime> last, settlingEntries(source, tracker, {{}, lastDay}, 1));
        statistics.details =
            QVariant::fromValue(Doses{days, settle(tracker, days, times, statistics.calendar),
                                      last.isEmpty() ? std::nullopt : std::optional(last.first())});
        return {};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        const TrackerStatistics &statistics = builder.statistics();
        const QLocale &locale = builder.locale();
        const auto [days, settlement, last] = statistics.details.value<Doses>();
        QList<Figure> figures;
        if (days.contains(statistics.today)) {
            const Settlement today = settlement.onDay(statistics.today, statistics.calendar.dayStartHour());
            figures.append(
                {u"dosesToday"_s, tr("Today"), doseCountText(today, locale), doseTimesText(today, locale)});
        }
        if (last)
            figures.append({u"lastDose"_s, tr("Last dose"), entryAgeText(*last, statistics.today, locale)});
        if (const qsizetype total = settlement.settledCount() + settlement.others.size(); total > 0)
            figures.append({u"doses"_s, tr("Doses"), locale.toString(total), shortDayRange(days, locale)});
        return figures;
    }

    Result<void> addSummary(TrackerSummary &summary, ReadingSource &source, const TrackerView &tracker,
                            const Calendar &calendar) const override
    {
        if (!tracker.reminder)
            TRY(addRecentEntries(summary, source, tracker));
        if (summary.recentEntries.isEmpty() && summary.latest && !summary.latest->hasValues())
            summary.lastEntry.reset(); // A note is no dose.
        summary.details = QVariant::fromValue(
            settle(tracker, {summary.today, summary.today}, summary.recentEntries, calendar));
        return {};
    }

    SummaryText describe(const Tracker &, const TrackerSummary &summary, const QLocale &locale) const override
    {
        const auto doses = summary.details.value<Settlement>();
        SummaryText text = summaryOf(doseCountText(doses, locale), tr("today"), doseTimesText(doses, locale));
        if (summary.lastEntry)
            text.when = tr("last dose %1").arg(entryAgeText(*summary.lastEntry, summary.today, locale));
        return text;
    }

private:
    static bool isDose(const Tracker &tracker, const TrackerField &field)
    {
        return tracker.declaredSubject == u"medication" && field.key == tracker.fields.first().key;
    }

    static Settlement settle(const Tracker &tracker, const DateRange &days, const QList<EntryTime> &doses,
                             const Calendar &calendar)
    {
        return tracker.reminder.value_or(Reminder())
            .settle(days, doses, calendar.dayStartHour(), tracker.skippedDays);
    }

    /// Returns the number of the \p doses of one day, such as `1 of 2`.
    static QString doseCountText(const Settlement &doses, const QLocale &locale)
    {
        const qint64 planned = doses.times.size();
        const qint64 settled = doses.settledCount();
        const qint64 others = doses.others.size();
        if (planned == 0)
            return tr("%Ln dose(s)", nullptr, pluralCount(others));
        const QString text = tr("%1 of %2").arg(locale.toString(settled), locale.toString(planned));
        //: %1 is a text such as "1 of 2".
        return others == 0 ? text : tr("%1, %Ln extra", nullptr, pluralCount(others)).arg(text);
    }

    /// Lists the times of the \p doses of one day, such as `08:00 ✓ · 20:00`.
    static QString doseTimesText(const Settlement &doses, const QLocale &locale)
    {
        QStringList parts;
        for (const ReminderTime &time : doses.times)
            parts +=
                locale.toString(time.time, timeFormat(locale)) + (time.settledBy ? u"\u00a0✓"_s : QString());
        return parts.join(u" · "_s);
    }

    static Problem setDose(SetupEditor &setup)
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
        if (match.hasCaptured(2))
            setup.field().unit = canonicalUnit(match.captured(2));
        setup.edited.defaultValue = setup.field().displayed(*number);
        return {};
    }
};

} // namespace

std::optional<Doses> dosesOf(const TrackerStatistics &statistics)
{
    const bool hasDoses = statistics.details.metaType() == QMetaType::fromType<Doses>();
    return hasDoses ? std::optional(statistics.details.value<Doses>()) : std::nullopt;
}

std::unique_ptr<Subject> createMedication() { return std::make_unique<MedicationSubject>(); }

} // namespace daybook
