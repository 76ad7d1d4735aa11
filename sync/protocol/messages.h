#pragma once

#include "sync/protocol/problem.h"
#include "sync/record/operation.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <chrono>
#include <optional>

namespace daybook {

/// The `schemaVersion` of a request body that has only the top-level fields of a FlatEndpoint.
constexpr int flatSchemaVersion = 1;
/// The `schemaVersion` of a request body with the member `fields`.
constexpr int nestedSchemaVersion = 2;
/// Extends nestedSchemaVersion for a FlatEndpoint: the body can omit a top-level decimal that is optional.
constexpr int sparseSchemaVersion = 3;
/// Length limits in Unicode code points.
constexpr int maximumUsernameCodePoints = 64;
constexpr int maximumDisplayNameCodePoints = 64;
constexpr int maximumDeviceNameCodePoints = 64;

/// The content of a request that creates, updates or deletes a record.
struct RecordRequest
{
    OperationType type = OperationType::Create;
    RecordId id;        ///< in the body only for a create; otherwise in the path
    Fields fields = {}; ///< empty for a deletion, which has no body
    /// An update of flatSchemaVersion leaves the nested fields on the server unchanged.
    int schemaVersion = nestedSchemaVersion;
    /// A precondition for an update of a FlatEndpoint: the server responds with 412 if the record has nested
    /// fields. It protects fields that a client from before nestedSchemaVersion has not stored.
    bool ifNoFields = false;

    bool operator==(const RecordRequest &) const = default;
};

/// Returns a request of the oldest schema version that can change the state \p base into \p fields.
RecordRequest makeRecordRequest(const Collection &collection, OperationType type, const RecordId &id,
                                const Fields &fields = {}, const Fields &base = {});

/// Returns the request body, which is empty for a deletion. Equal requests have identical bodies.
QByteArray encodeRecordRequest(const Collection &collection, const RecordRequest &request);

/// Decodes the body of a create or an update strictly: duplicate or unknown members and invalid top-level
/// fields are errors. RecordRequest::id is null for an update. See also checkRecordRequest().
Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const QByteArray &body);
/// Returns a VALIDATION_FAILED problem if the nested fields of \p request exceed the limits in fieldcodec.h
/// or violate the descriptor.
std::optional<Problem> checkRecordRequest(const Collection &collection, const RecordRequest &request);

/// A record in a response.
struct RecordResource
{
    QString serverId; ///< only for a FlatEndpoint
    RecordId id;
    qint64 version = 0;
    Fields fields;
    Instant createdAt;
    Instant updatedAt;

    bool operator==(const RecordResource &) const = default;
};

QByteArray encodeRecord(const Collection &collection, const RecordResource &record);
/// Returns no value if \p body is malformed. Does not validate nested fields. Like all response decoders, it
/// ignores unknown members.
std::optional<RecordResource> decodeRecord(const Collection &collection, const QByteArray &body);

/// The outcome of an operation, as returned by `GET /v1/receipts`.
struct Receipt
{
    int status = 0;
    OperationType operationType = OperationType::Create;
    RecordId recordId;
    qint64 version = 0;
    Instant completedAt;
    Instant responseExpiresAt;

    bool operator==(const Receipt &) const = default;
};

QByteArray encodeReceipt(const Receipt &receipt);
std::optional<Receipt> decodeReceipt(const QByteArray &body);

/// An account in a response.
struct AccountResource
{
    QString accountId;
    QString username;
    QString displayName;

    bool operator==(const AccountResource &) const = default;
};

/// The body of `POST /v1/accounts`. The decoder applies checkUsername() and checkNewPassword().
struct SignUpRequest
{
    QString username;
    QString password;
    QString displayName;     ///< optional
    QString invitation = {}; ///< optional; an Invitation::code

    bool operator==(const SignUpRequest &) const = default;
};

/// The body of `POST /v1/sessions`. The decoder checks only the maximum lengths, so an invalid username or
/// password gets the same response as a wrong password.
struct SignInRequest
{
    QString username;
    QString password;
    QString deviceName; ///< optional; labels the session

    bool operator==(const SignInRequest &) const = default;
};

/// The body of `PUT /v1/accounts/me/password`. The decoder applies checkNewPassword() to the new password.
struct PasswordChange
{
    QString currentPassword;
    QString newPassword;

    bool operator==(const PasswordChange &) const = default;
};

/// Requires 1 to 64 code points without whitespace or control characters.
Result<void> checkUsername(const QString &username);
/// Requires 8 to 256 code points.
Result<void> checkNewPassword(const QString &password);

/// The response to a sign-in or token refresh. Never log the tokens.
struct SessionResource
{
    QString accessToken;
    std::chrono::seconds expiresIn{};
    QString refreshToken;
    AccountResource account;

    bool operator==(const SessionResource &) const = default;
};

QByteArray encodeAccount(const AccountResource &account);
std::optional<AccountResource> decodeAccount(const QByteArray &body);
QByteArray encodeSignUp(const SignUpRequest &request);
Decoded<SignUpRequest> decodeSignUp(const QByteArray &body);
QByteArray encodeSignIn(const SignInRequest &request);
Decoded<SignInRequest> decodeSignIn(const QByteArray &body);
QByteArray encodePasswordChange(const PasswordChange &change);
Decoded<PasswordChange> decodePasswordChange(const QByteArray &body);
QByteArray encodeAccountDeletion(const QString &accountPassword);
Decoded<QString> decodeAccountDeletion(const QByteArray &body);
QByteArray encodeRefresh(const QString &refreshToken);
Decoded<QString> decodeRefresh(const QByteArray &body);
QByteArray encodeSession(const SessionResource &session);
std::optional<SessionResource> decodeSession(const QByteArray &body);

/// The response to `GET /v1/config`.
struct ServerConfig
{
    std::chrono::seconds responseRetention{};
    std::chrono::seconds tombstoneRetention{};
    qint64 maximumBodyBytes = 0;
    /// The limits of the top-level text fields, by field name.
    QMap<QString, int> maximumCodePoints;
    QList<int> schemaVersions;
    Instant serverTime;
    bool registrationOpen = false;
    int maximumBatch = 0;    ///< operations per batch; 0 if the server does not support batches
    int collectionLimit = 0; ///< collections per account; 0 if the server lacks `/v1/collections`
};

QByteArray encodeConfig(const ServerConfig &config);

} // namespace daybook
