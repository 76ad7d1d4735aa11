#pragma once

#include "sync/record/recorddetails.h"
#include "ui/presentation/syncbadge.h"

namespace daybook {

/// What the person can do about a change that is not synced, in the menus and in the Why? panel alike.
struct AvailableActions
{
    bool canRetry = false;   ///< also while it is tried: a button that comes and goes is missed
    bool canResend = false;  ///< edited, or as new
    bool canResolve = false; ///< a conflict, which nothing else ends before both sides were seen
    bool canDiscard = false;
    bool canEdit = true; ///< or delete: there is nothing to change where the refused change deletes it
    bool canUndoDeletion = false;
};

AvailableActions availableActionsFor(const EntryDetails &details, const SyncBlocker &blocker);

} // namespace daybook
