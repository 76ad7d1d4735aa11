#include "sync/network/responseclassifier.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/retryafter.h"
#include "sync/record/merge.h"

#include <QHash>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using Kind = ClassifiedResponse::Kind;
using Completion = TransportReply::Completion;

constexpr qsizetype maxErrorDetailLength = 500;
/// The interval between probes of a disabled account, unless the response has a Retry-After header.
constexpr Milliseconds disabledAccountRetryDelay = std::chrono::minutes(1);

bool isReplayed(const TransportReply &reply) { return reply.header(header::idempotentReplayed) == "true"; }

/// Returns true for statuses that pause the account, whether they come from the server or from a gateway.
bool isThrottlingStatus(int status)
{
    return status == 408 || status == 425 || status == 429 || status == 502 || status == 503 || status == 504;
}

ClassifiedResponse makeResponse(Kind kind, AttemptResult result, const TransportReply &reply, QString code,
                                const QString &detail)
{
    ClassifiedResponse response;
    response.kind = kind;
    response.outcome.result = result;
    response.outcome.httpStatus = reply.status;
    response.outcome.errorCode = std::move(code);
    response.outcome.errorDetail = detail.left(maxErrorDetailLength);
    response.outcome.replayed = isReplayed(reply);
    return response;
}

ClassifiedResponse withoutBackoff(ClassifiedResponse response)
{
    response.outcome.countsTowardBackoff = false;
    return response;
}

ClassifiedResponse acknowledgedResponse(Kind kind, const TransportReply &reply,
                                        std::optional<ServerState> serverState)
{
    ClassifiedResponse result = makeResponse(kind, AttemptResult::Acknowledged, reply, {}, {});
    result.serverState = std::move(serverState);
    return result;
}

QLatin1StringView notReachableErrorCode(const TransportReply &reply)
{
    if (!reply.untrustedCertificate)
        return reply.isProxyFailure ? clientcode::proxyFailed : clientcode::notReachable;
    if (reply.untrustedCertificate->hasChanged)
        return clientcode::certificateChanged;
    return clientcode::certificateUntrusted;
}

ClassifiedResponse classifyIncomplete(const TransportReply &reply)
{
    switch (reply.completion) {
    case Completion::NotConnected:
        return withoutBackoff(makeResponse(Kind::NotReachable, AttemptResult::NotReachable, reply,
                                           notReachableErrorCode(reply), reply.errorText));
    case Completion::Aborted:
        return withoutBackoff(
            makeResponse(Kind::Aborted, AttemptResult::Aborted, reply, clientcode::aborted, reply.errorText));
    case Completion::NoReply:
    case Completion::Complete: break;
    }
    if (reply.status != 0) // The response started but was truncated or too large.
        return makeResponse(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply,
                            reply.errorText);
    return makeResponse(Kind::Unknown, AttemptResult::Unknown, reply, clientcode::noReply, reply.errorText);
}

ClassifiedResponse unexpectedResponse(const TransportReply &reply)
{
    QString detail = u"HTTP %1, the response is not from a Daybook server"_s.arg(reply.status);
    if (reply.status >= 300 && reply.status < 400)
        detail = u"HTTP %1, redirects are not followed"_s.arg(reply.status);
    else if (hasProtocolHeader(reply))
        detail = u"HTTP %1, the response does not match the request"_s.arg(reply.status);
    return makeResponse(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply,
                        detail);
}

/// Treats the server as unreachable regardless of its response, so that the session and the queue stay.
ClassifiedResponse incompatibleServerResponse(const TransportReply &reply)
{
    const QString detail = errorDetail(
        QT_TRANSLATE_NOOP("Error", "The server has another major version. Update the application and the "
                                   "server to the same major version. Unsent changes stay on this device."));
    return withoutBackoff(makeResponse(Kind::NotReachable, AttemptResult::Unexpected, reply,
                                       clientcode::incompatibleServer, detail));
}

QString formatProblemDetail(const QString &detail, const QList<ValidationError> &members)
{
    QStringList parts{detail};
    for (const ValidationError &member : members)
        parts.append(member.pointer + u": "_s + member.detail);
    return parts.join(u"; "_s);
}

