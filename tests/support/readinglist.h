#pragma once

#include "models/statistics/fieldscale.h"
#include "models/statistics/reading.h"

#include <algorithm>

namespace daybook {

/// A ReadingSource for entries in memory.
class ReadingList final : public ReadingSource
{
public:
    /// Treats all \p entries as entries of \p tracker. They can be in any order.
    ReadingList(const Tracker &tracker, const QList<Entry> &entries)
    {
        const QList<TrackerField> fields = tracker.visibleFields();
        for (const Entry &entry : entries) {
            Reading reading{.id = entry.id,
                            .recordedAt = entry.fields.recordedAt,
                            .label = entry.fields.label,
                            .note = entry.fields.note};
            for (const TrackerField &field : fields) {
                const auto stepsOf = [&](const QString &key) {
                    const auto value = tracker.valueOf(entry.fields, key);
                    return value ? std::optional(FieldScale(field).steps(*value)) : std::nullopt;
                };
                reading.values.append(stepsOf(field.key));
                if (tracker.kind == TrackerKind::Meter)
                    reading.replacedValues.append(stepsOf(field.replacedMeterKey()));
            }
            m_readings.append(reading);
        }
        std::stable_sort(m_readings.begin(), m_readings.end(), [](const Reading &a, const Reading &b) {
            return a.recordedAt.instant < b.recordedAt.instant;
        });
        for (qsizetype index = 0; index < m_readings.size(); ++index)
            m_readings[index].key = index;
    }

    Result<void> scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit) override
    {
        for (qsizetype index = 0; index < m_readings.size(); ++index) {
            const Reading &reading =
                m_readings.at(order == Qt::AscendingOrder ? index : m_readings.size() - 1 - index);
            if (reading.recordedAt.instant >= from && reading.recordedAt.instant < until && !visit(reading))
                break;
        }
        return {};
    }

    Result<QList<Reading>> readings(const QList<qint64> &keys) override
    {
        QList<Reading> readings;
        for (const qint64 key : keys)
            readings.append(m_readings.at(key));
        return readings;
    }

private:
    QList<Reading> m_readings; ///< oldest first; the key of a reading is its index
};

} // namespace daybook
