#include "models/query/entryfilter.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QList<SyncState> syncStatesOf(EntryFilter::Sync sync)
{
    using enum SyncState;
    if (sync == EntryFilter::Sync::NotSynced)
        return {Pending, Sending, AwaitingReply, RetryWaiting, NeedsAttention, Conflict};
    if (sync == EntryFilter::Sync::Conflicts)
        return {Conflict};
    return {NeedsAttention};
}

} // namespace

Query EntryFilter::toQuery(const EntryOrder &order) const
{
    Query query = trackers.search(Query(entryCollection().name), search, label);
    if (sync != Sync::All)
        query = query.whereSyncState(syncStatesOf(sync)).including(Query::AllDeletions);
    if (errorCode)
        query = query.whereErrorCode(*errorCode);
    if (trackerId)
        query = query.where(u"tracker"_s, Query::Equal, trackerId->toString());
    // A date without a time has the highest sort key of that date. With a day start hour, the sort key only
    // limits the range in the index.
    const bool startsAtMidnight = dayStartHour == 0;
    if (from.isValid())
        query = query.where(sortKeyField, Query::Greater, EntryTime(from.addDays(-1)).sortKey());
    const QDate lastDate = startsAtMidnight ? to : to.addDays(1);
    if (to.isValid())
        query = query.where(sortKeyField, Query::LessOrEqual, EntryTime(lastDate).sortKey());
    if (from.isValid() && !startsAtMidnight)
        query = query.where(clockField, Query::GreaterOrEqual, firstClockOf(from, dayStartHour));
    if (to.isValid() && !startsAtMidnight)
        query = query.where(clockField, Query::Less, firstClockOf(to.addDays(1), dayStartHour));
    return order.applyTo(query);
}

} // namespace daybook
