#include "app/server/trackers/entrydraft.h"

#include "sync/internal/protocol/jsonwriter.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

FieldLocation fieldAfterMerges(const TrackerList &trackers, const FieldLocation &source)
{
    const EntryFields moved =
        trackers.followMerges({.trackerId = source.tracker.id, .values = {{source.field.key, Quantity()}}});
    if (moved.trackerId == source.tracker.id)
        return source;
    const Tracker target = trackers.forId(moved.trackerId);
    return {target, *target.field(moved.values.firstKey())};
}

EntryTime readEntryTime(ObjectReader &members)
{
    const Result<EntryTime> time = EntryTime::fromString(members.text("recordedAt"));
    if (time)
        return *time;
    members.reject("recordedAt", u"must be a time such as 2026-05-01T07:30:00+02:00, or a date"_s);
    return {};
}

QByteArray encodeAddedEntry(const RecordResource &entry)
{
    JsonWriter writer;
    writer.text("id", entry.id.toString());
    if (!entry.fields.isEmpty())
        writer.text("recordedAt", EntryFields::from(entry.fields).recordedAt.toString());
    return writer.object();
}

Problem tooManyTrackersProblem()
{
    return validationFailed(
        {{u"/tracker"_s, u"cannot be looked up, because the account has too many trackers or "
                         "settings; add the entry on a signed-in device"_s}});
}

} // namespace daybook::server
