#include "sync/internal/protocol/problem.h"

#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/protocol/recordcodec.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView typePrefix("urn:daybook:problem:");

using enum ProblemCode;

/// Indexed by ProblemCode.
constexpr auto problems = std::to_array<ProblemInfo>({
    {IdempotencyKeyMissing, "IDEMPOTENCY_KEY_MISSING"_L1, 400, "Idempotency-Key is missing"_L1, false},
    {IdempotencyKeyInvalid, "IDEMPOTENCY_KEY_INVALID"_L1, 400, "Idempotency-Key is not valid"_L1, false},
    {AccountHeaderMissing, "ACCOUNT_HEADER_MISSING"_L1, 400, "Daybook-Account is missing"_L1, false},
    {MalformedRequest, "MALFORMED_REQUEST"_L1, 400, "The request is malformed"_L1, false},
    {MalformedJson, "MALFORMED_JSON"_L1, 400, "The body is not JSON"_L1, false},
    {InvalidCursor, "INVALID_CURSOR"_L1, 400, "The cursor is not valid"_L1, false},
    {Unauthenticated, "UNAUTHENTICATED"_L1, 401, "Sign-in is required"_L1, false},
    {TokenExpired, "TOKEN_EXPIRED"_L1, 401, "The access token has expired"_L1, false},
    {InvalidCredentials, "INVALID_CREDENTIALS"_L1, 401, "The username or password is incorrect"_L1, false},
    {Forbidden, "FORBIDDEN"_L1, 403, "Not allowed"_L1, false},
    {AccountMismatch, "ACCOUNT_MISMATCH"_L1, 403, "The operation belongs to another account"_L1, false},
    {AccountDisabled, "ACCOUNT_DISABLED"_L1, 403, "The account is disabled"_L1, true},
    {RegistrationClosed, "REGISTRATION_CLOSED"_L1, 403, "Registration is closed"_L1, false},
    {InvitationInvalid, "INVITATION_INVALID"_L1, 403, "The invitation is not valid"_L1, false},
    {InvitationExpired, "INVITATION_EXPIRED"_L1, 403, "The invitation has expired"_L1, false},
    {InvitationUsed, "INVITATION_USED"_L1, 409, "The invitation has already been used"_L1, false},
    {EntryNotFound, "ENTRY_NOT_FOUND"_L1, 404, "The entry was not found"_L1, false},
    {OperationUnknown, "OPERATION_UNKNOWN"_L1, 404, "The operation was not found"_L1, false},
    {NotFound, "NOT_FOUND"_L1, 404, "The resource was not found"_L1, false},
    {MethodNotAllowed, "METHOD_NOT_ALLOWED"_L1, 405, "The method is not allowed"_L1, false},
    {RequestTimeout, "REQUEST_TIMEOUT"_L1, 408, "The request timed out"_L1, true},
    {IdempotencyKeyReused, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"_L1, 409,
     "The key was used for a different operation"_L1, false},
    {UsernameTaken, "USERNAME_TAKEN"_L1, 409, "The username is already taken"_L1, false},
    {OperationInProgress, "OPERATION_IN_PROGRESS"_L1, 409, "The operation is still running"_L1, true},
    {ClientEntryIdTaken, "CLIENT_ENTRY_ID_TAKEN"_L1, 409,
     "The entry already exists with different content"_L1, false},
    {HistoryDiverged, "HISTORY_DIVERGED"_L1, 409, "The server has been rolled back"_L1, false},
    {EntryDeleted, "ENTRY_DELETED"_L1, 410, "The entry is deleted"_L1, false},
    {CursorExpired, "CURSOR_EXPIRED"_L1, 410, "The cursor has expired"_L1, false},
    {OperationResultExpired, "OPERATION_RESULT_EXPIRED"_L1, 410,
     "The operation was executed, but its response has expired"_L1, false},
    {VersionConflict, "VERSION_CONFLICT"_L1, 412, "The entry version does not match"_L1, false},
    {PayloadTooLarge, "PAYLOAD_TOO_LARGE"_L1, 413, "The body is too large"_L1, false},
    {UriTooLong, "URI_TOO_LONG"_L1, 414, "The URI is too long"_L1, false},
    {UnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE"_L1, 415, "The body must be application/json"_L1, false},
    {HeadersTooLarge, "HEADERS_TOO_LARGE"_L1, 431, "The headers are too large"_L1, false},
    {ValidationFailed, "VALIDATION_FAILED"_L1, 422, "Validation failed"_L1, false},
    {InvalidCollection, "INVALID_COLLECTION"_L1, 400, "The collection name is not valid"_L1, false},
    {TooManyCollections, "TOO_MANY_COLLECTIONS"_L1, 422, "The account has too many collections"_L1, false},
    {SchemaVersionUnsupported, "SCHEMA_VERSION_UNSUPPORTED"_L1, 422, "The schema version is not supported"_L1,
     false},
    {DependencyFailed, "DEPENDENCY_FAILED"_L1, 424, "An earlier operation on the entry failed"_L1, true},
    {PreconditionRequired, "PRECONDITION_REQUIRED"_L1, 428, "If-Match is required"_L1, false},
    {RateLimited, "RATE_LIMITED"_L1, 429, "Too many requests"_L1, true},
    {InternalError, "INTERNAL_ERROR"_L1, 500, "Internal server error"_L1, true},
    {QuotaExceeded, "QUOTA_EXCEEDED"_L1, 507, "The account's storage is full"_L1, true},
    {StorageUnavailable, "STORAGE_UNAVAILABLE"_L1, 503, "The server's storage is not available"_L1, true},
});

constexpr bool isInOrder()
{
    for (std::size_t i = 0; i < problems.size(); ++i)
        if (static_cast<std::size_t>(problems[i].code) != i)
            return false;
    return problems.back().code == StorageUnavailable;
}
static_assert(isInOrder());

QByteArray encodeValidationError(const ValidationError &error)
{
    return JsonWriter().text("pointer"_L1, error.pointer).text("detail"_L1, error.detail).object();
}

QByteArray encodeCurrentRecord(const CurrentRecord &current)
{
    JsonWriter writer;
    if (current.deleted)
        return writer.number("version"_L1, current.version).boolean("deleted"_L1, true).object();
    writeResource(writer,
                  {current.id, current.version, current.fields, current.createdAt, current.updatedAt});
    return writer.boolean("deleted"_L1, false).object();
}

CurrentRecord readCurrentRecord(ObjectReader &members, const Collection &collection)
{
    if (members.optionalBoolean("deleted"_L1))
        return {.version = members.integer("version"_L1, 1), .deleted = true};
    const auto [id, version, fields, createdAt, updatedAt] = readResource(members, collection);
    return {id, version, false, fields, createdAt, updatedAt};
}

QList<ValidationError> readErrors(ObjectReader &members, QLatin1StringView name)
{
    QList<ValidationError> errors;
    for (const JsonValue &element : members.array(name)) {
        ObjectReader error(element);
        errors.append({error.text("pointer"_L1), error.text("detail"_L1)});
        if (!error.isValid())
            members.reject(name, u"must contain pointers and details"_s);
    }
    return errors;
}

Problem readProblem(ObjectReader &members, int status, const Collection &collection)
{
    Problem problem;
    const auto code = problemCodeFromName(members.text("code"_L1));
    if (!code)
        members.reject("code"_L1, u"is not a Daybook error code"_s);
    problem.code = code.value_or(InternalError);
    if (status != problem.status())
        members.reject("code"_L1, u"requires the status %1"_s.arg(problem.status()));
    problem.detail = members.optionalText("detail"_L1);
    if (members.has("errors"_L1))
        problem.errors = readErrors(members, "errors"_L1);
    if (members.has("differingFields"_L1))
        problem.differingFields = members.texts("differingFields"_L1);
    const bool hasCurrent = !collection.name.isEmpty() && members.has("current"_L1);
    if (const JsonValue *object = hasCurrent ? members.object("current"_L1) : nullptr) {
        ObjectReader current(*object);
        problem.current = readCurrentRecord(current, collection);
        if (!current.isValid())
            members.reject("current"_L1, u"is not a record: "_s + current.firstError());
    }
    return problem;
}

} // namespace

