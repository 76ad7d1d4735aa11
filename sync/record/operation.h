#pragma once

#include "models/entry/entry.h"
#include "sync/core/clock.h"
#include "sync/core/ids.h"

#include <QByteArray>

#include <array>
#include <optional>

namespace daybook {

/// What an operation does to its entry. The numbers are stored and part of the fingerprint: never renumber.
enum class OperationType { CreateEntry = 1, UpdateEntry = 2, DeleteEntry = 3 };

/// Where an operation stands. The numbers are stored: never renumber.
enum class OperationState {
    Pending = 0,         ///< ready as soon as its turn comes
    Sending = 1,         ///< leased by a sender
    RetryWaiting = 2,    ///< waits out its time after a temporary or unknown result
    PermanentFailed = 3, ///< refused for good
    Conflict = 4,        ///< the server's state is not what the edit started from
    Quarantined = 5,     ///< its payload version is unknown here; kept as it is
    Done = 6,            ///< the server has it
    Superseded = 7,      ///< one newer operation took over
    Discarded = 8,       ///< given up by the person
};

inline constexpr std::array allOperationStates = {
    OperationState::Pending,      OperationState::Sending,
    OperationState::RetryWaiting, OperationState::PermanentFailed,
    OperationState::Conflict,     OperationState::Quarantined,
    OperationState::Done,         OperationState::Superseded,
    OperationState::Discarded,
};

constexpr bool isUnfinished(OperationState state) { return state <= OperationState::Quarantined; }

/// The state table: whether an operation may go from \p from to \p to. `sending` to itself is another lease.
///
///     from              to                when
///
///     pending           sending           leased
///                       superseded        a newer operation took over, or none was needed
///                       discarded         given up by the person
///                       quarantined       cannot be read here
///     sending           done              the server has it
///                       retry_waiting     temporary or unknown result
///                       pending           nobody's fault: not reachable, session refreshed, quit
///                       permanent_failed  refused for good
///                       conflict          the server's state is not what the edit started from
///                       sending           its lease ran out
///     retry_waiting     sending           due
///                       pending           Retry now, Sync now
///                       done              late proof that the server has it
///                       superseded, discarded, quarantined: as from pending
///     permanent_failed  pending           Retry now
///                       superseded        edited, or sent as new
///                       discarded         given up by the person
///     conflict          superseded        decided, or merged
///                       discarded         given up by the person
///     superseded        done              late proof that the server has it
///     discarded         done              late proof that the server has it
///     quarantined       pending           readable again at startup
///                       discarded         discarded by the user
///     done              nothing
bool canTransition(OperationState from, OperationState to);

/// The stored and printed name: `pending`, `retry_waiting`, ...
QLatin1StringView name(OperationState state);
/// `CREATE_ENTRY`, ...
QLatin1StringView name(OperationType type);

/// One intent of the user, as the queue keeps it.
struct Operation
{
    OperationId id;
    qint64 sequence = 0; ///< the order of intents; never a clock
    OperationType type = OperationType::CreateEntry;
    ClientEntryId entryId;
    int payloadVersion = 0;
    QByteArray payload;     ///< the request body, sent byte for byte on each attempt; empty for a delete
    QByteArray fingerprint; ///< 32 bytes, SHA-256
    std::optional<qint64> baseVersion; ///< If-Match; empty for a create, and while an earlier operation is
                                       ///< unfinished whose reply tells it
    std::optional<EntryFields> base;   ///< the values the editor started from; empty for a create
    OperationState state = OperationState::Pending;
    int attemptCount = 0;
    std::optional<Instant> firstAttemptAt;
    std::optional<Instant> backoffStartedAt;
    Milliseconds backoffDuration{};
    QString leaseOwner; ///< empty unless sending
    std::optional<Instant> leaseExpiresAt;
    QString lastErrorCode;
    QString lastErrorDetail;
    std::optional<OperationId> supersededBy;
    /// Given up while the server may have it: it is not sent any more, its receipt is asked for instead.
    bool cancelRequested = false;
    Instant createdAt;
    std::optional<Instant> completedAt;
    /// True for the create of an imported or adopted entry, whose id the server may already have.
    bool mayExistOnServer = false;

    bool operator==(const Operation &) const = default;
};

/// Returns true if \p operation is a deletion that is not finished, canceled or quarantined.
inline bool isPendingDeletion(const Operation &operation)
{
    return operation.type == OperationType::DeleteEntry && isUnfinished(operation.state) &&
           !operation.cancelRequested && operation.state != OperationState::Quarantined;
}

} // namespace daybook

Q_DECLARE_METATYPE(daybook::Operation)