/// Classifies the errors that have the same meaning for every request. All other errors are Rejected.
ClassifiedResponse classifyErrorCode(const TransportReply &reply, const QString &code, const QString &detail,
                                     bool isRetryable)
{
    if (code == problemInfo(ProblemCode::AccountMismatch).name)
        return withoutBackoff(
            makeResponse(Kind::AccountMismatch, AttemptResult::Rejected, reply, code, detail));
    if (code == problemInfo(ProblemCode::HistoryDiverged).name)
        return withoutBackoff(
            makeResponse(Kind::HistoryDiverged, AttemptResult::Deferred, reply, code, detail));
    if (reply.status == 401)
        return withoutBackoff(
            makeResponse(Kind::SessionExpired, AttemptResult::AuthenticationFailed, reply, code, detail));
    if (reply.status == 424)
        return withoutBackoff(
            makeResponse(Kind::DependencyFailed, AttemptResult::Deferred, reply, code, detail));
    if (reply.status >= 500 || isRetryable)
        return makeResponse(Kind::ServerError, AttemptResult::ServerError, reply, code, detail);
    return makeResponse(Kind::Rejected, AttemptResult::Rejected, reply, code, detail);
}

/// Classifies a complete error response. \p problem is its decoded body if the error code is known.
/// \returns no value if the response is not an error from a Daybook server.
std::optional<ClassifiedResponse> classifyServerError(const TransportReply &reply,
                                                      const std::optional<Problem> &problem)
{
    if (problem) {
        const ProblemInfo &codeInfo = problemInfo(problem->code);
        return classifyErrorCode(reply, codeInfo.name, formatProblemDetail(problem->detail, problem->errors),
                                 codeInfo.retryable);
    }
    if (!hasProtocolHeader(reply))
        return std::nullopt;
    const auto unknown = decodeUnknownProblem(reply.body, reply.status);
    if (!unknown)
        return std::nullopt;
    return classifyErrorCode(reply, unknown->code, formatProblemDetail(unknown->detail, unknown->errors),
                             unknown->retryable);
}

ClassifiedResponse classifyError(const TransportReply &reply, const std::optional<Problem> &problem,
                                 Instant now)
{
    if (reply.completion != Completion::Complete)
        return classifyIncomplete(reply);
    if (reply.status == 407)
        return withoutBackoff(makeResponse(Kind::NotReachable, AttemptResult::NotReachable, reply,
                                           clientcode::proxyFailed,
                                           u"HTTP 407, the proxy requires authentication"_s));

    if (reply.header(header::protocol) && !hasProtocolHeader(reply))
        return incompatibleServerResponse(reply);

    const std::optional<Milliseconds> delay = retryAfter(reply, now);
    const std::optional<ClassifiedResponse> rejection = classifyServerError(reply, problem);
    const bool inProgress = problem && problem->code == ProblemCode::OperationInProgress;
    const bool isDisabled = problem && problem->code == ProblemCode::AccountDisabled;
    if (inProgress || isDisabled || isThrottlingStatus(reply.status) || (rejection && delay)) {
        ClassifiedResponse deferred = rejection ? *rejection : unexpectedResponse(reply);
        deferred.kind = inProgress ? Kind::InProgress : Kind::Throttled;
        deferred.outcome.result = AttemptResult::Deferred;
        deferred.outcome.countsTowardBackoff = !isDisabled;
        if (delay > Milliseconds(0))
            deferred.retryAfter = delay;
        else if (isDisabled)
            deferred.retryAfter = disabledAccountRetryDelay;
        return deferred;
    }
    return rejection ? *rejection : unexpectedResponse(reply);
}

/// Returns the ETag without the weakness prefix (RFC 9110, section 8.8.3), which a proxy may add.
QByteArray entityTag(const TransportReply &reply)
{
    const QByteArray tag = reply.header("ETag").value_or(QByteArray());
    return tag.startsWith("W/") ? tag.mid(2) : tag;
}

