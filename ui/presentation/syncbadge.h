#pragma once

#include "sync/record/syncstate.h"
#include "ui/presentation/viewstate.h"

#include <QIcon>

namespace daybook {

/// What keeps every entry from being sent at the moment, whatever its own state.
struct SyncBlocker
{
    QString reason;                 ///< a clause, such as "the server cannot be reached"; empty: nothing does
    QString advice{};               ///< a sentence; mostly there is nothing to do
    std::optional<Instant> until{}; ///< when the server is tried again; empty where that is not known
    bool needsUserAction = false;   ///< it ends only by what the person does: no time counts then

    bool operator==(const SyncBlocker &) const = default;
};

SyncBlocker syncBlockerFor(const ViewState &viewState);

/// A badge in sentences.
struct BadgeText
{
    QString description; ///< what is going on and why, with its full stop
    QString advice;
};

/// The shape of a badge. Each state has its own, in a colour that only repeats what the shape says.
QIcon badgeIcon(SyncState state);
/// The few words beside the shape, such as "Will retry 14:05"; empty for synced, which is quiet.
QString badgeLabel(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// What room has to be made for.
QStringList allBadgeLabels();
/// What is true of the entry at \p now.
BadgeText badgeText(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// All of badgeText(), for tooltips and screen readers.
QString badgeToolTip(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// When an entry that still has to be sent is tried next; empty where no time is known.
std::optional<Instant> nextAttemptTime(const SyncStatus &status, const SyncBlocker &blocker = {});

} // namespace daybook
