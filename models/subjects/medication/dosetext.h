#pragma once

#include "models/subjects/medication/stock.h"

// The translated texts for schedules, doses and the stock. If `today` is null, they have dates instead of
// words such as "yesterday", as paper needs them.

namespace daybook {

/// Returns a text such as `50 mg at 08:00, 20:00 · Every day`, `400 mg as needed` or `Paused`.
QString doseScheduleText(const DoseSchedule &schedule, const TrackerField &field, const QLocale &locale);
QString doseDaysText(const DoseSchedule &schedule, const QLocale &locale); ///< such as `Every 3 days`

/// Returns a text such as `25 of 28 taken`, or `3 doses` if none was scheduled.
QString takenText(const DoseCounts &counts, const QLocale &locale);
/// Returns a text such as `1 skipped, 2 not recorded, 1 extra`. It can be empty.
QString deviationText(const DoseCounts &counts);

QString doseTimeText(const DoseTime &when, QDate today, const QLocale &locale); ///< such as `today, 20:00`
QString doseEntryText(const EntryTime &at, QDate today,
                      const QLocale &locale); ///< such as `yesterday, 08:02`

/// Confirms that the entry at \p dose has been recorded, and names the time of \p doses to which it belongs.
QString doseConfirmationText(const Doses &doses, const EntryTime &dose, const QLocale &locale);
/// Asks whether \p extra, which has an OtherDose::nearest time in \p doses, repeats the dose of that time.
QString duplicateDoseQuestion(const Doses &doses, const OtherDose &extra, const QLocale &locale);

/// Returns the state of \p dose, such as `✓ 08:02`, `Skipped` or `Not recorded`.
QString doseStateText(const ScheduledDose &dose, const TrackerField &field, QDate today,
                      const QLocale &locale);
/// Returns a text such as `✓ 15:00 · 50 mg` for \p dose in the row of \p day. Omits the \p usual amount.
QString takenDoseText(const Dose &dose, QDate day, const std::optional<Quantity> &usual,
                      const TrackerField &field, const QLocale &locale);

QString tabletsText(const Stock &stock, const TrackerField &field,
                    const QLocale &locale); ///< such as `12 × 50 mg`
QString daysLeftText(const Stock &stock);   ///< such as `6 days left`; can be empty

} // namespace daybook
