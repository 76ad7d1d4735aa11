#include "app/server/phone/recententries.h"

#include "models/checks/plausibility.h"
#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/suspects.h"

#include <algorithm>

namespace daybook::server {

namespace {

constexpr int maxRecentEntries = 300; // A glucose sensor adds 288 entries per day.
/// Bounds the work for a sensor whose values are always impossible for a person, such as that of an oven.
constexpr int maxJudgedEntries = 5000;

/// Returns the values of \p field, oldest first. Their keys are indexes into \p entries.
std::vector<RecordedValue> valuesOf(const TrackerField &field, const QList<RecentEntry> &entries)
{
    const FieldScale scale(field);
    std::vector<RecordedValue> values;
    for (qsizetype i = entries.size() - 1; i >= 0; --i) {
        const EntryFields &fields = entries[i].entry.fields;
        if (const std::optional<qint64> steps = scale.steps(fields.value(field.key)))
            values.push_back({i, *steps, fields.isConfirmed});
    }
    return values;
}

/// Returns true if a value in \p entries can be impossible, depending on the earlier values.
bool exceedsLimits(const Tracker &tracker, const QList<RecentEntry> &entries)
{
    return std::ranges::any_of(tracker.visibleFields(), [&](const TrackerField &field) {
        const PhysicalLimits limits = physicalLimitsOf(tracker, field);
        return std::ranges::any_of(valuesOf(field, entries), [&limits](const RecordedValue &value) {
            return !value.isConfirmed && !limits.allows(value.steps);
        });
    });
}

void setImpossibleValuesApart(const Tracker &tracker, QList<RecentEntry> &entries)
{
    for (const QList<TrackerField> fields = tracker.visibleFields(); const TrackerField &field : fields) {
        const std::vector<RecordedValue> values = valuesOf(field, entries);
        if (values.empty())
            continue;
        const QSet<qint64> indexes = findImpossibleValues(physicalLimitsOf(tracker, field), values);
        for (const qint64 i : indexes)
            entries[i].impossibleValues.insert(field.key, entries[i].entry.fields.values.take(field.key));
    }
}

} // namespace

QList<RecentEntry> recentEntries(const DraftContext &context, const TrackerList &trackers,
                                 const Tracker &tracker, QDate day, int dayStartHour)
{
    const qint64 maxSortKey = EntryTime(dayStartHour > 0 ? day.addDays(1) : day).sortKey();
    const auto read = [&](int limit) {
        QList<RecentEntry> entries;
        for (const QList<RecordId> origins = trackers.originsOf(tracker.id);
             const RecordId &origin : origins) {
            for (const QList<Record> records =
                     context.latest(entryCollection().name, origin.toString(), maxSortKey, limit);
                 const Record &record : records) {
                Entry entry = Entry::from(record);
                entry.fields = trackers.followMerges(entry.fields);
                if (entry.fields.trackerId == tracker.id && entry.fields.recordedAt.day(dayStartHour) <= day)
                    entries.append({entry});
            }
        }
        std::ranges::stable_sort(entries, std::greater(), [](const RecentEntry &recent) {
            return recent.entry.fields.recordedAt.sortKey();
        });
        return entries;
    };
    QList<RecentEntry> entries = read(maxRecentEntries);
    if (exceedsLimits(tracker, entries)) {
        entries = read(maxJudgedEntries);
        setImpossibleValuesApart(tracker, entries);
    }
    return entries;
}

} // namespace daybook::server
