#pragma once

#include "sync/internal/protocol/checkpoint.h"

namespace daybook {

/// The `repaired_serial` of an account from carryAccount(). It starts a repair that compares only the assumed
/// records.
inline constexpr qint64 carriedRepairSerial = -1;

/// The client's knowledge of the server's history at the time of a request. See "Server rollback" in
/// queue.md.
///
/// The client numbers the responses that it stores, and calls these numbers *serials*.
struct HistoryPosition
{
    /// The checkpoints that the request must carry. If the server has all of them, it also has every state
    /// that the client has received up to `serial`.
    QList<Checkpoint> checkpoints;
    qint64 serial = 0;
    qint64 repairSerial = 0;  ///< the serial at which the latest repair began; 0 if there was none
    bool isRepairing = false; ///< no operation may be sent until the latest repair has finished
    /// The number of changes that a repair has uploaded again, until the user has been notified.
    std::optional<qint64> reuploadedCount = {};
    qint64 signInNumber = 0; ///< changes whenever the account signs in
    bool isCarried = false;  ///< the repair is the first sync after carryAccount()

    /// Returns the `checkpoints` that a response with the checkpoint \p current cannot have verified, because
    /// the server has started or stopped keeping a history.
    QList<Checkpoint> unverifiableBy(const Checkpoint &current) const
    {
        QList<Checkpoint> result = checkpoints;
        result.removeIf([&](const Checkpoint &sent) { return sent.isNull() == current.isNull(); });
        return result;
    }

    bool operator==(const HistoryPosition &) const = default;
};

} // namespace daybook
