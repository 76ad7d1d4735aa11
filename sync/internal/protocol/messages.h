#pragma once

#include "sync/internal/protocol/problem.h"
#include "sync/record/operation.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <chrono>
#include <optional>

namespace daybook {

/// The `schemaVersion` in the body of a RecordRequest.
constexpr int recordSchemaVersion = 2;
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

    bool operator==(const RecordRequest &) const = default;
};

/// Returns the request body, which is empty for a deletion. Equal requests have identical bodies.
QByteArray encodeRecordRequest(const RecordRequest &request);

/// Decodes the body of a create or an update strictly: duplicate or unknown members are errors.
/// RecordRequest::id is null for an update. See also checkRecordRequest().
Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const QByteArray &body);
/// Returns a VALIDATION_FAILED problem if the fields of \p request exceed the limits in fieldcodec.h
/// or violate the descriptor.
std::optional<Problem> checkRecordRequest(const Collection &collection, const RecordRequest &request);

/// A record in a response.
struct RecordResource
{
    RecordId id;
    qint64 version = 0;
    Fields fields;
    Instant createdAt;
    Instant updatedAt;

    bool operator==(const RecordResource &) const = default;
};

QByteArray encodeRecord(const RecordResource &record);
/// Returns no value if \p body is malformed. Does not validate the fields. Like all response decoders, it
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
/// password gets the same response as a wrong password. It refuses a client of another major version.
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
    QList<int> schemaVersions;
    Instant serverTime;
    bool registrationOpen = false;
    int maximumBatch = 0;    ///< operations per batch
    int collectionLimit = 0; ///< collections per account
};

QByteArray encodeConfig(const ServerConfig &config);

} // namespace daybook
