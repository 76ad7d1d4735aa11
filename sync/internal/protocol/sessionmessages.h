#pragma once

#include "sync/internal/protocol/problem.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <optional>

namespace daybook {

/// Length limits in Unicode code points.
constexpr int maximumUsernameCodePoints = 64;
constexpr int maximumDisplayNameCodePoints = 64;
constexpr int maximumDeviceNameCodePoints = 64;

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
DAYBOOKSYNC_EXPORT QByteArray encodePasswordChange(const PasswordChange &change);
Decoded<PasswordChange> decodePasswordChange(const QByteArray &body);
DAYBOOKSYNC_EXPORT QByteArray encodeAccountDeletion(const QString &accountPassword);
Decoded<QString> decodeAccountDeletion(const QByteArray &body);
QByteArray encodeRefresh(const QString &refreshToken);
Decoded<QString> decodeRefresh(const QByteArray &body);
QByteArray encodeSession(const SessionResource &session);
std::optional<SessionResource> decodeSession(const QByteArray &body);

} // namespace daybook
