#pragma once

#include "app/server/records/idempotencygate.h"
#include "sync/internal/protocol/batchmessages.h"

namespace daybook::server {

/// The operations of one `POST /v1/batch` request.
///
/// Each operation gets the same result as a standalone request, with two exceptions that result in 424. After
/// an operation fails, later operations on the same record fail, unless they have a stored response to
/// replay. When the response has used up its ResponseBudget, the remaining operations are not executed.
class Batch
{
public:
    using GateFactory = std::function<IdempotencyGate()>;

    /// Counts one operation. Returns a 429 response if the device is over its limit.
    using RateLimitCheck = std::function<std::optional<ServerResponse>()>;

    /// Receives the result of each valid operation, before the transaction commits.
    using OperationObserver = std::function<void(OperationType, const ServerResponse &)>;

    /// Parses \p request without accessing the database. Returns a problem only if the envelope is invalid;
    /// an invalid element gets its own error result.
    static Decoded<Batch> parse(const Schema &schema, const ServerRequest &request);

    /// Executes the operations in order. An internal error rolls back only the operation that caused it.
    ServerResponse execute(Transaction &transaction, const GateFactory &createGate,
                           const RateLimitCheck &checkRateLimit, const OperationObserver &observer) const;
    /// Returns a batch response with \p response as the result of every operation.
    ServerResponse respondToAll(const ServerResponse &response) const;
    /// Returns the IDs of the valid operations.
    QByteArrayList operationIds() const;

private:
    struct Element
    {
        QString operationId; ///< as sent by the client; null if missing
        RecordId recordId;
        /// The parsed operation, or the error response if the element is invalid.
        Result<RecordOperation, ServerResponse> operation;
    };

    /// Has the parameters of IdempotencyGate::execute().
    using OperationRunner =
        std::function<OperationResult(const RecordOperation &, const std::optional<Problem> &)>;

    static Element parseElement(const Schema &schema, const BatchElement &element);
    /// Returns one result for each element. Calls \p run for each valid operation that has no response in
    /// \p rejections.
    std::vector<OperationResult> executeElements(const std::vector<std::optional<ServerResponse>> &rejections,
                                                 const OperationRunner &run) const;
    /// Returns true if the response contains a BatchConfirmation instead of the body of \p result.
    bool isConfirmation(const OperationResult &result) const
    {
        return m_prefersMinimalResults && result.changeNumber != 0;
    }
    BatchResult toResult(const Element &element, const OperationResult &result) const;

    std::vector<Element> m_elements;
    bool m_prefersMinimalResults = false;
};

} // namespace daybook::server
