#pragma once

#include "models/subjects/medication/dosechanges.h"
#include "ui/widgets/pagelayout.h"

// The parts of a report that describe drugs. Each TrackerStatistics must have a medicationStateOf().

namespace daybook {

/// The height that paintDoseChanges() needs above a chart.
constexpr qreal doseMarkHeight = 16;

/// Returns a row for each of \p drugs, with its schedules in the period, newest first, and its counts.
PageTable drugTable(const QList<TrackerStatistics> &drugs, const QLocale &locale);

/// Returns the days of \p drug on which a dose was not taken as scheduled, or on which one of \p entries has
/// more than a dose. A dose is in the same row as on the page of the drug.
PageTable doseDetailTable(const TrackerStatistics &drug, const QList<EntryFields> &entries,
                          bool includesNotes, const QLocale &locale);

/// Draws the number of each of \p changes below \p top, with a line to the point that \p startOf returns for
/// its day.
void paintDoseChanges(QPainter &painter, const std::function<QPointF(QDate)> &startOf, qreal top,
                      const QList<DoseChange> &changes, const QLocale &locale);
/// Adds the explanation of the numbers that paintDoseChanges() draws.
void addDoseChangeLegend(PageLayout &layout, const QList<DoseChange> &changes, const QLocale &locale);

} // namespace daybook