/// Returns true if executing \p operation can result in \p status and \p version.
bool isPossibleSuccess(const Operation &operation, int status, qint64 version)
{
    // Any later version is valid, because a restored server skips versions.
    if (version <= operation.baseVersion.value_or(0))
        return false;
    if (operation.type == OperationType::Delete)
        return status == 204;
    return status == 200 || (status == 201 && operation.type == OperationType::Create);
}

std::optional<ServerState> recordState(const Operation &operation, const TransportReply &reply)
{
    const Collection &collection = operation.collection;
    const std::optional<RecordResource> record = decodeRecord(collection, reply.body);
    if (!record || !operation.fields || record->id != operation.recordId ||
        entityTag(reply) != versionTag(record->version))
        return std::nullopt;
    ServerState state{record->version, *operation.fields, false};
    if (record->fields == state.fields)
        return state;
    // UTC offsets may differ, because the server ignores them when a create finds an existing record.
    const bool isSameContent = differingFields(record->fields, state.fields).isEmpty();
    // The server erases the fields in the stored responses of a deleted record.
    const bool isErased = isReplayed(reply) && record->fields.isEmpty();
    if (!isSameContent && !isErased)
        return std::nullopt;
    if (!isReplayed(reply))
        state.fields = record->fields;
    return state;
}

/// A 204 response has no body, so the ETag and Idempotent-Replayed headers must validate it.
std::optional<ServerState> deletedState(const TransportReply &reply)
{
    const QByteArray tag = entityTag(reply);
    const qint64 version = tag.size() > 2 ? tag.mid(1, tag.size() - 2).toLongLong() : 0;
    const bool hasReplayHeader = isReplayed(reply) || reply.header(header::idempotentReplayed) == "false";
    if (!hasReplayHeader || tag != versionTag(version))
        return std::nullopt;
    return ServerState{version, {}, true};
}

/// Returns the server state that \p operation produced as \p version.
ServerState stateAfterOperation(const Operation &operation, qint64 version)
{
    return {version, operation.fields.value_or(Fields()), operation.type == OperationType::Delete};
}

/// Returns the server state in a success response, or no value if the response does not match \p operation.
std::optional<ServerState> acknowledgedState(const Operation &operation, const TransportReply &reply)
{
    const auto state =
        operation.type == OperationType::Delete ? deletedState(reply) : recordState(operation, reply);
    if (!state || !isPossibleSuccess(operation, reply.status, state->version))
        return std::nullopt;
    return state;
}

ServerState toServerState(const CurrentRecord &current)
{
    return {current.version, current.fields, current.deleted};
}

/// Returns the tombstone in \p problem. If there is none, assumes the version after the operation's base
/// version.
ServerState tombstone(const Operation &operation, const Problem &problem)
{
    if (problem.current && problem.current->deleted)
        return toServerState(*problem.current);
    return {operation.baseVersion.value_or(0) + 1, {}, true};
}

/// Returns true if \p problem can be the server's response to \p operation. Versions are not compared,
/// because a restored server can report any version.
bool isPossibleRejection(const Operation &operation, const Problem &problem)
{
    // Tombstones have no id.
    const bool isLive = problem.current && !problem.current->deleted;
    if (isLive && problem.current->id != operation.recordId)
        return false;
    switch (problem.code) {
    case ProblemCode::EntryNotFound:
    case ProblemCode::EntryDeleted: return !isLive;
    case ProblemCode::VersionConflict: return operation.type != OperationType::Create;
    case ProblemCode::ClientEntryIdTaken: return operation.type == OperationType::Create;
    default: return true;
    }
}

ClassifiedResponse asConflict(ClassifiedResponse rejected, std::optional<ServerState> serverState)
{
    rejected.kind = Kind::Conflict;
    rejected.outcome.result = AttemptResult::Conflict;
    rejected.serverState = std::move(serverState);
    return rejected;
}

