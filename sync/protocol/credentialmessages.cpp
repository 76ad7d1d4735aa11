#include "sync/protocol/credentialmessages.h"

#include "sync/protocol/jsonwriter.h"
#include "sync/protocol/messages.h"
#include "sync/protocol/objectreader.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int maximumTimeZoneCodePoints = 64;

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
                      members.has("lastUsedAt") ? std::optional(members.time("lastUsedAt").instant)
                                                : std::nullopt,
                      members.boolean("current"),
                      members.optionalText("deviceId"),
                      members.optionalText("deviceName")};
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
        const QString name = members.optionalText("name", maximumDeviceNameCodePoints).trimmed();
        if (name.isEmpty() && members.isValid())
            members.reject("name", u"must not be empty"_s);
        const AccessScope scope =
            accessScopeFromName(members.optionalText("scope")).value_or(AccessScope::Device);
        if (scope == AccessScope::Device)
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

} // namespace daybook
