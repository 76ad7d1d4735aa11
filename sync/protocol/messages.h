#pragma once

#include "models/entry/entry.h"
#include "sync/protocol/problem.h"
#include "sync/record/operation.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <chrono>
#include <optional>

namespace daybook {

/// The `schemaVersion` of entry request bodies.
constexpr int currentPayloadVersion = 1;
/// Length limits in Unicode code points.
constexpr int maximumUsernameCodePoints = 64;
constexpr int maximumDisplayNameCodePoints = 64;
constexpr int maximumDeviceNameCodePoints = 64;

/// The body of `POST /v1/entries` or `PUT /v1/entries/{id}`.
struct EntryRequest
{
    ClientEntryId clientEntryId; ///< null for an update, which has the id in its path
    EntryFields fields;

    bool operator==(const EntryRequest &) const = default;
};

/// Encodes a request body. Like encodeUpdateEntry(), it always returns the same bytes for the same input.
QByteArray encodeCreateEntry(const ClientEntryId &id, const EntryFields &fields);
QByteArray encodeUpdateEntry(const EntryFields &fields);
/// Decodes a request strictly: duplicate or unknown members and values out of range are errors. An absent or
/// null category or note is empty.
Decoded<EntryRequest> decodeCreateEntry(const QByteArray &body);
Decoded<EntryRequest> decodeUpdateEntry(const QByteArray &body);

/// An entry in a response.
struct EntryResource
{
    QString entryId;
    ClientEntryId clientEntryId;
    qint64 version = 0;
    EntryFields fields;
    Instant createdAt;
    Instant updatedAt;

    bool operator==(const EntryResource &) const = default;
};

QByteArray encodeEntry(const EntryResource &entry);
/// Returns no value if \p body is invalid. Like all response decoders, it ignores unknown members.
std::optional<EntryResource> decodeEntry(const QByteArray &body);

/// The outcome of an operation, as returned by `GET /v1/receipts`.
struct Receipt
{
    int status = 0;
    OperationType operationType = OperationType::CreateEntry;
    ClientEntryId clientEntryId;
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
    QString displayName; ///< optional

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
    int maximumCategory = maximumCategoryCodePoints;
    int maximumNote = maximumNoteCodePoints;
    QList<int> schemaVersions;
    Instant serverTime;
    bool registrationOpen = false;
    int maximumBatch = 0; ///< operations per batch; 0 if the server does not support batches

    bool operator==(const ServerConfig &) const = default;
};

QByteArray encodeConfig(const ServerConfig &config);
std::optional<ServerConfig> decodeConfig(const QByteArray &body);

} // namespace daybook
