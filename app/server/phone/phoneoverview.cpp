#include "app/server/phone/phoneoverview.h"

#include "app/server/phone/phonevalue.h"
#include "app/server/phone/phoneview.h"
#include "models/subjects/subject.h"

namespace daybook::server {

namespace {

QByteArray encodeOverview(const DraftContext &context, const PhoneView &view, const Tracker &tracker,
                          QDate day)
{
    constexpr qsizetype maxEntriesOfDay = 50;
    constexpr qsizetype maxLabels = 30;
    const QList<RecentEntry> recents =
        recentEntries(context, view.granted.trackers(), tracker, day, view.settings.dayStartHour);
    QList<Entry> entries;
    QList<QByteArray> entriesOfDay;
    QList<QByteArray> labels;
    for (const RecentEntry &recent : recents) {
        const Entry &entry = entries.emplaceBack(recent.entry);
        if (entry.fields.recordedAt.day(view.settings.dayStartHour) == day)
            entriesOfDay += encodeReadableEntry(tracker, recent, allowedReading(context));
        if (const QByteArray label = jsonString(entry.fields.label);
            !entry.fields.label.isEmpty() && !labels.contains(label))
            labels += label;
    }
    QList<QByteArray> ranges;
    for (const TrackerField &field : tracker.visibleFields()) {
        JsonWriter range;
        writeRange(range.text("field", field.key), field,
                   usualRange(tracker, field, entries, OffsetDateTime{context.now}));
        ranges += range.object();
    }
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .rawJson("today", jsonArray(entriesOfDay.mid(0, maxEntriesOfDay)))
        .boolean("hasMoreToday", entriesOfDay.size() > maxEntriesOfDay)
        .rawJson("labels", jsonArray(labels.mid(0, maxLabels)))
        .rawJson("ranges", jsonArray(ranges));
    // Except in a journal, a note must not replace the last reading or dose.
    const auto last = std::ranges::find_if(recents, [&tracker](const RecentEntry &recent) {
        return traitsOf(tracker).isMainlyNote || !recent.entry.fields.values.isEmpty();
    });
    if (!recents.isEmpty())
        writer.rawJson("last", encodeReadableEntry(tracker, last != recents.end() ? *last : recents.first(),
                                                   allowedReading(context)));
    return writer.object();
}

} // namespace

Decoded<QByteArray> readPhoneOverview(const DraftContext &context, const QUrlQuery &query)
{
    TRY_ASSIGN(const QDate day, checkPhoneRead(context, query, PhoneReading::RecentEntries));
    TRY_ASSIGN(const PhoneView view, readPhoneView(context));
    QList<QByteArray> overviews;
    for (const Tracker &tracker : view.shownTrackers) {
        if (view.granted.containsDirectly(tracker))
            overviews += encodeOverview(context, view, tracker, day);
    }
    return JsonWriter().rawJson("trackers", jsonArray(overviews)).object();
}

} // namespace daybook::server
