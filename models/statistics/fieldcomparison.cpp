#include "models/statistics/fieldcomparison.h"

using namespace Qt::StringLiterals;

namespace daybook {

DayValues DayValues::from(const Tracker &tracker, const TrackerStatistics &statistics, const DateRange &days)
{
    const TrackerField shown = statistics.tracker.visibleFields().constFirst();
    DayValues result{titleOf(tracker, shown), shown, {}, statistics.tracker.kind == TrackerKind::Meter};
    if (result.isMeter)
        return result;
    const bool isMean = isAveraged(statistics.tracker.kind);
    result.isMeasurement = isMean;
    const QList<Bucket> &buckets = statistics.buckets;
    std::optional<qsizetype> dayAfterEntry;
    for (qsizetype current = 0; current < buckets.size(); ++current) {
        if (buckets[current].count == 0)
            continue;
        const qsizetype gapStart = dayAfterEntry.value_or(current);
        const bool isPause = current - gapStart > maxDaysWithoutEntry;
        for (qsizetype index = isPause ? current : gapStart; index <= current; ++index) {
            const Bucket &bucket = buckets[index];
            const auto &value = isMean ? bucket.fields.first().mean : bucket.fields.first().total;
            if (value && (isMean || !bucket.isPartial) && days.contains(bucket.range.from))
                result.values.insert(bucket.range.from, *value);
        }
        dayAfterEntry = current + 1;
    }
    return result;
}

QString DayValues::titleOf(const Tracker &tracker, const TrackerField &field)
{
    const bool isOnlyField = tracker.visibleFields().size() + tracker.shownCalculatedFields().size() == 1;
    // The name of a journal does not describe its mood.
    const bool needsName = field.type == FieldType::Rating && tracker.uniqueNameOf(field) != tracker.name;
    return isOnlyField && !needsName ? tracker.title()
                                     : tracker.title() + u" · "_s + tracker.uniqueNameOf(field);
}

QList<FieldComparison::Pair> FieldComparison::pairs() const
{
    QList<Pair> found;
    for (const auto &[day, value] : first.values.asKeyValueRange()) {
        const QDate otherDay = isNextDay ? day.addDays(1) : day;
        if (const auto other = second.values.constFind(otherDay); other != second.values.cend())
            found.append(Pair{day, value, *other});
    }
    return found;
}

FieldComparison FieldComparison::withoutUnpairedDays() const
{
    FieldComparison result = *this;
    result.first.values.clear();
    result.second.values.clear();
    for (const Pair &pair : pairs()) {
        result.first.values.insert(pair.day, pair.first);
        result.second.values.insert(isNextDay ? pair.day.addDays(1) : pair.day, pair.second);
    }
    return result;
}

QString FieldComparison::sentence() const
{
    for (const DayValues *side : {&first, &second}) {
        if (side->isMeter)
            return tr("“%1” is a meter. Its consumption per day is only an estimate, so it cannot be "
                      "compared. Choose another field.")
                .arg(side->title);
    }
    for (const DayValues *side : {&first, &second}) {
        if (side->values.isEmpty())
            return tr("“%1” has no values to compare in this period. Choose another period.")
                .arg(side->title);
    }
    const auto count = static_cast<int>(pairs().size());
    if (count == 0)
        return tr("“%1” and “%2” have no values on matching days in this period. Choose another period.")
            .arg(first.title, second.title);
    return tr("Both values are known for %Ln day(s). Other days are left out.", nullptr, count);
}

} // namespace daybook