/// Refines \p rejected for the error codes that depend on the operation.
ClassifiedResponse classifyRecordRejection(const Operation &operation, const TransportReply &reply,
                                           const Problem &problem, ClassifiedResponse rejected)
{
    const bool isDelete = operation.type == OperationType::Delete;
    switch (problem.code) {
    case ProblemCode::OperationResultExpired:
        return acknowledgedResponse(Kind::ReceiptRequired, reply, std::nullopt);
    case ProblemCode::EntryNotFound:
        // Assume no version for a record that was never on this server. A later upload would reuse it.
        if (isDelete && operation.baseVersion == 0)
            return acknowledgedResponse(Kind::AlreadyDeleted, reply, ServerState{0, {}, true});
        if (isDelete)
            return acknowledgedResponse(Kind::AlreadyDeleted, reply, tombstone(operation, problem));
        return operation.type == OperationType::Update ? asConflict(rejected, std::nullopt) : rejected;
    case ProblemCode::EntryDeleted:
        if (isDelete)
            return acknowledgedResponse(Kind::AlreadyDeleted, reply, tombstone(operation, problem));
        return asConflict(rejected, tombstone(operation, problem));
    case ProblemCode::VersionConflict:
    case ProblemCode::ClientEntryIdTaken:
        // Merging and resolving both require the current server state.
        if (!problem.current)
            return unexpectedResponse(reply);
        return asConflict(rejected, toServerState(*problem.current));
    default: return rejected;
    }
}

/// Converts \p result to a standalone reply, which inherits the protocol and Date headers of \p batchReply.
TransportReply toTransportReply(const BatchResult &result, const TransportReply &batchReply)
{
    TransportReply reply{Completion::Complete, result.status, result.headers, result.body, {}};
    for (const char *name : {header::protocol, "Date"})
        if (const auto value = batchReply.header(name); value && !reply.header(name))
            reply.headers.emplaceBack(name, *value);
    return reply;
}

/// Classifies the \p result for \p operation in \p batchReply. \p result is null if it is missing.
ClassifiedResponse classifyResult(const Operation &operation, const BatchResult *result,
                                  const TransportReply &batchReply, Instant now)
{
    if (!result)
        return classifyResponse(operation, TransportReply(), now);
    if (!result->confirmation)
        return classifyResponse(operation, toTransportReply(*result, batchReply), now);
    const auto &[version, changeNumber, fingerprint] = *result->confirmation;
    if (!operation.fields || fingerprint != operation.fingerprint.left(shortFingerprintBytes) ||
        !isPossibleSuccess(operation, result->status, version))
        return unexpectedResponse(toTransportReply(*result, batchReply));
    ClassifiedResponse response =
        acknowledgedResponse(Kind::Acknowledged, {Completion::Complete, result->status, {}, {}, {}},
                             ServerState{version, *operation.fields, false});
    response.changeNumber = changeNumber;
    return response;
}

/// Makes the operation retry in a smaller batch without backoff. This also applies to an operation that needs
/// a receipt, because receipts are requested only for single requests.
ClassifiedResponse asBatchRejected(ClassifiedResponse response)
{
    response.kind = Kind::BatchRejected;
    response.outcome.result = AttemptResult::Deferred;
    return withoutBackoff(response);
}

} // namespace

std::optional<ChangePage> parseChangePage(const Schema &schema, const TransportReply &reply)
{
    auto page = isServerOk(reply) ? decodeChangePage(schema, reply.body) : std::nullopt;
    const bool makesNoProgress =
        page && (page->nextCursor.isEmpty() || (page->hasMore && page->changes.empty()));
    return makesNoProgress ? std::nullopt : std::move(page);
}

bool hasProtocolHeader(const TransportReply &reply)
{
    return reply.header(header::protocol) == protocolVersion;
}

bool isServerSuccess(const TransportReply &reply)
{
    return reply.completion == Completion::Complete && reply.status >= 200 && reply.status < 300 &&
           hasProtocolHeader(reply);
}

bool isServerOk(const TransportReply &reply) { return isServerSuccess(reply) && reply.status == 200; }

std::optional<Problem> decodeServerProblem(const TransportReply &reply, const Collection &collection)
{
    if (reply.completion != Completion::Complete || !hasProtocolHeader(reply))
        return std::nullopt;
    return decodeProblem(reply.body, reply.status, collection);
}

Checkpoint responseCheckpoint(const TransportReply &reply)
{
    return Checkpoint::fromText(reply.header(header::checkpoint).value_or(QByteArray()))
        .value_or(Checkpoint());
}

