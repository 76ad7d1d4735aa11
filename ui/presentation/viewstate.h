#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/Attempt>
#include <DaybookSync/Fault>
#include <DaybookSync/QueueSummary>
#include <DaybookSync/RecordCounts>
#include <DaybookSync/ServiceStatus>
#include <DaybookSync/UndoHistory>

#include <QStringList>

#include <algorithm>

namespace daybook {

/// A snapshot of the account and sync status. See AccountState::status().
struct ViewState
{
    Account account;
    ServiceStatus service; ///< Has default values for the local-only account.
    QueueSummary queue;
    bool isQueueKnown = true;          ///< False if \c queue could not be read; its counts are then 0.
    qint64 unacknowledgedCount = 0;    ///< Changes sent without a response. Counted only during sign-out.
    qint64 localEntryCount = 0;        ///< Entries that can be moved into the current account.
    bool hasPulled = true;             ///< False until the server's entries have been downloaded.
    RecordCounts entryCounts;          ///< The counts in the sidebar, including trackers and settings.
    QList<FailureGroup> failureGroups; ///< The errors of the entries that need attention.
    bool hasLocalRecords = false; ///< Entries, trackers or settings can be moved into the current account.
    qsizetype invalidRecordCount = 0; ///< Records on the server that this client cannot read.
    UndoState undo;
    QList<Fault> faults;             ///< The active simulated faults.
    bool isSingleStepping = false;   ///< Syncing is paused in the Sync Inspector.
    bool isTemporaryProfile = false; ///< The window is a second device or runs a scenario.

    /// Returns the number of deleted entries that a server restore has brought back.
    qint64 lostDeletionCount() const
    {
        const auto group =
            std::ranges::find(failureGroups, QString(clientcode::lostByServer), &FailureGroup::errorCode);
        return group == failureGroups.end() ? 0 : group->recordCount;
    }

    bool operator==(const ViewState &) const = default;
};

} // namespace daybook
