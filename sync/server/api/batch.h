#pragma once

#include "sync/protocol/batchmessages.h"
#include "sync/server/records/idempotencygate.h"

namespace daybook {

/// The operations of one `POST /v1/batch`, each of them judged as if it had come alone. Those on one entry
/// are a chain: behind a refused one nothing new is done.
class Batch
{
public:
    /// Empty: one more operation may go on.
    using Limit = std::function<std::optional<ServerReply>()>;

    /// Told of each operation that could be read; it is durable only when the whole transaction is.
    using Answered = std::function<void(OperationType, const ServerReply &)>;

    /// Reads what can be read before anything is looked up. A problem is one of the whole frame.
    static Decoded<Batch> read(const ServerRequest &request);

    /// In the order given, within one transaction; a fault in one operation undoes that one alone.
    ServerReply execute(StorageTransaction &transaction, IdempotencyGate &gate, const Limit &limit,
                        const Answered &answered) const;
    /// The same reply to each operation.
    ServerReply answerAll(const ServerReply &reply) const;
    /// Of the operations that could be read.
    QByteArrayList operationIds() const;

private:
    struct Element
    {
        QString operationId; ///< as it was sent; null where there was none
        ClientEntryId entryId;
        std::variant<EntryOperation, ServerReply> operation; ///< or what it is refused with
    };

    static Element readElement(const BatchElement &element);

    std::vector<Element> m_elements;
};

} // namespace daybook
