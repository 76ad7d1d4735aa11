#include "sync/network/responseclassifier.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/configmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/rules.h"
#include "sync/network/errorreason.h"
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
/// The content of a response, or the reason why the response is invalid.
template<typename T>
using Validated = Result<T, RuleViolation>;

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

ClassifiedResponse unexpectedResponse(const TransportReply &reply, const RuleViolation &violation)
{
    return makeResponse(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply,
                        violation.toText(reply.status));
}

/// Explains why the complete \p reply is not an error from a Daybook server. \p collection is the collection
/// of the request, if there is one.
RuleViolation errorViolation(const TransportReply &reply, const Collection &collection)
{
    const QLatin1StringView violated = hasProtocolHeader(reply) ? rule::errorFormat : rule::protocolHeader;
    if (reply.status >= 300 && reply.status < 400)
        return {violated, u"redirects are not followed"_s};
    if (!hasProtocolHeader(reply))
        return {violated, u"the header Daybook-Protocol is missing, so the response may be from a proxy"_s};
    QString error = u"the response does not match the request"_s;
    if (reply.status >= 400)
        decodeProblem(reply.body, reply.status, collection, &error);
    return {violated, error};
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

QString formatProblemDetail(const TransportReply &reply, const QString &detail,
                            const QList<ValidationError> &members)
{
    QStringList parts{detail.isEmpty() ? errorReason(reply.body) : detail};
    parts.removeAll(QString());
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
std::optional<ClassifiedResponse>
classifyServerError(const TransportReply &reply, const std::optional<Problem> &problem, bool isRecordRequest)
{
    if (problem) {
        const ProblemInfo &codeInfo = problemInfo(problem->code);
        return classifyErrorCode(reply, codeInfo.name,
                                 formatProblemDetail(reply, problem->detail, problem->errors),
                                 codeInfo.retryable);
    }
    if (!hasProtocolHeader(reply))
        return std::nullopt;
    if (const auto unknown = decodeUnknownProblem(reply.body, reply.status))
        return classifyErrorCode(reply, unknown->code, formatProblemDetail(reply, {}, unknown->errors),
                                 unknown->retryable);
    // These statuses need no code, because they imply nothing about the state of a record.
    if (reply.status == 401)
        return classifyErrorCode(reply, problemInfo(ProblemCode::Unauthenticated).name,
                                 errorReason(reply.body), false);
    if (isRecordRequest && (reply.status == 400 || reply.status == 422))
        return classifyErrorCode(reply, problemInfo(ProblemCode::ValidationFailed).name,
                                 errorReason(reply.body), false);
    return std::nullopt;
}

/// Classifies a \p reply that is not a success. \p collection has a name only for a record request.
ClassifiedResponse classifyError(const TransportReply &reply, const std::optional<Problem> &problem,
                                 Instant now, const Collection &collection = {})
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
    const auto rejection = classifyServerError(reply, problem, !collection.name.isEmpty());
    const ClassifiedResponse response =
        rejection ? *rejection : unexpectedResponse(reply, errorViolation(reply, collection));
    const bool inProgress = problem && problem->code == ProblemCode::OperationInProgress;
    const bool isDisabled = problem && problem->code == ProblemCode::AccountDisabled;
    if (inProgress || isDisabled || isThrottlingStatus(reply.status) || (rejection && delay)) {
        ClassifiedResponse deferred = response;
        deferred.kind = inProgress ? Kind::InProgress : Kind::Throttled;
        deferred.outcome.result = AttemptResult::Deferred;
        deferred.outcome.countsTowardBackoff = !isDisabled;
        if (delay > Milliseconds(0))
            deferred.retryAfter = delay;
        else if (isDisabled)
            deferred.retryAfter = disabledAccountRetryDelay;
        return deferred;
    }
    return response;
}

/// Returns the version in the ETag. Ignores the weakness prefix (RFC 9110, section 8.8.3), which a proxy may
/// add.
Validated<qint64> versionInEntityTag(const TransportReply &reply)
{
    const std::optional<QByteArray> value = reply.header("ETag");
    if (!value)
        return RuleViolation{rule::versions, u"the ETag is missing"_s};
    const QByteArray tag = value->startsWith("W/") ? value->mid(2) : *value;
    const qint64 version = tag.size() > 2 ? tag.mid(1, tag.size() - 2).toLongLong() : 0;
    if (tag != versionTag(version))
        return RuleViolation{rule::versions, u"the ETag is not a version in double quotes"_s};
    return version;
}

/// Returns a violation unless executing \p operation can result in \p status.
std::optional<RuleViolation> checkSuccessStatus(const Operation &operation, int status)
{
    const auto violation = [](const QString &reason) { return RuleViolation{rule::recordResponse, reason}; };
    if (operation.type == OperationType::Create && status != 200 && status != 201)
        return violation(u"a create requires the status 200 or 201"_s);
    if (operation.type == OperationType::Update && status != 200)
        return violation(u"an update requires the status 200"_s);
    if (operation.type == OperationType::Delete && status != 204)
        return violation(u"a deletion requires the status 204"_s);
    return std::nullopt;
}

/// Returns a violation unless executing \p operation can result in \p status and \p version.
std::optional<RuleViolation> checkSuccess(const Operation &operation, int status, qint64 version)
{
    // Any later version is valid, because a restored server skips versions.
    if (const qint64 base = operation.baseVersion.value_or(0); version <= base)
        return RuleViolation{rule::versions,
                             u"the version %1 is not greater than %2"_s.arg(version).arg(base)};
    return checkSuccessStatus(operation, status);
}

/// Returns the fields that the server has stored for the create or update \p operation as \p version.
Validated<Fields> acknowledgedFields(const Operation &operation, const TransportReply &reply, qint64 version)
{
    const Collection &collection = operation.collection;
    QString error;
    const std::optional<RecordResource> record = decodeRecord(collection, reply.body, &error);
    if (!record)
        return RuleViolation{rule::recordResponse, error};
    if (record->id != operation.recordId)
        return RuleViolation{rule::recordResponse, u"the record has another id"_s};
    if (record->version != version)
        return RuleViolation{rule::versions, u"the ETag differs from the version in the body"_s};
    const Fields sent = operation.fields.value_or(Fields());
    if (record->fields == sent || differingFields(record->fields, sent).isEmpty())
        return record->fields;
    // The server erases the fields in the stored responses of a deleted record.
    if (record->fields.isEmpty() && isReplayed(reply))
        return sent;
    if (record->fields.isEmpty())
        return RuleViolation{rule::recordResponse, u"the record has no fields"_s};
    const UntranslatedErrors untranslated; // The reason is stored.
    if (const auto checked = collection.check(record->fields); !checked)
        return RuleViolation{rule::recordResponse, checked.error().detail};
    if (const auto limited = checkFieldLimits(collection, record->fields); !limited)
        return RuleViolation{rule::recordResponse, limited.error().detail};
    // A response may omit a field that the server has stored, and the next update would then remove it. So
    // only the feed removes a field.
    Fields completed = record->fields;
    for (const auto &[name, value] : sent) {
        if (!completed.contains(name))
            completed.set(name, value);
    }
    return collection.check(completed) && checkFieldLimits(collection, completed) ? completed : sent;
}

/// Returns the server state that \p operation produced as \p version.
ServerState stateAfterOperation(const Operation &operation, qint64 version)
{
    return {version, operation.fields.value_or(Fields()), operation.type == OperationType::Delete};
}

/// Returns the server state in the success response \p reply to \p operation.
Validated<ServerState> acknowledgedState(const Operation &operation, const TransportReply &reply)
{
    if (const auto violation = checkSuccessStatus(operation, reply.status))
        return *violation;
    TRY_ASSIGN(const qint64 version, versionInEntityTag(reply));
    if (const auto violation = checkSuccess(operation, reply.status, version))
        return *violation;
    if (operation.type == OperationType::Delete)
        return ServerState{version, {}, true};
    TRY_ASSIGN(const Fields fields, acknowledgedFields(operation, reply, version));
    return ServerState{version, fields, false};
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

/// Returns a violation unless \p problem can be the server's response to \p operation.
std::optional<RuleViolation> checkRejection(const Operation &operation, const Problem &problem)
{
    const bool isCreate = operation.type == OperationType::Create;
    const QLatin1StringView violated = isCreate ? rule::existingId : rule::staleVersion;
    // Tombstones have no id.
    const bool isLive = problem.current && !problem.current->deleted;
    if (isLive && problem.current->id != operation.recordId)
        return RuleViolation{violated, u"/current has another id"_s};
    if (isLive && (problem.code == ProblemCode::EntryNotFound || problem.code == ProblemCode::EntryDeleted))
        return RuleViolation{rule::errorFormat,
                             u"/current contradicts the code, because it is not deleted"_s};
    if (isCreate && problem.code == ProblemCode::VersionConflict)
        return RuleViolation{violated, u"a create conflicts with 409 CLIENT_ENTRY_ID_TAKEN"_s};
    if (!isCreate && problem.code == ProblemCode::ClientEntryIdTaken)
        return RuleViolation{violated, u"an update or a deletion conflicts with 412 VERSION_CONFLICT"_s};
    // A merge with such a state would repeat the same request without a pause.
    const qint64 base = operation.baseVersion.value_or(0);
    if (problem.current && problem.current->version < base)
        return RuleViolation{
            rule::versions,
            u"the current version %1 is less than %2"_s.arg(problem.current->version).arg(base)};
    return std::nullopt;
}

/// Returns true if the server has found \p operation invalid, and has not announced that it accepts its size.
bool isRejectedForSize(const Operation &operation, const TransportReply &reply)
{
    const bool isInvalid = reply.status == 400 || reply.status == 413 || reply.status == 422;
    return isInvalid && reply.completion == Completion::Complete && hasProtocolHeader(reply) &&
           exceedsRecordLimits(operation.collection, operation.fields.value_or(Fields()),
                               reply.header(header::recordLimits).value_or(QByteArray()));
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
        if (!problem.current) {
            const bool isCreate = operation.type == OperationType::Create;
            return unexpectedResponse(
                reply, {isCreate ? rule::existingId : rule::staleVersion, u"/current is required"_s});
        }
        return asConflict(rejected, toServerState(*problem.current));
    default: return rejected;
    }
}

/// Converts \p result to a standalone reply, which inherits the general headers of \p batchReply.
TransportReply toTransportReply(const BatchResult &result, const TransportReply &batchReply)
{
    TransportReply reply{Completion::Complete, result.status, result.headers, result.body, {}};
    for (const char *name : {header::protocol, header::recordLimits, "Date"})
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
    if (!operation.fields || fingerprint != operation.fingerprint.left(shortFingerprintBytes))
        return unexpectedResponse(toTransportReply(*result, batchReply),
                                  {rule::recordResponse, u"the fingerprint differs from the request"_s});
    if (const auto violation = checkSuccess(operation, result->status, version))
        return unexpectedResponse(toTransportReply(*result, batchReply), *violation);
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

/// Returns the page in the success response \p reply to a request with \p cursor.
Validated<ChangePage> readFeedPage(const Schema &schema, const TransportReply &reply, const QString &cursor)
{
    if (reply.status != 200)
        return RuleViolation{rule::feedPage, u"a page requires the status 200"_s};
    QString error;
    std::optional<ChangePage> page = decodeChangePage(schema, reply.body, &error);
    if (!page)
        return RuleViolation{rule::feedPage, error};
    if (page->nextCursor.isEmpty())
        return RuleViolation{rule::feedPage, u"/nextCursor is empty"_s};
    if (QUrl::toPercentEncoding(page->nextCursor).size() > maxCursorLength)
        return RuleViolation{rule::feedPage,
                             u"/nextCursor exceeds the limit of %1 characters"_s.arg(maxCursorLength)};
    if (page->hasMore && page->changes.empty())
        return RuleViolation{rule::feedPage, u"the page is empty although /hasMore is true"_s};
    if (page->hasMore && page->nextCursor == cursor)
        return RuleViolation{rule::feedOrder, u"/nextCursor does not advance although /hasMore is true"_s};
    return std::move(*page);
}

/// Classifies the success response \p reply to a request for the receipt of \p operation.
ClassifiedResponse classifyReceiptBody(const Operation &operation, const TransportReply &reply)
{
    QString error;
    const std::optional<Receipt> receipt = decodeReceipt(reply.body, &error);
    if (!receipt)
        return unexpectedResponse(reply, {rule::cancellation, error});
    if ((!receipt->recordId.isNull() && receipt->recordId != operation.recordId) ||
        receipt->operationType.value_or(operation.type) != operation.type)
        return unexpectedResponse(reply, {rule::cancellation, u"the receipt describes another operation"_s});
    if (receipt->status >= 400)
        return makeResponse(Kind::Rejected, AttemptResult::NotExecuted, reply, {}, {});
    if (const auto violation = checkSuccess(operation, receipt->status, receipt->version))
        return unexpectedResponse(reply, {rule::cancellation, u"in the receipt, "_s + violation->reason});
    ClassifiedResponse success =
        acknowledgedResponse(Kind::Acknowledged, reply, stateAfterOperation(operation, receipt->version));
    success.outcome.receiptStatus = receipt->status;
    return success;
}

bool isMissingRouteStatus(int status) { return status == 404 || status == 405 || status == 501; }

} // namespace

std::optional<ChangePage> parseChangePage(const Schema &schema, const TransportReply &reply,
                                          const QString &cursor)
{
    if (!isServerSuccess(reply))
        return std::nullopt;
    Validated<ChangePage> page = readFeedPage(schema, reply, cursor);
    return page ? std::optional(*std::move(page)) : std::nullopt;
}

ClassifiedResponse classifyFeedFailure(const Schema &schema, const TransportReply &reply,
                                       const QString &cursor, Instant now)
{
    if (isServerSuccess(reply)) {
        if (const Validated<ChangePage> page = readFeedPage(schema, reply, cursor); !page)
            return unexpectedResponse(reply, page.error());
    }
    return classifyFailure(reply, now);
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
        const Validated<ServerState> state = acknowledgedState(operation, reply);
        return state ? acknowledgedResponse(Kind::Acknowledged, reply, *state)
                     : unexpectedResponse(reply, state.error());
    }
    if (isRejectedForSize(operation, reply))
        return makeResponse(Kind::Rejected, AttemptResult::Rejected, reply, clientcode::exceedsServerLimit,
                            {});
    const std::optional<Problem> problem = decodeServerProblem(reply, operation.collection);
    if (const auto violation = problem ? checkRejection(operation, *problem) : std::nullopt)
        return unexpectedResponse(reply, *violation);
    if (problem && problem->code == ProblemCode::QuotaExceeded)
        return withoutBackoff(makeResponse(Kind::OverQuota, AttemptResult::Deferred, reply,
                                           problemInfo(problem->code).name, problem->detail));
    const ClassifiedResponse result = classifyError(reply, problem, now, operation.collection);
    if (problem && result.kind == Kind::Rejected)
        return classifyRecordRejection(operation, reply, *problem, result);
    return result;
}

