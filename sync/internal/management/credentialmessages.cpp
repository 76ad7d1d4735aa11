#include "sync/internal/management/credentialmessages.h"

#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/protocol/sessionmessages.h"

#include <QRegularExpression>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int maximumTimeZoneCodePoints = 64;
// The grants of a phone do not count toward the quota. These limits keep them within about 10 kB.
constexpr int maximumGrants = 200;
constexpr int maximumGrantLength = 48;
constexpr int minimumNonceLength = 32;
constexpr int maximumNonceCodePoints = 128;

JsonWriter writeCredential(const Credential &credential)
{
    JsonWriter writer;
    writer.text("id", credential.id)
        .text("name", credential.name)
        .text("scope", accessScopeName(credential.scope))
        .time("createdAt", credential.createdAt);
    if (credential.lastUsedAt)
        writer.time("lastUsedAt", *credential.lastUsedAt);
    if (!credential.deviceId.isEmpty())
        writer.text("deviceId", credential.deviceId).text("deviceName", credential.deviceName);
    return writer.boolean("current", credential.isCurrent);
}

std::optional<Instant> readLastUsedAt(ObjectReader &members)
{
    if (!members.has("lastUsedAt"))
        return std::nullopt;
    return members.time("lastUsedAt").instant;
}

/// Returns no value if the scope is unknown.
std::optional<Credential> readCredential(ObjectReader &members)
{
    const std::optional<AccessScope> scope = accessScopeFromName(members.text("scope"));
    if (!scope)
        return std::nullopt;
    return Credential{members.text("id"),
                      members.text("name"),
                      *scope,
                      members.time("createdAt").instant,
                      readLastUsedAt(members),
                      members.boolean("current"),
                      members.optionalText("deviceId"),
                      members.optionalText("deviceName")};
}

QString readCredentialName(ObjectReader &members)
{
    QString name = members.optionalText("name", maximumDeviceNameCodePoints).trimmed();
    if (name.isEmpty() && members.isValid())
        members.reject("name", u"must not be empty"_s);
    return name;
}

/// Accepts only characters that take one byte in JSON.
bool isValidGrant(const QString &grant)
{
    static const QRegularExpression pattern(QRegularExpression::anchoredPattern(u"[A-Za-z0-9:-]+"_s));
    return grant.size() <= maximumGrantLength && pattern.match(grant).hasMatch();
}

QStringList readGrants(ObjectReader &members)
{
    QStringList grants = members.texts("grants");
    if (grants.isEmpty() && members.isValid())
        members.reject("grants", u"must not be empty"_s);
    else if (grants.size() > maximumGrants)
        members.reject(
            "grants",
            u"must have at most %1 elements; choose fewer trackers, or all trackers"_s.arg(maximumGrants));
    else if (!std::ranges::all_of(grants, isValidGrant))
        members.reject("grants",
                       u"must have elements of 1 to %1 ASCII letters, digits, colons or hyphens"_s.arg(
                           maximumGrantLength));
    return grants;
}

} // namespace

QByteArray encodeApiTokenRequest(const ApiTokenRequest &request)
{
    return JsonWriter()
        .text("name", request.name)
        .text("scope", accessScopeName(request.scope))
        .text("timeZone", request.timeZone)
        .object();
}

Decoded<ApiTokenRequest> decodeApiTokenRequest(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        const QString name = readCredentialName(members);
        const AccessScope scope =
            accessScopeFromName(members.optionalText("scope")).value_or(AccessScope::Device);
        if (scope != AccessScope::AddOnly && scope != AccessScope::ReadOnly)
            members.reject("scope", u"must be \"add\" or \"read\""_s);
        return ApiTokenRequest{name, scope, members.optionalText("timeZone", maximumTimeZoneCodePoints)};
    });
}

QByteArray encodeNewApiToken(const NewApiToken &token)
{
    return writeCredential(token.credential).text("token", token.secret).object();
}

std::optional<NewApiToken> decodeNewApiToken(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        const std::optional<Credential> credential = readCredential(members);
        if (!credential)
            members.reject("scope", u"is unknown"_s);
        return NewApiToken{credential.value_or(Credential()), members.text("token")};
    });
}

QByteArray encodeCredentials(const QList<Credential> &credentials)
{
    QList<QByteArray> items;
    for (const Credential &credential : credentials)
        items.append(writeCredential(credential).object());
    return JsonWriter().rawJson("items", jsonArray(items)).object();
}

std::optional<QList<Credential>> decodeCredentials(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        QList<Credential> credentials;
        for (const JsonValue &item : members.array("items")) {
            ObjectReader itemMembers(item);
            if (const std::optional<Credential> credential = readCredential(itemMembers))
                credentials.append(*credential);
            if (!itemMembers.isValid())
                members.reject("items", u"has an invalid element"_s);
        }
        return credentials;
    });
}

QByteArray encodePairingRequest(const PairingRequest &request)
{
    QList<QByteArray> grants;
    for (const QString &grant : request.grants)
        grants.append(jsonString(grant));
    return JsonWriter().text("name", request.name).rawJson("grants", jsonArray(grants)).object();
}

Decoded<PairingRequest> decodePairingRequest(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        return PairingRequest{readCredentialName(members), readGrants(members)};
    });
}

QByteArray encodePairing(const Pairing &pairing)
{
    return JsonWriter()
        .text("id", pairing.credentialId)
        .text("code", pairing.code)
        .number("expiresIn", qint64(pairing.expiresIn.count()))
        .text("pageAddress", pairing.pageAddress)
        .text("authorityFingerprint", QString::fromLatin1(pairing.authorityFingerprint.toHex()))
        .object();
}

std::optional<Pairing> decodePairing(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        return Pairing{members.text("id"), members.text("code", 64),
                       std::chrono::seconds(members.integer("expiresIn", 1, 86'400)),
                       members.optionalText("pageAddress"),
                       QByteArray::fromHex(members.optionalText("authorityFingerprint", 64).toLatin1())};
    });
}

Decoded<PhoneSessionRequest> decodePhoneSessionRequest(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        PhoneSessionRequest request{members.text("code"), members.text("nonce", maximumNonceCodePoints),
                                    members.optionalText("previousToken")};
        if (request.nonce.size() < minimumNonceLength && members.isValid())
            members.reject("nonce", u"must have at least %1 characters"_s.arg(minimumNonceLength));
        return request;
    });
}

} // namespace daybook
