#include "sync/management/types/revocation.h"

#include <algorithm>
#include <array>

namespace daybook {

namespace {

/// The effects on the credentials of an event's device, and on the other credentials of the same kind.
struct RevocationRule
{
    RevocationEffect own = RevocationEffect::None;
    RevocationEffect others = RevocationEffect::None;
};

/// One rule for each CredentialKind.
using RevocationRules = std::array<RevocationRule, std::size_t(CredentialKind::Invitation) + 1>;

/// Add-only tokens outlive a sign-out, because a sensor has no queue and would lose its readings. Phones do
/// not, because a phone may be allowed to read entries, and it keeps its queue.
RevocationRules revocationRules(CredentialEvent event)
{
    using enum CredentialEvent;
    using enum RevocationEffect;
    constexpr RevocationRule none{None, None};
    constexpr RevocationRule own{Revoked, None};
    constexpr RevocationRule others{None, Revoked};
    constexpr RevocationRule all{Revoked, Revoked};
    constexpr RevocationRule askOwn{Exposed, None};
    constexpr RevocationRule askOthers{None, Exposed};
    constexpr RevocationRule askAll{Exposed, Exposed};
    // clang-format off
    switch (event) {
    //                              Device  Phone Read-only Add-only   Pairing Reset Invitation
    case SignOut:           return {own,    none, none,     none,      own,    none, none};
    case RemoteSignOut:
    case RefreshTokenReuse: return {own,    own,  own,      askOwn,    own,    none, none};
    case PasswordChange:    return {others, all,  others,   askOthers, others, all,  none};
    case PasswordReset:     return {all,    all,  all,      askAll,    all,    all,  none};
    case NewResetLink:      return {none,   none, none,     none,      none,   all,  none};
    case AccountRevocation:
    case AccountRemoval:    return {all,    all,  all,      all,       all,    all,  none};
    case ServerRevocation:  return {all,    all,  all,      all,       all,    all,  all};
    case Restore:           return {all,    all,  all,      askAll,    all,    all,  all};
    }
    // clang-format on
    return {};
}

AffectedCredentials affectedBy(CredentialEvent event, const QList<Credential> &credentials,
                               const QString &deviceId)
{
    AffectedCredentials affected;
    for (const Credential &credential : credentials) {
        if (credential.scope == AccessScope::Device)
            continue;
        const bool isOwn = !deviceId.isEmpty() && credential.deviceId == deviceId;
        switch (revocationEffect(event, credentialKind(credential.scope), isOwn)) {
        case RevocationEffect::None: break;
        case RevocationEffect::Revoked: affected.revoked += credential; break;
        case RevocationEffect::Exposed: affected.exposed += credential; break;
        }
    }
    return affected;
}

} // namespace

CredentialKind credentialKind(AccessScope scope)
{
    switch (scope) {
    case AccessScope::Device: break;
    case AccessScope::AddOnly: return CredentialKind::AddOnlyToken;
    case AccessScope::ReadOnly: return CredentialKind::ReadOnlyToken;
    case AccessScope::Phone: return CredentialKind::Phone;
    }
    return CredentialKind::Device;
}

RevocationEffect revocationEffect(CredentialEvent event, CredentialKind kind, bool isOwn)
{
    const RevocationRule rule = revocationRules(event)[std::size_t(kind)];
    return isOwn ? rule.own : rule.others;
}

AffectedCredentials affectedBySignOut(const QList<Credential> &credentials, const QString &deviceId)
{
    return affectedBy(CredentialEvent::RemoteSignOut, credentials, deviceId);
}

AffectedCredentials affectedByPasswordChange(const QList<Credential> &credentials)
{
    const auto current = std::ranges::find_if(credentials, &Credential::isCurrent);
    return affectedBy(CredentialEvent::PasswordChange, credentials,
                      current == credentials.end() ? QString() : current->id);
}

} // namespace daybook
