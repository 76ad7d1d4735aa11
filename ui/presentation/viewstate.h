#pragma once

#include "sync/core/account.h"
#include "sync/core/servercertificate.h"
#include "sync/inspection/fault.h"
#include "sync/record/recorddetails.h"

#include <QStringList>

#include <algorithm>
#include <optional>

namespace daybook {

/// A snapshot of the account and sync status. The application fills it in, and the main window presents it.
struct ViewState
{
    enum class Connection {
        Unknown,
        Online,
        Offline, ///< The server cannot be reached.
        ServerNotResponding,
        SignInNeeded,
        Paused,
        WorkingOffline,
        NoAccount, ///< Local-only use, without a server.
    };

    Account account;
    Connection connection = Connection::Unknown;
    std::optional<ServerCertificate> untrustedCertificate; ///< Set if this certificate blocks syncing.
    bool isKeychainLocked = false;  ///< The connection is SignInNeeded, but unlocking may suffice.
    bool isAccountDisabled = false; ///< The server rejects all requests until the account is enabled.
    bool isBusy = false;
    bool isBulkEditRunning = false; ///< Quitting would interrupt a bulk edit.
    qint64 receivedCount = 0;       ///< Entries received so far by a pull that has more pages; otherwise 0.
    bool isRepairing = false;       ///< The sync service is comparing all entries with the server.
    qint64 repairCount = 0;     ///< Finished repairs after a server restore, since the account was opened.
    qint64 reuploadedCount = 0; ///< Changes that the latest of these repairs uploaded again.
    QueueSummary queue;
    bool isQueueKnown = true;        ///< False if \c queue could not be read; its counts are then 0.
    qint64 unacknowledgedCount = 0;  ///< Changes sent without a response. Counted only during sign-out.
    qint64 localEntryCount = 0;      ///< Entries that can be moved into the current account.
    bool hasReplacedEntries = false; ///< Some of these entries belong to an account that the server has lost.
    bool hasPulled = true;           ///< False until the server's entries have been downloaded.
    RecordCounts entryCounts;        ///< The counts in the sidebar, including trackers and settings.
    QList<FailureGroup> failureGroups; ///< The errors of the entries that need attention.
    qsizetype invalidRecordCount = 0;  ///< Records on the server that this client cannot read.
    UndoState undo;
    std::optional<Instant> lastSyncedAt;
    std::optional<Instant> nextAttemptAt;
    QString lastErrorCode;                ///< Empty after a success.
    QList<Fault> faults;                  ///< The active simulated faults.
    bool isSingleStepping = false;        ///< Syncing is paused in the Sync Inspector.
    bool isTemporaryProfile = false;      ///< The window is a second device or runs a scenario.
    qint64 secondDeviceUnsyncedCount = 0; ///< Unfinished operations in the window of the second device.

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
