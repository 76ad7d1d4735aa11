#pragma once

#include "models/setup/setupeditor.h"

namespace daybook {

/// The values of SetupQuestion::item for a medication.
namespace doseitem {
inline constexpr QLatin1StringView dose("dose");
inline constexpr QLatin1StringView times("reminder");
inline constexpr QLatin1StringView days("days"); ///< the answer is a DoseSchedule::daysName()
inline constexpr QLatin1StringView from("from");
inline constexpr QLatin1StringView stock("stock");
inline constexpr QLatin1StringView tablet("tablet");
} // namespace doseitem

/// Returns the questions for the name, the current schedule and the stock of a medication.
QList<SetupQuestion> medicationQuestions(const SetupEditor &setup);

} // namespace daybook
