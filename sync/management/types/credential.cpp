#include "sync/management/types/credential.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

QString accessScopeName(AccessScope scope)
{
    switch (scope) {
    case AccessScope::Device: return u"device"_s;
    case AccessScope::AddOnly: return u"add"_s;
    case AccessScope::ReadOnly: return u"read"_s;
    case AccessScope::Phone: return u"phone"_s;
    }
    return {};
}

std::optional<AccessScope> accessScopeFromName(QStringView name)
{
    for (const AccessScope scope :
         {AccessScope::Device, AccessScope::AddOnly, AccessScope::ReadOnly, AccessScope::Phone})
        if (name == accessScopeName(scope))
            return scope;
    return std::nullopt;
}

QList<Credential> tokensAffectedBySignOut(QList<Credential> credentials, const QString &deviceId)
{
    credentials.removeIf([&deviceId](const Credential &credential) {
        return !credential.isApiToken() || credential.deviceId != deviceId;
    });
    return credentials;
}

QList<Credential> tokensAffectedByPasswordChange(QList<Credential> credentials)
{
    const auto current = std::ranges::find_if(credentials, &Credential::isCurrent);
    const auto currentId = current == credentials.end() ? std::nullopt : std::optional(current->id);
    credentials.removeIf([&currentId](const Credential &credential) {
        return !credential.isApiToken() || (currentId && credential.deviceId == *currentId);
    });
    return credentials;
}

} // namespace daybook
