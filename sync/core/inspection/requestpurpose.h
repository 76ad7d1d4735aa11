#pragma once

#include <DaybookSync/Ids>

#include <QList>

namespace daybook {

/// Describes why the client sends a request. Fault injection and the traffic log use it; it is never sent.
struct RequestPurpose
{
    enum class Kind {
        Push,    ///< sends one operation
        Batch,   ///< sends several operations
        Receipt, ///< asks for the outcome of an operation, or cancels the operation
        Pull,    ///< reads from the server
        Refresh, ///< exchanges the refresh token for new tokens
        Account, ///< signs up, signs in or signs out
    };

    Kind kind = Kind::Push;
    QList<OperationId> operations{}; ///< empty unless the kind is Push, Batch or Receipt
    QList<RecordId> records{};       ///< the record of each operation

    bool operator==(const RequestPurpose &) const = default;
};

} // namespace daybook
