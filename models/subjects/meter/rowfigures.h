#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Returns the columns that a list of the entries of \p tracker has for RowFigures: the consumption of each
/// meter except for an odometer, and the formulas that use an odometer.
QList<TrackerField> rowFigureFields(const Tracker &tracker);

/// RowFigures with a Reading::key instead of each id.
using ReadingFigures = QHash<QString, QHash<qint64, qint64>>;

/// Returns the consumption since the previous reading for the entries of the bounded range \p days.
/// \p source provides the readings of the meter \p view.
Result<ReadingFigures> rowConsumptions(ReadingSource &source, const TrackerView &view,
                                       const Calendar &calendar, const DateRange &days);

/// Formats the figure of the entry \p id in the column \p field without its unit, or returns an empty string.
QString rowFigureText(const RowFigures &figures, const TrackerField &field, const RecordId &id,
                      const QLocale &locale);

} // namespace daybook
