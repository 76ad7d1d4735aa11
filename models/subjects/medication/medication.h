#pragma once

#include "models/statistics/summary.h"
#include "models/subjects/medication/stock.h"

namespace daybook {

/// The state of a medication, in TrackerStatistics::details and TrackerSummary::details.
struct MedicationState
{
    static constexpr int maxDays = 3660;

    /// For statistics, the last maxDays of the period up to today. For a summary, the days around today that
    /// contain the previous and the next dose.
    Doses doses = {};
    std::optional<EntryTime> lastDose = {}; ///< up to the end of the period, however long ago
    std::optional<ScheduledDose> next = {}; ///< the first dose after today
    std::optional<Stock> stock = {};        ///< of today

    bool operator==(const MedicationState &) const = default;
};

/// A question or a warning about a medication, which Today lists with the due items.
struct DoseNotice
{
    QString text; ///< translated
    /// The recent extra dose that may repeat a taken dose, because no user has seen both. It is empty for the
    /// warning about a low stock.
    std::optional<Dose> duplicate = {};
    std::optional<Dose> repeated = {}; ///< the taken dose that `duplicate` may repeat
};

/// Returns the notices for \p tracker. The list is empty for other subjects.
QList<DoseNotice> doseNoticesOf(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale);

/// These functions return no value for other subjects.
std::optional<MedicationState> medicationStateOf(const TrackerStatistics &statistics);
std::optional<MedicationState> medicationStateOf(const TrackerSummary &summary);

} // namespace daybook
