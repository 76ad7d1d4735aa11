#pragma once

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/readings/reading.h"

#include <algorithm>

namespace daybook {

/// A ReadingSource for entries in memory.
class ReadingList final : public ReadingSource
{
public:
    /// Treats all \p entries as entries of \p tracker. They can be in any order.
    ReadingList(const TrackerView &tracker, const QList<Entry> &entries)
    {
        const std::vector<FieldScale> scales = FieldScale::forView(tracker);
        for (const Entry &entry : entries) {
            Reading reading{.id = entry.id,
                            .recordedAt = entry.fields.recordedAt,
                            .label = entry.fields.label,
                            .note = entry.fields.note};
            for (const FieldScale &scale : scales) {
                const QString &key = scale.field().key;
                const auto value = entry.fields.value(key);
                reading.values.append(scale.steps(value));
                if (value && !reading.values.last())
                    reading.inconvertible.append({key, value->unit});
                if (tracker.kind == TrackerKind::Meter)
                    reading.replacedValues.append(scale.steps(entry.fields.replacedReading(key)));
            }
            m_readings.append(reading);
        }
        std::stable_sort(m_readings.begin(), m_readings.end(),
                         [](const Reading &a, const Reading &b) { return a.recordedAt < b.recordedAt; });
        for (qsizetype index = 0; index < m_readings.size(); ++index)
            m_readings[index].key = index;
    }

    Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) override
    {
        for (qsizetype index = 0; index < m_readings.size(); ++index) {
            const Reading &reading =
                m_readings.at(order == Qt::AscendingOrder ? index : m_readings.size() - 1 - index);
            if (dates.contains(reading.recordedAt.date()) && !visit(reading))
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
