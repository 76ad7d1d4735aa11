#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The changes that the schedules of one or more drugs have on one day.
struct DoseChange
{
    int number = 0; ///< from 1, in the order of the days
    QDate day = {};
    QStringList texts = {}; ///< translated, such as `Metoprolol: 50 mg → 100 mg`
};

/// Returns the changes of \p drugs on the bounded \p days, oldest first. The first schedule of a drug is a
/// change if it starts after the first of these days.
QList<DoseChange> doseChangesOf(const QList<TrackerStatistics> &drugs, const DateRange &days,
                                const QLocale &locale);

} // namespace daybook
