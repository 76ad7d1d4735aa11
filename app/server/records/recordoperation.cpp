#include "app/server/records/recordoperation.h"

#include "app/server/common/crypto.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/fingerprint.h"
#include "sync/internal/protocol/jsonreader.h"
#include "sync/internal/protocol/membernames.h"

#include <algorithm>

namespace daybook::server {
namespace {

constexpr int maxKeyLength = 255;
constexpr int maxVersionDigits = 18; // fits in qint64

Problem makeProblem(ProblemCode code, const char *detail) { return {code, QString::fromLatin1(detail)}; }

bool isKeyCharacter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           (c != '\0' && QByteArrayView("._~:+/=-").contains(c));
}

/// Removes the enclosing double quotes, if any.
QByteArray unquoted(const QByteArray &text)
{
    const bool quoted = text.size() >= 2 && text.startsWith('"') && text.endsWith('"');
    return quoted ? text.mid(1, text.size() - 2) : text;
}

/// Accepts exactly one entity tag in the form that this server issues, such as `"3"`.
Decoded<qint64> parseIfMatch(const ServerRequest &request)
{
    const QList<QByteArray> lines = request.headerValues("If-Match");
    if (lines.isEmpty())
        return makeProblem(ProblemCode::PreconditionRequired,
                           "An If-Match header with the current version is required.");
    const QByteArray digits = unquoted(lines.first());
    const bool canonical = lines.size() == 1 && digits.size() + 2 == lines.first().size() &&
                           digits.size() <= maxVersionDigits &&
                           QByteArray::number(digits.toLongLong()) == digits;
    if (!canonical || digits.startsWith('-'))
        return makeProblem(ProblemCode::MalformedRequest,
                           "If-Match must be a single quoted version, such as \"3\".");
    return digits.toLongLong();
}

Decoded<RecordRequest> parseRecordBody(const Collection &collection, OperationType type,
                                       const ServerRequest &request, const JsonValue *parsedBody)
{
    if (type == OperationType::Delete) {
        if (!request.body.isEmpty())
            return makeProblem(ProblemCode::MalformedRequest, "A DELETE request must not have a body.");
        return RecordRequest{type, {}};
    }
    if (const auto problem = checkJsonContent(request))
        return *problem;
    TRY_ASSIGN(RecordRequest content, parsedBody ? decodeRecordRequest(collection, type, *parsedBody)
                                                 : decodeRecordRequest(collection, type, request.body));
    if (const auto problem = checkRecordRequest(collection, content))
        return *problem;
    return content;
}

/// Names \p collection in a \p problem with the fields of a record, if the server describes that collection.
/// Another application may have chosen the same name.
Problem withReservedName(Problem problem, const Collection &collection)
{
    const auto isFieldError = [](const ValidationError &error) {
        return error.pointer.startsWith(jsonPointerSegment(member::fields));
    };
    if (!collection.fields.isEmpty() && std::ranges::any_of(problem.errors, isFieldError))
        problem.detail =
            QStringLiteral("The collection \"%1\" is reserved for Daybook's own records, and this record is "
                           "not valid in it. Other applications must use another name")
                .arg(collection.name);
    return problem;
}

} // namespace

QByteArray RecordOperation::fingerprintWith(const Fields &fields) const
{
    return sha256(canonicalForm(collection, {request.type, request.id, fields}));
}

Decoded<RecordOperation> parseRecordOperation(const Collection &collection, OperationType type,
                                              const RecordId &pathId, const ServerRequest &request,
                                              const JsonValue *parsedBody)
{
    TRY_ASSIGN(const QByteArray key, parseIdempotencyKey(request));
    const Decoded<RecordRequest> body = parseRecordBody(collection, type, request, parsedBody);
    if (!body)
        return withReservedName(body.error(), collection);

    RecordOperation operation{key, collection, *body, {}};
    if (type != OperationType::Create) {
        operation.request.id = pathId;
        operation.expectedVersion = parseIfMatch(request);
    }
    operation.fingerprint = operation.fingerprintWith(operation.request.fields);
    return operation;
}

Decoded<QByteArray> parseIdempotencyKey(const ServerRequest &request)
{
    const QList<QByteArray> lines = request.headerValues(header::idempotencyKey);
    if (lines.isEmpty())
        return makeProblem(ProblemCode::IdempotencyKeyMissing, "An Idempotency-Key header is required.");
    const QByteArray key = unquoted(lines.first());
    const bool valid = lines.size() == 1 && !key.isEmpty() && key.size() <= maxKeyLength &&
                       std::all_of(key.begin(), key.end(), isKeyCharacter);
    if (!valid)
        return makeProblem(
            ProblemCode::IdempotencyKeyInvalid,
            "Idempotency-Key must appear once and have 1 to 255 characters from A-Z a-z 0-9 . _ ~ : + / = -");
    return key;
}

std::optional<Problem> checkJsonContent(const ServerRequest &request)
{
    const Problem unsupported =
        makeProblem(ProblemCode::UnsupportedMediaType, "Content-Type must be application/json in UTF-8.");
    const QList<QByteArray> lines = request.headerValues("Content-Type");
    if (lines.size() != 1)
        return unsupported;
    const QByteArrayList parts = lines.first().toLower().split(';');
    if (parts.first().trimmed() != jsonMediaType)
        return unsupported;
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const QByteArray parameter = parts[i].trimmed(); // may be empty (RFC 9110, 5.6.6)
        if (!parameter.isEmpty() && parameter != "charset=utf-8" && parameter != "charset=\"utf-8\"")
            return unsupported;
    }
    return std::nullopt;
}

} // namespace daybook::server
