#include "models/entry/entryfilter.h"

#include "sync/core/textsearch.h"

namespace daybook {

namespace {

bool matchesSyncFilter(EntryFilter::Sync sync, const Entry &entry)
{
    switch (sync) {
    case EntryFilter::Sync::All: return !entry.deleted;
    case EntryFilter::Sync::NotSynced: return isUnsynced(entry.sync.state);
    case EntryFilter::Sync::NeedsAttention: return entry.sync.state == SyncState::NeedsAttention;
    case EntryFilter::Sync::Conflicts: return entry.sync.state == SyncState::Conflict;
    }
    Q_UNREACHABLE();
}

QString searchedText(const Fields &fields)
{
    QString text;
    for (const Field &field : entryCollection().fields) {
        if (field.type == Field::Text)
            text += fields.get<QString>(field.name) + u' ';
    }
    return text;
}

} // namespace

bool EntryFilter::matches(const Entry &entry) const
{
    const QDate date = entryDay(entry.fields.recordedAt, dayStartHour);
    return matchesSyncFilter(sync, entry) &&
           (!category || foldCategory(*category) == foldCategory(entry.fields.category)) &&
           (!errorCode || *errorCode == entry.sync.errorCode) && (from.isNull() || date >= from) &&
           (to.isNull() || date <= to) &&
           (search.isEmpty() || TextSearch(search).matches(searchedText(entry.fields)));
}

} // namespace daybook
