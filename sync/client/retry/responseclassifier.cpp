#include "sync/client/retry/responseclassifier.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/client/retry/retryafter.h"
#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "sync/queue/payload.h"
#include "sync/testhooks/mutant.h"

namespace daybook {

namespace {

using Kind = ClassifiedResponse::Kind;
using Completion = TransportReply::Completion;

constexpr qsizetype maxErrorDetailLength = 500;

bool isReplayed(const TransportReply &reply) { return reply.header(header::idempotentReplayed) == "true"; }

bool isSuccess(const TransportReply &reply)
{
    return reply.completion == Completion::Complete && reply.status >= 200 && reply.status < 300;
}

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
        return clientcode::notReachable;
    return reply.untrustedCertificate->hasChanged ? clientcode::certificateChanged
                                                  : clientcode::certificateUntrusted;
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
    QString detail = QStringLiteral("HTTP %1, the response is not from a Daybook server").arg(reply.status);
    if (reply.status >= 300 && reply.status < 400)
        detail = QStringLiteral("HTTP %1, redirects are not followed").arg(reply.status);
    else if (hasProtocolHeader(reply))
        detail = QStringLiteral("HTTP %1, the response does not match the request").arg(reply.status);
    return makeResponse(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply,
                        detail);
}

QString formatProblemDetail(const QString &detail, const QList<ValidationError> &members)
{
    QStringList parts{detail};
    for (const ValidationError &member : members)
        parts.append(member.pointer + QStringLiteral(": ") + member.detail);
    return parts.join(QStringLiteral("; "));
}

/// Classifies the errors that have the same meaning for every request. All other errors are Rejected.
ClassifiedResponse classifyErrorCode(const TransportReply &reply, const QString &code, const QString &detail,
                                     bool isRetryable)
{
    if (code == problemInfo(ProblemCode::AccountMismatch).name)
        return withoutBackoff(
            makeResponse(Kind::AccountMismatch, AttemptResult::Rejected, reply, code, detail));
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
    const auto unknown =
        hasProtocolHeader(reply) ? decodeUnknownProblem(reply.body, reply.status) : std::nullopt;
    if (!unknown)
        return std::nullopt;
    return classifyErrorCode(reply, unknown->code, formatProblemDetail(unknown->detail, unknown->errors),
                             unknown->retryable);
}

std::optional<Problem> decodeServerProblem(const TransportReply &reply)
{
    if (isMutant(Mutant::ProxyRejectionTrusted) && reply.status == 403)
        return Problem{ProblemCode::Forbidden};
    if (reply.completion != Completion::Complete || !hasProtocolHeader(reply))
        return std::nullopt;
    return decodeProblem(reply.body, reply.status);
}

ClassifiedResponse classifyError(const TransportReply &reply, const std::optional<Problem> &problem,
                                 Instant now)
{
    if (reply.completion != Completion::Complete)
        return classifyIncomplete(reply);
    if (reply.status == 407)
        return withoutBackoff(makeResponse(Kind::NotReachable, AttemptResult::NotReachable, reply,
                                           clientcode::notReachable,
                                           QStringLiteral("HTTP 407, the proxy requires authentication")));

    const std::optional<Milliseconds> delay = retryAfter(reply, now);
    const std::optional<ClassifiedResponse> rejection = classifyServerError(reply, problem);
    const bool inProgress = problem && problem->code == ProblemCode::OperationInProgress;
    if (inProgress || isThrottlingStatus(reply.status) || (rejection && delay)) {
        ClassifiedResponse deferred = rejection ? *rejection : unexpectedResponse(reply);
        deferred.kind = inProgress ? Kind::InProgress : Kind::Throttled;
        deferred.outcome.result = AttemptResult::Deferred;
        deferred.outcome.countsTowardBackoff = true;
        if (delay > Milliseconds(0))
            deferred.retryAfter = delay;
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
    if (operation.type == OperationType::DeleteEntry)
        return status == 204;
    return status == 200 || (status == 201 && operation.type == OperationType::CreateEntry);
}

/// Returns true if the fields are equal apart from the UTC offset, which the server's fingerprint ignores.
bool hasSameContent(EntryFields received, const EntryFields &expected)
{
    received.recordedAt.utcOffset = expected.recordedAt.utcOffset;
    return received == expected;
}

std::optional<ServerState> entryState(const Operation &operation, const TransportReply &reply)
{
    const std::optional<EntryResource> entry = decodeEntry(reply.body);
    const auto sentFields = payloadFields(operation);
    if (!entry || !sentFields || entry->clientEntryId != operation.entryId ||
        entityTag(reply) != versionTag(entry->version))
        return std::nullopt;
    // After an entry is deleted, the server clears its value, category and note in stored responses.
    const bool isBlankReplay =
        isReplayed(reply) && hasSameContent(entry->fields, {{}, sentFields->recordedAt, {}, {}});
    if (!isBlankReplay && !hasSameContent(entry->fields, *sentFields))
        return std::nullopt;
    return ServerState{entry->entryId, entry->version, isReplayed(reply) ? *sentFields : entry->fields,
                       false};
}

/// A 204 response has no body, so the ETag and Idempotent-Replayed headers must validate it.
std::optional<ServerState> deletedState(const TransportReply &reply)
{
    const QByteArray tag = entityTag(reply);
    const qint64 version = tag.size() > 2 ? tag.mid(1, tag.size() - 2).toLongLong() : 0;
    const bool hasReplayHeader = isReplayed(reply) || reply.header(header::idempotentReplayed) == "false";
    if (!hasReplayHeader || tag != versionTag(version))
        return std::nullopt;
    return ServerState{{}, version, {}, true};
}

/// Returns the server state that \p operation produced as \p version.
ServerState stateAfterOperation(const Operation &operation, qint64 version)
{
    const bool deletes = operation.type == OperationType::DeleteEntry;
    return {{}, version, deletes ? EntryFields() : payloadFields(operation).value(), deletes};
}

/// Returns the server state in a success response, or no value if the response does not match \p operation.
std::optional<ServerState> acknowledgedState(const Operation &operation, const TransportReply &reply)
{
    const auto state =
        operation.type == OperationType::DeleteEntry ? deletedState(reply) : entryState(operation, reply);
    return state && isPossibleSuccess(operation, reply.status, state->version) ? state : std::nullopt;
}

ServerState toServerState(const CurrentEntry &current)
{
    return {current.entryId, current.version, current.fields, current.deleted};
}

/// Returns the tombstone in \p problem. If there is none, assumes the version after the operation's base
/// version.
ServerState tombstone(const Operation &operation, const Problem &problem)
{
    if (problem.current && problem.current->deleted)
        return toServerState(*problem.current);
    return {{}, operation.baseVersion.value_or(0) + 1, {}, true};
}

/// Returns true if \p problem can be the server's response to \p operation. Versions are not compared,
/// because a restored server can report any version.
bool isPossibleRejection(const Operation &operation, const Problem &problem)
{
    // Tombstones have no id.
    const bool isLive = problem.current && !problem.current->deleted;
    if (isLive && problem.current->clientEntryId != operation.entryId)
        return false;
    switch (problem.code) {
    case ProblemCode::EntryNotFound:
    case ProblemCode::EntryDeleted: return !isLive;
    case ProblemCode::VersionConflict: return operation.type != OperationType::CreateEntry;
    case ProblemCode::ClientEntryIdTaken: return operation.type == OperationType::CreateEntry;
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

/// Refines \p rejected for the error codes that depend on the operation type.
ClassifiedResponse classifyEntryRejection(const Operation &operation, const TransportReply &reply,
                                          const Problem &problem, ClassifiedResponse rejected)
{
    const bool isDelete = operation.type == OperationType::DeleteEntry;
    switch (problem.code) {
    case ProblemCode::OperationResultExpired:
        return acknowledgedResponse(Kind::ReceiptRequired, reply, std::nullopt);
    case ProblemCode::EntryNotFound:
        if (isDelete)
            return acknowledgedResponse(Kind::AlreadyDeleted, reply, tombstone(operation, problem));
        return operation.type == OperationType::UpdateEntry ? asConflict(rejected, std::nullopt) : rejected;
    case ProblemCode::EntryDeleted:
        if (isDelete)
            return acknowledgedResponse(Kind::AlreadyDeleted, reply, tombstone(operation, problem));
        return asConflict(rejected, tombstone(operation, problem));
    case ProblemCode::VersionConflict:
    case ProblemCode::ClientEntryIdTaken:
        // Merging and resolving both require the current server state.
        return problem.current ? asConflict(rejected, toServerState(*problem.current))
                               : unexpectedResponse(reply);
    default: return rejected;
    }
}

} // namespace

bool hasProtocolHeader(const TransportReply &reply) { return reply.header(header::protocol).has_value(); }

ClassifiedResponse classifyFailure(const TransportReply &reply, Instant now)
{
    return classifyError(reply, decodeServerProblem(reply), now);
}

ClassifiedResponse classifyResponse(const Operation &operation, const TransportReply &reply, Instant now)
{
    if (operation.cancelRequested)
        return classifyReceipt(operation, reply, now);
    if (isSuccess(reply) && hasProtocolHeader(reply)) {
        if (const std::optional<ServerState> serverState = acknowledgedState(operation, reply))
            return acknowledgedResponse(Kind::Acknowledged, reply, serverState);
    }
    const std::optional<Problem> problem = decodeServerProblem(reply);
    if (problem && !isPossibleRejection(operation, *problem))
        return unexpectedResponse(reply);
    const ClassifiedResponse result = classifyError(reply, problem, now);
    return problem && result.kind == Kind::Rejected
               ? classifyEntryRejection(operation, reply, *problem, result)
               : result;
}

ClassifiedResponse classifyReceipt(const Operation &operation, const TransportReply &reply, Instant now)
{
    const bool isServerResponse = isSuccess(reply) && hasProtocolHeader(reply);
    const std::optional<Receipt> receipt = isServerResponse ? decodeReceipt(reply.body) : std::nullopt;
    if (receipt && receipt->clientEntryId == operation.entryId && receipt->operationType == operation.type) {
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
