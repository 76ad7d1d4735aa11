#pragma once

#include "sync/protocol/batchmessages.h"
#include "sync/server/records/idempotencygate.h"

namespace daybook::server {

/// The operations of one `POST /v1/batch`, each of them judged as if it had come alone. Those on one entry
/// are a chain: behind a refused one nothing new is done.
class Batch
{
public:
    /// Empty: one more operation may go on.
    using RateLimitCheck = std::function<std::optional<ServerResponse>()>;

    /// Told of each operation that could be read; it is durable only when the whole transaction is.
    using OperationObserver = std::function<void(OperationType, const ServerResponse &)>;

    /// Reads what can be read before anything is looked up. A problem is one of the whole frame.
    static Decoded<Batch> parse(const ServerRequest &request);

    /// In the order given, within one transaction; a fault in one operation undoes that one alone.
    ServerResponse execute(Transaction &transaction, IdempotencyGate &gate,
                           const RateLimitCheck &checkRateLimit, const OperationObserver &observer) const;
    /// The same reply to each operation.
    ServerResponse respondToAll(const ServerResponse &response) const;
    /// Of the operations that could be read.
    QByteArrayList operationIds() const;

private:
    struct Element
    {
        QString operationId; ///< as it was sent; null where there was none
        ClientEntryId entryId;
        std::variant<EntryOperation, ServerResponse> operation; ///< or what it is refused with
    };

    static Element parseElement(const BatchElement &element);

    std::vector<Element> m_elements;
};

} // namespace daybook::server
