#pragma once

#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/record/collection.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace daybook {

/// The error codes of the protocol. See problemInfo() for their names and HTTP statuses.
enum class ProblemCode {
    IdempotencyKeyMissing,
    IdempotencyKeyInvalid,
    AccountHeaderMissing,
    MalformedRequest,
    MalformedJson,
    InvalidCursor,
    Unauthenticated,
    TokenExpired,
    InvalidCredentials,
    Forbidden,
    AccountMismatch,
    AccountDisabled,
    RegistrationClosed,
    InvitationInvalid,
    InvitationExpired,
    InvitationUsed,
    EntryNotFound,
    OperationUnknown,
    NotFound,
    MethodNotAllowed,
    RequestTimeout,
    IdempotencyKeyReused, ///< IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD
    UsernameTaken,
    OperationInProgress,
    ClientEntryIdTaken,
    HistoryDiverged,
    EntryDeleted,
    CursorExpired,
    OperationResultExpired,
    VersionConflict,
    PayloadTooLarge,
    UriTooLong,
    UnsupportedMediaType,
    HeadersTooLarge,
    ValidationFailed,
    InvalidCollection,
    TooManyCollections,
    SchemaVersionUnsupported,
    DependencyFailed,
    PreconditionRequired,
    RateLimited,
    InternalError,
    QuotaExceeded,
    StorageUnavailable,
};

/// The constant properties of a ProblemCode.
struct ProblemInfo
{
    ProblemCode code;
    QLatin1StringView name; ///< the wire name, such as `VERSION_CONFLICT`
    int status;             ///< HTTP status
    QLatin1StringView title;
    bool retryable; ///< the same request may succeed later
};

DAYBOOKSYNC_EXPORT const ProblemInfo &problemInfo(ProblemCode code);
std::optional<ProblemCode> problemCodeFromName(QStringView name);

/// An invalid member of a request body.
struct ValidationError
{
    QString pointer; ///< JSON Pointer (RFC 6901), such as `/fields/title`
    QString detail;

    bool operator==(const ValidationError &) const = default;
};

/// The current server state of a record, sent as `current` in 409, 410 and 412 responses.
struct CurrentRecord
{
    RecordId id = {};
    qint64 version = 0;
    bool deleted = false;
    Fields fields = {}; ///< the fields and timestamps are unset for a tombstone
    Instant createdAt = {};
    Instant updatedAt = {};

    bool operator==(const CurrentRecord &) const = default;
};

/// An error response in the format of RFC 9457 (`application/problem+json`).
struct Problem
{
    ProblemCode code = ProblemCode::InternalError;
    QString detail = {};
    QList<ValidationError> errors = {};        ///< only for status 422
    std::optional<CurrentRecord> current = {}; ///< only for records of the same account
    QStringList differingFields = {};          ///< field names, for IdempotencyKeyReused

    int status() const { return problemInfo(code).status; }
    bool operator==(const Problem &) const = default;
};

/// A decoded request, or the Problem (400 or 422) to send in response.
template<typename T>
using Decoded = Result<T, Problem>;

/// Returns a VALIDATION_FAILED problem that lists \p errors.
Problem validationFailed(const QList<ValidationError> &errors);

QByteArray encodeProblem(const Problem &problem);
/// Decodes an error response with the HTTP status \p status. Only the member `code` is required.
/// \returns no value if \p body is malformed, its code is unknown, or its code does not match \p status.
/// Problem::current is decoded as a record of \p collection, and only if \p collection has a name.
/// See decodeResponse() for \p error.
std::optional<Problem> decodeProblem(const QByteArray &body, int status, const Collection &collection = {},
                                     QString *error = nullptr);

/// An error response whose code is not in ProblemCode, typically from a newer server.
struct UnknownProblem
{
    QString code;
    QList<ValidationError> errors;
    bool retryable = false;
};

/// Decodes an error response with the HTTP status \p status.
/// \returns no value if the body is malformed, its code is in ProblemCode, or \p status is below 400.
std::optional<UnknownProblem> decodeUnknownProblem(const QByteArray &body, int status);

} // namespace daybook
