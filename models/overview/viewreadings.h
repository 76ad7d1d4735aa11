#pragma once

#include "models/overview/readingscanner.h"
#include "models/statistics/readings/calculatedreadings.h"
#include "models/subjects/car/fillupreadings.h"

namespace daybook {

/// The dates of the entries that repeat another one, by Reading::key.
using Repetitions = QHash<qint64, QDate>;

/// Finds the entries of \p tracker that its figures leave out as repetitions.
Result<Repetitions> readRepetitions(const EntrySource &entries, const Tracker &tracker,
                                    const Progress &progress);

/// Returns the view \p fieldKey of \p tracker, with the options of its subject.
TrackerView viewOf(const Tracker &tracker, const QString &fieldKey, QDate today);

/// Owns the sources that provide the readings of a view.
class ViewReadings
{
public:
    /// Omits the entries of \p repetitions. \p entries must outlive this object.
    ViewReadings(const EntrySource &entries, const TrackerView &view, const Progress &progress,
                 const Repetitions &repetitions, const std::optional<QString> &label = {});
    Q_DISABLE_COPY_MOVE(ViewReadings)
    ~ViewReadings() = default;

    ReadingSource &source() { return *m_source; }

private:
    ReadingScanner m_scanner;
    std::optional<FillUpReadings> m_fillUps;
    std::optional<CalculatedReadings> m_results;
    ReadingSource *m_source = &m_scanner;
};

} // namespace daybook
