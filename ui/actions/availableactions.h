#pragma once

#include <DaybookSync/RecordDetails>
#include <DaybookSync/SyncBadge>

namespace daybook {

/// The actions that apply to an entry, given its unfinished operations. Used by the menus and the Sync
/// Details panel.
struct AvailableActions
{
    bool canRetry = false;  ///< Stays true during an attempt, so that the button does not flicker.
    bool canResend = false; ///< The change was rejected and can be edited or sent as new.
    bool canResolve = false;
    bool canDiscard = false;
    bool canEdit = true; ///< Also applies to deleting. False for a local deletion that is not in conflict.
    bool canUndoDeletion = false; ///< False for a lost deletion, which the user discards instead.
    bool isLostDeletion = false;  ///< Retrying deletes the entry again, and discarding keeps the entry.
};

/// Returns the actions for the entry in \p details. Retrying a pending change is unavailable while \p blocker
/// needs user action.
AvailableActions availableActionsFor(const RecordDetails &details, const SyncBlocker &blocker);

} // namespace daybook
