#pragma once

#include "sync/record/recorddetails.h"
#include "ui/presentation/syncbadge.h"

namespace daybook {

/// What the person can do about a change that is not synced, in the menus and in the Why? panel alike.
struct EntryChoices
{
    bool retry = false;  ///< also while it is tried: a button that comes and goes is missed
    bool resend = false; ///< edited, or as new
    bool decide = false; ///< a conflict, which nothing else ends before both sides were seen
    bool discard = false;
    bool change = true; ///< or delete: there is nothing to change where the refused change deletes it
    bool undoDeletion = false;
};

EntryChoices choicesFor(const EntryDetails &details, const SendingHold &hold);

} // namespace daybook
