#include "sync/management/types/credential.h"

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

} // namespace daybook
