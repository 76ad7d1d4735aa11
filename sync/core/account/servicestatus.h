#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/ServerCertificate>

#include <QString>

#include <optional>

namespace daybook {

/// A snapshot of the sync service's state, for the status bar and the CLI.
struct ServiceStatus
{
    enum class Connection {
        Unknown,       ///< no request has completed yet
        Online,        ///< the server responded to the last request
        NotReachable,  ///< no connection could be established
        NotResponding, ///< connected, but no valid Daybook response arrived
        SignInNeeded,  ///< the session has ended; the queue is preserved
        Paused,        ///< the token belongs to another account, or the database or token store failed
        WorkingOffline ///< the user turned on offline mode
    };

    Connection connection = Connection::Unknown;
    /// True while the server responds with ACCOUNT_DISABLED. The queue and the tokens are kept, and syncing
    /// resumes automatically after the operator has enabled the account.
    bool isAccountDisabled = false;
    /// True if the state is SignInNeeded only because the keychain does not return the session. There is no
    /// automatic retry, because each one can open an unlock prompt. SyncService::syncNow() tries again.
    bool isKeychainLocked = false;
    bool isBusy = false;                 ///< requests other than a long poll are in flight
    qint64 receivedCount = 0;            ///< records pulled while catching up; 0 after catching up
    std::optional<Instant> lastSyncedAt; ///< when the queue was last found empty after a server response
    std::optional<Instant> nextAttemptAt;
    QString lastErrorCode; ///< empty after a success
    QString lastErrorDetail;
    std::optional<ServerCertificate> untrustedCertificate; ///< set if it prevented the last request
    std::optional<Milliseconds> clockOffset; ///< how far the server's clock is ahead of the local clock
    bool isPullComplete = false;             ///< the change feed has been read to its end
    qint64 totalSent = 0;     ///< operations that the server acknowledged since the service started
    qint64 totalReceived = 0; ///< record changes that pulls applied since the service started
    bool isRepairing = false; ///< all records are being compared with the server, typically after a rollback
    /// Increases when a repair after a server rollback has finished and its changes have been sent.
    int repairCount = 0;
    qint64 reuploadedCount = 0; ///< the lost changes that the latest repair has uploaded again

    bool operator==(const ServiceStatus &) const = default;
};

} // namespace daybook
