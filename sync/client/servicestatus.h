#pragma once

#include "sync/core/clock.h"
#include "sync/core/servercertificate.h"

#include <QMetaType>
#include <QString>

#include <optional>

namespace daybook {

/// What the service is doing, as separate facts for the status bar and the CLI.
struct ServiceStatus
{
    enum class Connection {
        Unknown,       ///< nothing was tried yet
        Online,        ///< the last exchange was answered by the server
        NotReachable,  ///< nothing gets out: no connection
        NotResponding, ///< something is there, but no answer of a Daybook server comes
        SignInNeeded,  ///< the session ended; the queue stays as it is
        Paused,        ///< the server named another account, or the local store failed
        WorkingOffline ///< the person said so
    };

    Connection connection = Connection::Unknown;
    bool isBusy = false; ///< requests are under way
    qint64 receivedCount =
        0; ///< entries that came from the server since it began to catch up; 0 where it has
    std::optional<Instant>
        lastSyncedAt; ///< when the queue was last found empty after an answer of the server
    std::optional<Instant> nextAttemptAt;
    QString lastErrorCode; ///< of the last exchange; empty after a success
    QString lastErrorDetail;
    std::optional<ServerCertificate>
        untrustedCertificate; ///< of the last exchange: nothing is sent to this server
    std::optional<Milliseconds>
        clockOffset; ///< how far the server's clock is ahead of the one here; see clockDifference()
    bool isPullComplete = false; ///< the change feed has been read to its end

    bool operator==(const ServiceStatus &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ServiceStatus)
