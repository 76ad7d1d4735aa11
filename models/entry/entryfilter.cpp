#include "models/entry/entryfilter.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QList<SyncState> syncStatesOf(EntryFilter::Sync sync)
{
    using enum SyncState;
    if (sync == EntryFilter::Sync::NotSynced)
        return {Pending, Sending, AwaitingReply, RetryWaiting, NeedsAttention, Conflict};
    return {sync == EntryFilter::Sync::Conflicts ? Conflict : NeedsAttention};
}

} // namespace

Query EntryFilter::toQuery(const EntryOrder &order) const
{
    const auto trackerName = [names = trackerNames](const QString &key) {
        return names.value(foldTrackerKey(key), key);
    };
    Query query = Query(entryCollection().name).search(search, {{u"category"_s, trackerName}});
    if (sync != Sync::All)
        query = query.whereSyncState(syncStatesOf(sync)).including(Query::AllDeletions);
    if (errorCode)
        query = query.whereErrorCode(*errorCode);
    if (trackerKey)
        query = query.where(u"category"_s, Query::EqualIgnoringCase, *trackerKey);
    const QTime dayStart(dayStartHour, 0);
    return order.applyTo(query.whereLocalTime(EntryOrder::timeField, QDateTime(from, dayStart, utcZone),
                                              QDateTime(to.addDays(1), dayStart, utcZone)));
}

} // namespace daybook
