#include "sync/client/retry/responseclassifier.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/client/retry/retryafter.h"
#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "sync/queue/payload.h"
#include "sync/testhooks/mutant.h"

namespace daybook {

namespace {

using Kind = Verdict::Kind;
using End = TransportReply::End;

constexpr qsizetype maximumDetail = 500;

bool isReplayed(const TransportReply &reply) { return reply.header(header::idempotentReplayed) == "true"; }

bool isSuccess(const TransportReply &reply)
{
    return reply.end == End::Complete && reply.status >= 200 && reply.status < 300;
}

/// These block the account whoever says them: a gateway is as overloaded as the server behind it.
bool isBlockingStatus(int status)
{
    return status == 408 || status == 425 || status == 429 || status == 502 || status == 503 || status == 504;
}

Verdict verdict(Kind kind, AttemptResult result, const TransportReply &reply, QString code,
                const QString &detail)
{
    Verdict verdict;
    verdict.kind = kind;
    verdict.end.result = result;
    verdict.end.httpStatus = reply.status;
    verdict.end.errorCode = std::move(code);
    verdict.end.errorDetail = detail.left(maximumDetail);
    verdict.end.replayed = isReplayed(reply);
    return verdict;
}

Verdict uncharged(Verdict verdict)
{
    verdict.end.charged = false;
    return verdict;
}

Verdict confirmed(Kind kind, const TransportReply &reply, std::optional<ServerState> server)
{
    Verdict result = verdict(kind, AttemptResult::Confirmed, reply, {}, {});
    result.server = std::move(server);
    return result;
}

QLatin1StringView whyNotReachable(const TransportReply &reply)
{
    if (!reply.untrusted)
        return clientcode::notReachable;
    return reply.untrusted->hasChanged ? clientcode::certificateChanged : clientcode::certificateUntrusted;
}

Verdict incomplete(const TransportReply &reply)
{
    switch (reply.end) {
    case End::NotConnected:
        return uncharged(verdict(Kind::NotReachable, AttemptResult::NotReachable, reply,
                                 whyNotReachable(reply), reply.errorText));
    case End::Aborted:
        return uncharged(
            verdict(Kind::Aborted, AttemptResult::Aborted, reply, clientcode::aborted, reply.errorText));
    case End::NoReply:
    case End::Complete: break;
    }
    if (reply.status != 0) // it began to answer: what is cut or endless is no answer of this server
        return verdict(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply,
                       reply.errorText);
    return verdict(Kind::Unknown, AttemptResult::Unknown, reply, clientcode::noReply, reply.errorText);
}

Verdict foreign(const TransportReply &reply)
{
    QString detail = QStringLiteral("HTTP %1, not an answer of a Daybook server").arg(reply.status);
    if (reply.status >= 300 && reply.status < 400)
        detail = QStringLiteral("HTTP %1, a redirect, which is not followed").arg(reply.status);
    else if (speaksProtocol(reply))
        detail = QStringLiteral("HTTP %1, the response does not match the request").arg(reply.status);
    return verdict(Kind::Unexpected, AttemptResult::Unexpected, reply, clientcode::unexpectedReply, detail);
}

QString describe(const QString &detail, const QList<ProblemMember> &members)
{
    QStringList parts{detail};
    for (const ProblemMember &member : members)
        parts.append(member.pointer + QStringLiteral(": ") + member.detail);
    return parts.join(QStringLiteral("; "));
}

/// Refusals that mean the same for every request; what is left is Refused.
Verdict refusal(const TransportReply &reply, const QString &code, const QString &detail, bool isRetryable)
{
    if (code == info(ProblemCode::AccountMismatch).name)
        return uncharged(verdict(Kind::AccountMismatch, AttemptResult::Refused, reply, code, detail));
    if (reply.status == 401)
        return uncharged(verdict(Kind::SessionExpired, AttemptResult::SessionRefused, reply, code, detail));
    if (reply.status == 424)
        return uncharged(verdict(Kind::NotExecuted, AttemptResult::NotNow, reply, code, detail));
    if (reply.status >= 500 || isRetryable)
        return verdict(Kind::ServerError, AttemptResult::ServerError, reply, code, detail);
    return verdict(Kind::Refused, AttemptResult::Refused, reply, code, detail);
}

/// Classifies a complete error response. \p problem is its decoded body if the error code is known.
/// \returns no value if the response is not an error from a Daybook server.
std::optional<Verdict> serverRejection(const TransportReply &reply, const std::optional<Problem> &problem)
{
    if (problem) {
        const ProblemInfo &known = info(problem->code);
        return refusal(reply, known.name, describe(problem->detail, problem->members), known.retryable);
    }
    const auto unknown =
        speaksProtocol(reply) ? decodeUnknownProblem(reply.body, reply.status) : std::nullopt;
    if (!unknown)
        return std::nullopt;
    return refusal(reply, unknown->code, describe(unknown->detail, unknown->members), unknown->retryable);
}

std::optional<Problem> ownProblem(const TransportReply &reply)
{
    if (isMutant(Mutant::ForeignRefusalBelieved) && reply.status == 403)
        return Problem{ProblemCode::Forbidden};
    if (reply.end != End::Complete || !speaksProtocol(reply))
        return std::nullopt;
    return decodeProblem(reply.body, reply.status);
}

Verdict failure(const TransportReply &reply, const std::optional<Problem> &problem, Instant now)
{
    if (reply.end != End::Complete)
        return incomplete(reply);
    if (reply.status == 407)
        return uncharged(verdict(Kind::NotReachable, AttemptResult::NotReachable, reply,
                                 clientcode::notReachable,
                                 QStringLiteral("HTTP 407, the proxy asks for a sign-in")));

    const std::optional<Milliseconds> wait = retryAfter(reply, now);
    const std::optional<Verdict> rejection = serverRejection(reply, problem);
    const bool inProgress = problem && problem->code == ProblemCode::OperationInProgress;
    if (inProgress || isBlockingStatus(reply.status) || (rejection && wait)) {
        Verdict notNow = rejection ? *rejection : foreign(reply);
        notNow.kind = inProgress ? Kind::InProgress : Kind::AccountBlocked;
        notNow.end.result = AttemptResult::NotNow;
        notNow.end.charged = true;
        if (wait > Milliseconds(0))
            notNow.retryAfter = wait;
        return notNow;
    }
    return rejection ? *rejection : foreign(reply);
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

/// Compares like the server's fingerprint, which ignores the UTC offset.
bool hasSameContent(EntryFields received, const EntryFields &expected)
{
    received.recordedAt.utcOffset = expected.recordedAt.utcOffset;
    return received == expected;
}

std::optional<ServerState> entryState(const Operation &operation, const TransportReply &reply)
{
    const std::optional<EntryResource> entry = decodeEntry(reply.body);
    const auto sent = payloadFields(operation);
    if (!entry || !sent || entry->clientEntryId != operation.entryId ||
        entityTag(reply) != versionTag(entry->version))
        return std::nullopt;
    // After an entry is deleted, the server clears its value, category and note in stored responses.
    const bool isBlankReplay =
        isReplayed(reply) && hasSameContent(entry->fields, {{}, sent->recordedAt, {}, {}});
    if (!isBlankReplay && !hasSameContent(entry->fields, *sent))
        return std::nullopt;
    return ServerState{entry->entryId, entry->version, isReplayed(reply) ? *sent : entry->fields, false};
}

/// 204 has no body to tell a Daybook server by; its two headers do instead.
std::optional<ServerState> deletedState(const TransportReply &reply)
{
    const QByteArray tag = entityTag(reply);
    const qint64 version = tag.size() > 2 ? tag.mid(1, tag.size() - 2).toLongLong() : 0;
    const bool isStored = isReplayed(reply) || reply.header(header::idempotentReplayed) == "false";
    if (!isStored || tag != versionTag(version))
        return std::nullopt;
    return ServerState{{}, version, {}, true};
}

/// What the operation made of its entry.
ServerState stateAfter(const Operation &operation, qint64 version)
{
    const bool deletes = operation.type == OperationType::DeleteEntry;
    return {{}, version, deletes ? EntryFields() : payloadFields(operation).value(), deletes};
}

/// What the server has now, in an answer that reports success.
std::optional<ServerState> confirmedState(const Operation &operation, const TransportReply &reply)
{
    const auto state =
        operation.type == OperationType::DeleteEntry ? deletedState(reply) : entryState(operation, reply);
    return state && isPossibleSuccess(operation, reply.status, state->version) ? state : std::nullopt;
}

ServerState stateOf(const CurrentEntry &current)
{
    return {current.entryId, current.version, current.fields, current.deleted};
}

/// The server has the entry no more and may not say since which version: later than what the operation knew.
ServerState tombstone(const Operation &operation, const Problem &problem)
{
    if (problem.current && problem.current->deleted)
        return stateOf(*problem.current);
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

Verdict conflict(Verdict refused, std::optional<ServerState> server)
{
    refused.kind = Kind::Conflict;
    refused.end.result = AttemptResult::Conflict;
    refused.server = std::move(server);
    return refused;
}

/// The refusals that mean something of their own to an operation on an entry.
Verdict judge(const Operation &operation, const TransportReply &reply, const Problem &problem,
              Verdict refused)
{
    const bool isDelete = operation.type == OperationType::DeleteEntry;
    switch (problem.code) {
    case ProblemCode::OperationResultExpired: return confirmed(Kind::AskReceipt, reply, std::nullopt);
    case ProblemCode::EntryNotFound:
        if (isDelete)
            return confirmed(Kind::DoneOnServer, reply, tombstone(operation, problem));
        return operation.type == OperationType::UpdateEntry ? conflict(refused, std::nullopt) : refused;
    case ProblemCode::EntryDeleted:
        if (isDelete)
            return confirmed(Kind::DoneOnServer, reply, tombstone(operation, problem));
        return conflict(refused, tombstone(operation, problem));
    case ProblemCode::VersionConflict:
    case ProblemCode::ClientEntryIdTaken:
        // Without the entry as it is now nothing can be merged or decided.
        return problem.current ? conflict(refused, stateOf(*problem.current)) : foreign(reply);
    default: return refused;
    }
}

} // namespace

bool speaksProtocol(const TransportReply &reply) { return reply.header(header::protocol).has_value(); }

Verdict classifyFailure(const TransportReply &reply, Instant now)
{
    return failure(reply, ownProblem(reply), now);
}

Verdict classify(const Operation &operation, const TransportReply &reply, Instant now)
{
    if (operation.discardWanted)
        return classifyReceipt(operation, reply, now);
    if (isSuccess(reply) && speaksProtocol(reply)) {
        if (const std::optional<ServerState> server = confirmedState(operation, reply))
            return confirmed(Kind::Confirmed, reply, server);
    }
    const std::optional<Problem> problem = ownProblem(reply);
    if (problem && !isPossibleRejection(operation, *problem))
        return foreign(reply);
    const Verdict result = failure(reply, problem, now);
    return problem && result.kind == Kind::Refused ? judge(operation, reply, *problem, result) : result;
}

Verdict classifyReceipt(const Operation &operation, const TransportReply &reply, Instant now)
{
    const bool isAnswer = isSuccess(reply) && speaksProtocol(reply);
    const std::optional<Receipt> receipt = isAnswer ? decodeReceipt(reply.body) : std::nullopt;
    if (receipt && receipt->clientEntryId == operation.entryId && receipt->operationType == operation.type) {
        if (isPossibleSuccess(operation, receipt->status, receipt->version)) {
            Verdict success = confirmed(Kind::Confirmed, reply, stateAfter(operation, receipt->version));
            success.end.receiptStatus = receipt->status;
            return success;
        }
        if (receipt->status >= 400)
            return verdict(Kind::Refused, AttemptResult::Absent, reply, {}, {});
    }
    const std::optional<Problem> problem = ownProblem(reply);
    Verdict result = failure(reply, problem, now);
    if (result.kind != Kind::Refused)
        return result;
    if (problem && problem->code == ProblemCode::OperationUnknown)
        result.end.result = AttemptResult::Absent;
    else // a refused question is no answer
        result.kind = Kind::ServerError;
    return result;
}

} // namespace daybook