QList<Checkpoint> lostCheckpoints(const HistoryPosition &sent, const TransportReply &reply)
{
    QList<Checkpoint> lost = decodeCheckpoints(reply.header(header::lostCheckpoints).value_or(QByteArray()))
                                 .value_or(QList<Checkpoint>());
    lost.removeIf([&sent](const Checkpoint &checkpoint) { return !sent.checkpoints.contains(checkpoint); });
    return lost.isEmpty() ? sent.checkpoints : lost;
}

ClassifiedResponse classifyFailure(const TransportReply &reply, Instant now)
{
    return classifyError(reply, decodeServerProblem(reply), now);
}

ClassifiedResponse classifyResponse(const Operation &operation, const TransportReply &reply, Instant now)
{
    if (operation.cancelRequested)
        return classifyReceipt(operation, reply, now);
    if (isServerSuccess(reply)) {
        if (const std::optional<ServerState> serverState = acknowledgedState(operation, reply))
            return acknowledgedResponse(Kind::Acknowledged, reply, serverState);
    }
    const std::optional<Problem> problem = decodeServerProblem(reply, operation.collection);
    if (problem && !isPossibleRejection(operation, *problem))
        return unexpectedResponse(reply);
    if (problem && problem->code == ProblemCode::QuotaExceeded)
        return withoutBackoff(makeResponse(Kind::OverQuota, AttemptResult::Deferred, reply,
                                           problemInfo(problem->code).name, problem->detail));
    const ClassifiedResponse result = classifyError(reply, problem, now);
    if (problem && result.kind == Kind::Rejected)
        return classifyRecordRejection(operation, reply, *problem, result);
    return result;
}

QList<ClassifiedResponse> classifyBatch(const QList<Lease> &leases, const TransportReply &reply, Instant now)
{
    const auto results = isServerOk(reply) ? decodeBatchResults(reply.body) : std::nullopt;
    if (!results) {
        ClassifiedResponse failure = classifyFailure(reply, now);
        if (failure.kind == Kind::Rejected)
            failure = asBatchRejected(failure);
        return QList<ClassifiedResponse>(leases.size(), failure);
    }
    QHash<QString, const BatchResult *> resultsById;
    for (const BatchResult &result : *results)
        resultsById.insert(result.operationId, &result);
    QList<ClassifiedResponse> responses;
    responses.reserve(leases.size());
    bool hasProgress = false;
    for (const Lease &lease : leases) {
        const ClassifiedResponse response =
            classifyResult(lease.operation, resultsById.value(lease.operation.id.toString()), reply, now);
        // The server defers the remaining operations if the records in earlier results fill the response.
        const bool isResponseFull = hasProgress && response.kind == Kind::DependencyFailed;
        hasProgress |= response.serverState.has_value();
        if (isResponseFull || response.kind == Kind::ReceiptRequired)
            responses.append(asBatchRejected(response));
        else
            responses.append(response);
    }
    return responses;
}

ClassifiedResponse classifyReceipt(const Operation &operation, const TransportReply &reply, Instant now)
{
    const std::optional<Receipt> receipt = isServerSuccess(reply) ? decodeReceipt(reply.body) : std::nullopt;
    if (receipt && receipt->recordId == operation.recordId && receipt->operationType == operation.type) {
        if (isPossibleSuccess(operation, receipt->status, receipt->version)) {
            ClassifiedResponse success = acknowledgedResponse(
                Kind::Acknowledged, reply, stateAfterOperation(operation, receipt->version));
            success.outcome.receiptStatus = receipt->status;
            return success;
        }
        if (receipt->status >= 400)
            return makeResponse(Kind::Rejected, AttemptResult::NotExecuted, reply, {}, {});
    }
    const std::optional<Problem> problem = decodeServerProblem(reply);
    ClassifiedResponse result = classifyError(reply, problem, now);
    if (result.kind != Kind::Rejected)
        return result;
    if (problem && problem->code == ProblemCode::OperationUnknown)
        result.outcome.result = AttemptResult::NotExecuted;
    else // A rejected receipt request does not reveal the operation's outcome.
        result.kind = Kind::ServerError;
    return result;
}

} // namespace daybook
