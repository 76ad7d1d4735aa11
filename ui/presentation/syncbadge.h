#pragma once

#include "sync/record/syncstate.h"
#include "ui/presentation/viewstate.h"

#include <QIcon>

namespace daybook {

/// What keeps every entry from being sent at the moment, whatever its own state.
struct SendingHold
{
    QString reason;                 ///< a clause, such as "the server cannot be reached"; empty: nothing does
    QString whatToDo{};             ///< a sentence; mostly there is nothing to do
    std::optional<Instant> until{}; ///< when the server is tried again; empty where that is not known
    bool lasts = false;             ///< it ends only by what the person does: no time counts then

    bool operator==(const SendingHold &) const = default;
};

SendingHold holdOf(const WindowFacts &facts);

/// A badge in sentences.
struct BadgeText
{
    QString what; ///< what is going on and why, with its full stop
    QString whatToDo;
};

/// The shape of a badge. Each state has its own, in a colour that only repeats what the shape says.
QIcon badgeIcon(SyncState state);
/// The few words beside the shape, such as "Will retry 14:05"; empty for synced, which is quiet.
QString badgeWords(const SyncStatus &status, Instant now, const SendingHold &hold = {});
/// What room has to be made for.
QStringList everyBadgeWords();
/// What is true of the entry at \p now.
BadgeText badgeText(const SyncStatus &status, Instant now, const SendingHold &hold = {});
/// All of badgeText(), for tooltips and screen readers.
QString badgeSentence(const SyncStatus &status, Instant now, const SendingHold &hold = {});
/// When an entry that still has to be sent is tried next; empty where no time is known.
std::optional<Instant> nextTryAt(const SyncStatus &status, const SendingHold &hold = {});

} // namespace daybook