bool isBatchRouteMissing(const TransportReply &reply)
{
    if (reply.completion != Completion::Complete)
        return false;
    // A server may validate a request before it looks up the route. Two codes are exceptions, because they
    // reject the content of a batch, so that a smaller batch can succeed.
    const std::optional<Problem> problem = decodeServerProblem(reply);
    if (problem &&
        (problem->code == ProblemCode::MalformedJson || problem->code == ProblemCode::ValidationFailed))
        return false;
    return isMissingRouteStatus(reply.status) || reply.status == 400 || reply.status == 422;
}

QList<ClassifiedResponse> classifyBatch(const QList<Lease> &leases, const TransportReply &reply, Instant now)
{
    const auto results = isServerOk(reply) ? decodeBatchResults(reply.body) : std::nullopt;
    if (!results) {
        ClassifiedResponse failure = classifyFailure(reply, now);
        const bool isUnexplained = failure.kind == Kind::Unexpected || failure.kind == Kind::ServerError;
        if (failure.kind == Kind::Rejected || (isUnexplained && isBatchRouteMissing(reply)))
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
    if (isServerSuccess(reply))
        return classifyReceiptBody(operation, reply);
    const std::optional<Problem> problem = decodeServerProblem(reply);
    ClassifiedResponse result = classifyError(reply, problem, now);
    const bool isUnknown = problem && problem->code == ProblemCode::OperationUnknown;
    if (!isUnknown && hasProtocolHeader(reply) && isMissingRouteStatus(reply.status)) {
        const QString reason = u"/v1/receipts must respond with a receipt or with 404 OPERATION_UNKNOWN"_s;
        result.outcome.errorDetail = RuleViolation{rule::cancellation, reason}.toText(reply.status);
    }
    if (result.kind != Kind::Rejected)
        return result;
    if (isUnknown)
        result.outcome.result = AttemptResult::NotExecuted;
    else // A rejected receipt request does not reveal the operation's outcome.
        result.kind = Kind::ServerError;
    return result;
}

} // namespace daybook
