#pragma once

#include "models/setup/setupeditor.h"

namespace daybook {

/// The fields that the setup can add to an electricity meter.
enum class Register { Night, FeedIn };

/// Returns the visible field of \p tracker for \p which. Night is the second field that counts a use.
std::optional<TrackerField> findRegister(const Tracker &tracker, Register which);
/// Adds the field for \p which, or shows it again, unless \p tracker has it.
void addRegister(Tracker &tracker, Register which);

/// Asks which of these fields the meter has. A removed field keeps its values.
SetupQuestion registerQuestion(const SetupEditor &setup);
/// Applies the answer of SetupEditor::unitQuestion() to all fields that have the unit of the first one.
SetupEditor::Problem setRegisterUnit(SetupEditor &setup);

} // namespace daybook
