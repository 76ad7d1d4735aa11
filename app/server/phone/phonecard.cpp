#include "app/server/phone/phonecard.h"

#include "app/server/phone/phonevalue.h"
#include "app/server/phone/serverentries.h"
#include "models/figures/numbertext.h"
#include "models/overview/cardfigures.h"
#include "models/overview/dueitems.h"
#include "models/subjects/medication/medication.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <DaybookSync/FieldsJson>

namespace daybook::server {

namespace {

constexpr int cardDayCount = 30; ///< the days of the chart and the list, and those with known doses

/// Returns the bar of the card in percent, if it has one.
std::optional<qint64> progressPercentage(const TrackerSummary &summary)
{
    if (summary.goal)
        return summary.goal->percentage();
    return summary.progress.transform(
        [](double share) { return qRound64(100 * std::clamp(share, 0.0, 1.0)); });
}

QByteArray encodeChart(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    const TrackerView view(tracker, leadingKeyOf(tracker));
    const TrackerField field =
        view.visibleFields().at(isAveraged(view.kind) ? 0 : targetFieldIndex(view).value_or(0));
    QList<QByteArray> points;
    for (const std::optional<Rational> &value : summary.dailyValues) {
        if (!value) {
            points += "null";
            continue;
        }
        const QString number = isAveraged(view.kind) ? formatRounded(field, *value, locale)
                                                     : formatTotal(view.kind, field, *value, locale);
        points += JsonWriter()
                      .rawJson("number", value->toString(3).toLatin1())
                      .text("text", withUnit(number, field.unit, locale))
                      .object();
    }
    return JsonWriter()
        .text("name", field.name)
        .boolean("isMean", isAveraged(view.kind))
        .rawJson("days", jsonArray(points))
        .object();
}

void writeEntries(JsonWriter &writer, const DraftContext &context, const PhoneView &view,
                  const Tracker &tracker, const DateRange &days)
{
    constexpr qsizetype maxEntries = 200;
    const int dayStartHour = view.settings.dayStartHour;
    QList<QByteArray> entries;
    for (const auto recents = recentEntries(context, view.granted.trackers(), tracker, days.to, dayStartHour);
         const RecentEntry &recent : recents) {
        if (entries.size() <= maxEntries && days.contains(recent.entry.fields.recordedAt.day(dayStartHour)))
            entries += encodeReadableEntry(tracker, recent, PhoneReading::Figures);
    }
    writer.rawJson("entries", jsonArray(entries.mid(0, maxEntries)))
        .boolean("hasMoreEntries", entries.size() > maxEntries);
}

/// Encodes the element \p index of \p doses with the clock times at which its state changes, so that the page
/// needs no rule of its own.
QByteArray encodeDose(const TrackerField &field, const QList<ScheduledDose> &doses, qsizetype index)
{
    const ScheduledDose &dose = doses[index];
    const Instant end = std::min<Instant>(dose.end, dose.at + std::chrono::days(366));
    const Instant until =
        index + 1 < doses.size() ? std::min(end, doses[index + 1].earliestClock(&dose)) : end;
    JsonWriter writer;
    writer.text("day", dose.when.day.toString(Qt::ISODate))
        .text("time", dose.when.time.toString(u"HH:mm"))
        .time("dueFrom", dose.at)
        .time("dueUntil", end)
        .time("matchesFrom", dose.earliestClock(index > 0 ? &doses[index - 1] : nullptr))
        .time("matchesUntil", until)
        .boolean("isSkipped", dose.isSkipped);
    if (dose.amount)
        writer.rawJson("value", encodePhoneValue({field.key, *dose.amount, scaleOf(field)}));
    if (dose.taken)
        writer.rawJson("taken", JsonWriter()
                                    .text("id", dose.taken->id.toString())
                                    .text("recordedAt", dose.taken->at.toString())
                                    .object());
    return writer.object();
}

void writeMedication(JsonWriter &writer, const Tracker &drug, const TrackerSummary &summary, int dayStartHour,
                     const QLocale &locale)
{
    const std::optional<MedicationState> state = medicationStateOf(summary);
    if (!state)
        return;
    const DateRange later{state->doses.days.to.addDays(1), state->doses.days.to.addDays(cardDayCount)};
    const QList<ScheduledDose> scheduled =
        state->doses.scheduled + Doses::assign(drug, {}, later, summary.today, dayStartHour).scheduled;
    QList<QByteArray> doses;
    for (qsizetype i = 0; i < scheduled.size(); ++i) {
        if (scheduled[i].end > clockTimeOf(summary.today.addDays(-1)))
            doses += encodeDose(drug.visibleFields().constFirst(), scheduled, i);
    }
    QList<QByteArray> notices;
    for (const QList<DoseNotice> all = doseNoticesOf(drug, summary, locale); const DoseNotice &notice : all) {
        QList<QByteArray> ids;
        if (notice.duplicate && notice.repeated)
            ids = {jsonString(notice.duplicate->id.toString()), jsonString(notice.repeated->id.toString())};
        notices += JsonWriter().text("text", notice.text).rawJson("entryIds", jsonArray(ids)).object();
    }
    writer.rawJson("doses", jsonArray(doses)).rawJson("notices", jsonArray(notices));
}

/// The values keep their stored units, so that the phone's entry equals that of a computer.
QByteArray encodeDueItem(const Tracker &tracker, const DueItem &item)
{
    QList<QByteArray> values;
    for (const auto &[key, value] : item.entry.values.asKeyValueRange()) {
        const TrackerField *field = tracker.field(key);
        values += encodePhoneValue({key, value, field ? scaleOf(*field) : 0});
    }
    const Occurrence occurrence = item.occurrence();
    JsonWriter writer;
    if (!item.entry.parts.isEmpty())
        writer.rawJson("parts", encodeFieldValue(Fields(item.entry).value(QStringLiteral("parts"))));
    return writer.text("id", occurrence.entryId().toString())
        .text("rule", occurrence.ruleId.toString())
        .text("period", occurrence.period)
        .text("recordedAt", item.entry.recordedAt.toString())
        .text("label", item.entry.label)
        .rawJson("values", jsonArray(values))
        .boolean("hasSimilarEntry", item.similar.has_value())
        .boolean("isEditable", item.entry.parts.isEmpty() && !item.entry.values.contains(transferKey))
        .object();
}

} // namespace

Result<QByteArray> encodePhoneCard(const DraftContext &context, const PhoneView &view, const Tracker &tracker,
                                   const QLocale &locale)
{
    const ServerEntries entries(context);
    const Calendar calendar(view.settings);
    TRY_ASSIGN(const TrackerSummary summary,
               readSummary(entries, tracker, calendar, context.now, {}, cardDayCount));
    const DateRange days = Period::lastDays(cardDayCount, summary.today).range;

    TRY_ASSIGN(const QList<DueItem> items, dueItems(entries, tracker, calendar.dayAt(context.now)));

    const SummaryText text = summaryText(tracker, summary, locale);
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .text("firstDay", days.from.toString(Qt::ISODate))
        .text("day", days.to.toString(Qt::ISODate))
        .text("value", text.value)
        .text("when", text.when)
        .text("target", text.target)
        .boolean("exceedsTarget", summary.targetComparison > 0)
        .rawJson("chart", encodeChart(tracker, summary, locale));
    if (const auto percentage = progressPercentage(summary); percentage && entryStyleOf(tracker).hasTrend)
        writer.number("progress", *percentage);
    writeEntries(writer, context, view, tracker, days);
    writeMedication(writer, tracker, summary, calendar.dayStartHour(), locale);
    QList<QByteArray> due;
    for (const DueItem &item : items)
        due += encodeDueItem(tracker, item);
    return writer.rawJson("due", jsonArray(due)).object();
}

} // namespace daybook::server
