#pragma once

#include "sync/record/syncstate.h"
#include "ui/presentation/viewstate.h"

#include <QIcon>

namespace daybook {

/// A condition that prevents all entries from being sent, such as working offline.
struct SyncBlocker
{
    QString reason;                 ///< A clause like ProblemText::reason; empty if nothing blocks syncing.
    QString advice{};               ///< A sentence for the user; may be empty.
    std::optional<Instant> until{}; ///< The time of the next attempt, if known.
    bool needsUserAction = false;   ///< True if waiting does not end the condition.

    bool operator==(const SyncBlocker &) const = default;
};

/// Returns the condition in \p viewState that blocks syncing, or a default value if there is none.
SyncBlocker syncBlockerFor(const ViewState &viewState);

/// The explanation of an entry's sync state.
struct BadgeText
{
    QString description; ///< The state and its cause, in complete sentences.
    QString advice;
};

/// Returns the icon for \p state. Each state has a distinct shape, so color is never the only cue.
QIcon badgeIcon(SyncState state);
/// Returns the short label next to the icon, such as "Retry in 40 s". Synced entries have no label.
QString badgeLabel(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// Returns the label for \p state without a retry time, for widgets that have no countdown.
QString badgeLabel(SyncState state);
/// Returns sample labels for all states, to compute the column width.
QStringList allBadgeLabels();
/// Explains \p status as of \p now.
BadgeText badgeText(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// Returns both parts of badgeText() as one string, for tooltips and screen readers.
QString badgeToolTip(const SyncStatus &status, Instant now, const SyncBlocker &blocker = {});
/// Returns the time of the entry's next attempt, or std::nullopt if none is scheduled.
std::optional<Instant> nextAttemptTime(const SyncStatus &status, const SyncBlocker &blocker = {});

} // namespace daybook
