#include "sync/core/credential.h"

namespace daybook {

QString accessScopeName(AccessScope scope)
{
    switch (scope) {
    case AccessScope::Device: return QStringLiteral("device");
    case AccessScope::AddOnly: return QStringLiteral("add");
    case AccessScope::ReadOnly: return QStringLiteral("read");
    }
    return {};
}

std::optional<AccessScope> accessScopeFromName(QStringView name)
{
    for (const AccessScope scope : {AccessScope::Device, AccessScope::AddOnly, AccessScope::ReadOnly})
        if (name == accessScopeName(scope))
            return scope;
    return std::nullopt;
}

} // namespace daybook
