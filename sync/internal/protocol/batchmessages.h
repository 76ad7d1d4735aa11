#pragma once

#include "sync/core/ids.h"
#include "sync/internal/protocol/jsonreader.h"

#include <memory>
#include <utility>
#include <vector>

namespace daybook {

constexpr int maximumBatchOperations = 100;
constexpr qint64 maximumBatchBytes = 1024 * 1024;

/// One operation in a `POST /v1/batch` request. It has the same parts as a single request.
struct BatchOperation
{
    QString operationId; ///< the idempotency key; null if absent
    QByteArray method;
    QByteArray path;
    QByteArray ifMatch = {}; ///< the If-Match value; null if absent
    QByteArray body = {};    ///< JSON; empty if absent

    bool operator==(const BatchOperation &) const = default;
};

/// A decoded element of a batch request. An invalid element does not affect the other elements.
struct BatchElement
{
    BatchOperation operation;
    RecordId recordId = {};              ///< the id in the body, even if the body is invalid; else null
    std::optional<Problem> problem = {}; ///< set if the element is invalid
    /// The parsed BatchOperation::body, or null if it is absent. Shares the tree of the whole batch.
    std::shared_ptr<const JsonValue> body = {};
};

QByteArray encodeBatch(const std::vector<BatchOperation> &operations);
/// Decodes a batch request. Returns a Problem only if the request as a whole is invalid.
Decoded<std::vector<BatchElement>> decodeBatch(const QByteArray &body);

/// The size of BatchConfirmation::fingerprint in bytes.
constexpr qsizetype shortFingerprintBytes = 8;

/// Confirms that the server has stored the content of an operation exactly as sent. See "Minimal results" in
/// protocol.md.
struct BatchConfirmation
{
    qint64 version = 0;
    qint64 changeNumber = 0; ///< the position of the write in the change feed
    QByteArray fingerprint;  ///< the start of the fingerprint of the request that the server received

    bool operator==(const BatchConfirmation &) const = default;
};

/// The result of one operation in a batch. It has the same parts as a single response.
struct BatchResult
{
    QString operationId; ///< null if the operation had no id
    int status = 0;
    QList<std::pair<QByteArray, QByteArray>> headers = {}; ///< includes Content-Type
    QByteArray body = {};                                  ///< JSON; empty if absent
    std::optional<BatchConfirmation> confirmation = {};    ///< if set, replaces the headers and the body

    bool operator==(const BatchResult &) const = default;
};

QByteArray encodeBatchResults(const std::vector<BatchResult> &results);
std::optional<std::vector<BatchResult>> decodeBatchResults(const QByteArray &body);

} // namespace daybook
