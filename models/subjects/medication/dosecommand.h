#pragma once

#include "models/subjects/medication/doses.h"

namespace daybook {

/// A user's statement about one dose of a medication. See DoseEditor.
struct DoseCommand
{
    enum Action {
        Take,    ///< adds the scheduled amount as the dose for `when`, at `entry` or else now
        Skip,    ///< marks `when` as skipped, and removes its dose
        Clear,   ///< makes `when` not recorded
        Assign,  ///< makes `entry` the dose for `when`, or an extra dose if `when` is empty
        Remove,  ///< removes the other dose `entry`
        Confirm, ///< states that the extra dose `entry` repeats no other entry
    };

    Action action = Take;
    RecordId trackerId = {};
    std::optional<DoseTime> when = {};
    std::optional<EntryTime> entry = {};
};

} // namespace daybook
