#include "models/statistics/readinglist.h"

#include <algorithm>

namespace daybook {

ReadingList::ReadingList(const Tracker &tracker, const QList<Entry> &entries)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    for (const Entry &entry : entries) {
        Reading reading{.id = entry.id,
                        .recordedAt = entry.fields.recordedAt,
                        .label = entry.fields.label,
                        .note = entry.fields.note};
        for (const TrackerField &field : fields) {
            reading.values.append(tracker.valueOf(entry.fields, field.key));
            if (tracker.kind == TrackerKind::Meter)
                reading.replacedValues.append(tracker.valueOf(entry.fields, field.replacedMeterKey()));
        }
        m_readings.append(reading);
    }
    std::stable_sort(m_readings.begin(), m_readings.end(), [](const Reading &a, const Reading &b) {
        return a.recordedAt.instant < b.recordedAt.instant;
    });
    for (qsizetype index = 0; index < m_readings.size(); ++index)
        m_readings[index].key = index;
}

Result<void> ReadingList::scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit)
{
    for (qsizetype index = 0; index < m_readings.size(); ++index) {
        const Reading &reading =
            m_readings.at(order == Qt::AscendingOrder ? index : m_readings.size() - 1 - index);
        if (reading.recordedAt.instant >= from && reading.recordedAt.instant < until && !visit(reading))
            break;
    }
    return {};
}

Result<QList<Reading>> ReadingList::readings(const QList<qint64> &keys)
{
    QList<Reading> readings;
    for (const qint64 key : keys)
        readings.append(m_readings.at(key));
    return readings;
}

} // namespace daybook