const ProblemInfo &problemInfo(ProblemCode code) { return problems[static_cast<std::size_t>(code)]; }

std::optional<ProblemCode> problemCodeFromName(QStringView name)
{
    const auto row = std::find_if(problems.begin(), problems.end(),
                                  [name](const ProblemInfo &problem) { return problem.name == name; });
    return row == problems.end() ? std::nullopt : std::optional(row->code);
}

Problem validationFailed(const QList<ValidationError> &errors)
{
    return {.code = ValidationFailed,
            .detail = u"The request body is invalid. See the errors member for details."_s,
            .errors = errors};
}

QByteArray encodeProblem(const Problem &problem)
{
    const ProblemInfo &info = problemInfo(problem.code);
    JsonWriter writer;
    writer.text("type"_L1, typePrefix + info.name);
    writer.text("title"_L1, info.title);
    writer.number("status"_L1, info.status);
    writer.text("detail"_L1, problem.detail);
    writer.text("code"_L1, info.name);
    writer.boolean("retryable"_L1, info.retryable);
    QList<QByteArray> elements;
    for (const ValidationError &error : problem.errors)
        elements.append(encodeValidationError(error));
    if (!elements.isEmpty())
        writer.rawJson("errors"_L1, jsonArray(elements));
    if (problem.current)
        writer.rawJson("current"_L1, encodeCurrentRecord(*problem.current));
    elements.clear();
    for (const QString &field : problem.differingFields)
        elements.append(jsonString(field));
    if (!elements.isEmpty())
        writer.rawJson("differingFields"_L1, jsonArray(elements));
    return writer.object();
}

std::optional<Problem> decodeProblem(const QByteArray &body, int status, const Collection &collection,
                                     QString *error)
{
    const auto read = [&](ObjectReader &members) { return readProblem(members, status, collection); };
    return decodeResponse(body, read, error);
}

std::optional<UnknownProblem> decodeUnknownProblem(const QByteArray &body, int status)
{
    static const QRegularExpression codePattern(QRegularExpression::anchoredPattern(u"[A-Z0-9_]{1,64}"_s));
    if (status < 400)
        return std::nullopt;
    return decodeResponse(body, [](ObjectReader &members) {
        UnknownProblem problem;
        problem.code = members.text("code"_L1);
        if (problemCodeFromName(problem.code) || !codePattern.match(problem.code).hasMatch())
            members.reject("code"_L1, u"is not a well-formed new code"_s);
        problem.retryable = members.optionalBoolean("retryable"_L1);
        if (members.has("errors"_L1))
            problem.errors = readErrors(members, "errors"_L1);
        return problem;
    });
}

} // namespace daybook
