#pragma once

#include "models/statistics/tally.h"

#include <vector>

namespace daybook {

constexpr int morningStartHour = 4; ///< earlier times belong to the evening

DayPart dayPartOf(const OffsetDateTime &recordedAt);

/// Accumulates the statistics of a period that do not follow from its days: the labels, the parts of the day
/// and the omitted values.
class Breakdown
{
public:
    Breakdown(const TrackerView &tracker, std::vector<FieldScale> scales, int dayStartHour);

    void add(const Reading &reading);
    /// Sets the members of \p statistics that the readings determine. Reads suspect readings from \p entries.
    Result<void> writeTo(TrackerStatistics &statistics, ReadingSource &entries) const;

private:
    void addMeasurement(const Reading &reading);
    QList<LabelTotal> labelTotals() const;

    TrackerKind m_kind;
    bool m_hasLabels;
    std::vector<FieldScale> m_scales;
    int m_dayStartHour;
    std::array<std::vector<Tally>, 3> m_dayParts;
    TargetCounts m_readingsInTarget;
    QHash<QString, Tally> m_labels;
    QList<Omission> m_omissions;
    QList<ImpossibleValue> m_impossibleValues;
};

} // namespace daybook
