#include "sync/internal/protocol/sessionmessages.h"

#include "sync/core/account/account.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/text.h"

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView accountId("accountId");
constexpr QLatin1StringView username("username");
constexpr QLatin1StringView password("password");
constexpr QLatin1StringView currentPassword("currentPassword");
constexpr QLatin1StringView newPassword("newPassword");
constexpr QLatin1StringView displayName("displayName");
constexpr QLatin1StringView deviceName("deviceName");
constexpr QLatin1StringView accessToken("accessToken");
constexpr QLatin1StringView tokenType("tokenType");
constexpr QLatin1StringView bearer("Bearer");
constexpr QLatin1StringView expiresIn("expiresIn");
constexpr QLatin1StringView refreshToken("refreshToken");
constexpr QLatin1StringView account("account");
constexpr QLatin1StringView protocolVersionMember("protocolVersion");

/// Far longer than any valid token. Limits the amount of data that the server hashes.
constexpr int maximumTokenCodePoints = 512;
/// A proxy refuses every request with a longer token, but not with the 401 that would replace the token.
constexpr int maxReceivedTokenLength = 16'384;

AccountResource readAccount(ObjectReader &members)
{
    return {members.text(accountId), members.text(username), members.optionalText(displayName)};
}

SessionResource readSession(ObjectReader &members)
{
    SessionResource session;
    session.accessToken = members.text(accessToken, maxReceivedTokenLength);
    if (members.text(tokenType).compare(bearer, Qt::CaseInsensitive) != 0)
        members.reject(tokenType, u"must be Bearer"_s);
    session.expiresIn = std::chrono::seconds(members.integer(expiresIn));
    session.refreshToken = members.text(refreshToken, maxReceivedTokenLength);
    if (const JsonValue *object = members.object(account)) {
        ObjectReader reader(*object);
        session.account = readAccount(reader);
        if (!reader.isValid())
            members.reject(account, u"is not an account"_s);
    }
    return session;
}

/// Works like decodeRequest(), but refuses a client of another major version. A script may omit the version.
/// A request that names a device must state it, because the clients before version 3 send only the name.
template<typename Request, typename Read>
Decoded<Request> decodeVersionedRequest(const QByteArray &body, Read read)
{
    bool isCompatible = true;
    Decoded<Request> decoded = decodeRequest(body, [&](ObjectReader &members) {
        if (members.any(protocolVersionMember) || members.has(deviceName))
            isCompatible = QByteArray::number(members.integer(protocolVersionMember)) == protocolVersion;
        return read(members);
    });
    if (isCompatible)
        return decoded;
    return Problem{
        ProblemCode::SchemaVersionUnsupported,
        u"This server requires protocolVersion %1. Update the application and the server to the "
        "same major version. Unsent changes stay on the device."_s.arg(QLatin1StringView(protocolVersion))};
}

} // namespace

Result<void> checkUsername(const QString &name)
{
    TRY(checkText(name, maximumUsernameCodePoints, "username"_L1));
    // DI is the Unicode property Default_Ignorable_Code_Point. U+2800 is the blank Braille pattern.
    static const QRegularExpression invisible(QStringLiteral(R"([\p{Z}\p{Cc}\p{Cf}\p{DI}\x{2800}])"));
    if (name.isEmpty() || name.contains(invisible))
        return Error{ErrorKind::InvalidText,
                     u"the username must not be empty or contain whitespace or invisible characters"_s};
    return {};
}

Result<void> checkNewPassword(const QString &text)
{
    if (text.toUcs4().size() < minimumPasswordCodePoints)
        return Error{ErrorKind::InvalidText,
                     u"the password must have at least %1 characters"_s.arg(minimumPasswordCodePoints)};
    return checkText(text, maximumPasswordCodePoints, password);
}

QByteArray encodeAccount(const AccountResource &resource)
{
    return JsonWriter()
        .text(accountId, resource.accountId)
        .text(username, resource.username)
        .text(displayName, resource.displayName)
        .object();
}

std::optional<AccountResource> decodeAccount(const QByteArray &body)
{
    return decodeResponse(body, readAccount);
}

QByteArray encodeSignUp(const SignUpRequest &request)
{
    return JsonWriter()
        .rawJson(protocolVersionMember, protocolVersion)
        .text(username, request.username)
        .text(password, request.password)
        .text(displayName, request.displayName)
        .text("invitation"_L1, request.invitation)
        .object();
}

Decoded<SignUpRequest> decodeSignUp(const QByteArray &body)
{
    return decodeVersionedRequest<SignUpRequest>(body, [](ObjectReader &members) {
        return SignUpRequest{members.text(username, checkUsername), members.text(password, checkNewPassword),
                             members.optionalText(displayName, maximumDisplayNameCodePoints),
                             members.optionalText("invitation"_L1, maximumTokenCodePoints)};
    });
}

QByteArray encodeSignIn(const SignInRequest &request)
{
    return JsonWriter()
        .rawJson(protocolVersionMember, protocolVersion)
        .text(username, request.username)
        .text(password, request.password)
        .text(deviceName, request.deviceName)
        .object();
}

Decoded<SignInRequest> decodeSignIn(const QByteArray &body)
{
    return decodeVersionedRequest<SignInRequest>(body, [](ObjectReader &members) {
        return SignInRequest{members.text(username, maximumUsernameCodePoints),
                             members.text(password, maximumPasswordCodePoints),
                             members.optionalText(deviceName, maximumDeviceNameCodePoints)};
    });
}

QByteArray encodePasswordChange(const PasswordChange &change)
{
    return JsonWriter()
        .text(currentPassword, change.currentPassword)
        .text(newPassword, change.newPassword)
        .object();
}

Decoded<PasswordChange> decodePasswordChange(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        return PasswordChange{members.text(currentPassword, maximumPasswordCodePoints),
                              members.text(newPassword, checkNewPassword)};
    });
}

QByteArray encodeAccountDeletion(const QString &accountPassword)
{
    return JsonWriter().text(password, accountPassword).object();
}

Decoded<QString> decodeAccountDeletion(const QByteArray &body)
{
    return decodeRequest(
        body, [](ObjectReader &members) { return members.text(password, maximumPasswordCodePoints); });
}

QByteArray encodeRefresh(const QString &token) { return JsonWriter().text(refreshToken, token).object(); }

Decoded<QString> decodeRefresh(const QByteArray &body)
{
    return decodeRequest(
        body, [](ObjectReader &members) { return members.text(refreshToken, maximumTokenCodePoints); });
}

QByteArray encodeSession(const SessionResource &session)
{
    return JsonWriter()
        .text(accessToken, session.accessToken)
        .text(tokenType, bearer)
        .number(expiresIn, session.expiresIn.count())
        .text(refreshToken, session.refreshToken)
        .rawJson(account, encodeAccount(session.account))
        .object();
}

std::optional<SessionResource> decodeSession(const QByteArray &body)
{
    return decodeResponse(body, readSession);
}

} // namespace daybook
