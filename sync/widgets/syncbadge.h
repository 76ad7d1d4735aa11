#pragma once

#include <DaybookSync/SyncState>

#include <QIcon>

namespace daybook {

// The parts of a badge, for other widgets.

/// A condition that prevents all records from being sent, such as working offline.
struct SyncBlocker
{
    QString reason;                 ///< A lowercase clause; empty if nothing blocks syncing.
    QString advice{};               ///< A sentence for the user; may be empty.
    std::optional<Instant> until{}; ///< The time of the next attempt, if known.
    bool needsUserAction = false;   ///< True if waiting does not end the condition.

    bool operator==(const SyncBlocker &) const = default;
};

/// The explanation of a record's sync state.
struct BadgeText
{
    QString description; ///< The state and its cause, in complete sentences.
    QString advice;
};

/// Returns the icon for \p state. Each state has a distinct shape, so color is never the only cue.
DAYBOOKSYNC_WIDGETS_EXPORT QIcon badgeIcon(SyncState state);
/// Returns the short label next to the icon, such as "Retry in 40 s". Synced records have no label.
DAYBOOKSYNC_WIDGETS_EXPORT QString badgeLabel(const SyncStatus &status, Instant now,
                                              const SyncBlocker &blocker = {});
/// Returns the label for \p state without a retry time, for widgets that have no countdown.
DAYBOOKSYNC_WIDGETS_EXPORT QString badgeLabel(SyncState state);
/// Returns sample labels for all states, to compute the column width.
DAYBOOKSYNC_WIDGETS_EXPORT QStringList allBadgeLabels();
/// Explains \p status as of \p now.
DAYBOOKSYNC_WIDGETS_EXPORT BadgeText badgeText(const SyncStatus &status, Instant now,
                                               const SyncBlocker &blocker = {});
/// Returns both parts of badgeText() as one string, for tooltips and screen readers.
DAYBOOKSYNC_WIDGETS_EXPORT QString badgeToolTip(const SyncStatus &status, Instant now,
                                                const SyncBlocker &blocker = {});
/// Returns the time of the record's next attempt, or std::nullopt if none is scheduled.
DAYBOOKSYNC_WIDGETS_EXPORT std::optional<Instant> nextAttemptTime(const SyncStatus &status,
                                                                  const SyncBlocker &blocker = {});

} // namespace daybook
