#pragma once

#include "sync/core/account.h"
#include "sync/core/servercertificate.h"
#include "sync/record/recorddetails.h"

#include <QStringList>

#include <optional>

namespace daybook {

/// What the status bar states, each a fact of its own. Filled by `app`, put into words by the window.
struct ViewState
{
    enum class Connection {
        Unknown,
        Online,
        Offline, ///< no connection gets out
        ServerNotResponding,
        SignInAgain,
        Paused,
        WorkingOffline,
        NoAccount, ///< local-only: nothing to connect to
    };

    Account account;
    Connection connection = Connection::Unknown;
    std::optional<ServerCertificate> untrustedCertificate; ///< why nothing is sent to the server
    bool isBusy = false;
    bool isBulkEditRunning = false; ///< entries, on this computer; it would end with the program
    qint64 receivedCount =
        0; ///< entries that came from the server while there are more; 0 where there are none
    QueueSummary queue;
    bool isQueueKnown = true; ///< else it could not be read, and there may be more than \c queue says
    qint64 unacknowledgedCount =
        0; ///< of those that wait: sent without an answer; known while somebody signs out
    qint64 localEntryCount = 0; ///< that belong to no account
    bool hasPulled = true;      ///< else its entries may be missing here
    EntryCounts entryCounts;    ///< what the chips announce
    QList<FailureGroup> causes; ///< of the entries that need attention
    UndoState undo;
    std::optional<Instant> lastSyncedAt;
    std::optional<Instant> nextAttemptAt;
    QString lastErrorCode; ///< code of what went wrong last; empty after a success
    QStringList faults;    ///< of the network lab, as it names them; empty while none is on

    bool operator==(const ViewState &) const = default;
};

} // namespace daybook
