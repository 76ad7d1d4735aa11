#pragma once

#include "app/profile/profilepaths.h"
#include "sync/client/auth/authclient.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/core/account.h"

#include <QObject>

#include <optional>

namespace daybook {

/// Ends the session of a signed-out account: removes its tokens from this computer, then revokes them on the
/// server. The revocation is attempted even if the removal fails.
///
/// Emits finished() once. Use the object on the thread that created it. That thread needs an event loop.
class SignOutJob final : public QObject
{
    Q_OBJECT

public:
    /// The results of removing and revoking the tokens.
    struct Outcome
    {
        Result<void> removal;   ///< After a failure, accountsWithPendingSignOut() still lists the account.
        bool hadTokens = false; ///< False if no tokens could be loaded, so that no request was sent.
        bool isRevoked = false; ///< True if the server confirmed that the tokens are no longer valid.
    };

    /// \p decorator wraps the transport if it is set.
    SignOutJob(ProfilePaths paths, Account account, const CredentialScope &scope,
               const TransportDecorator &decorator = {}, QObject *parent = nullptr);

    void start();
    const Account &account() const { return m_account; }

Q_SIGNALS:
    void finished(const daybook::SignOutJob::Outcome &outcome);

private:
    void removeAndRevoke(const std::optional<TokenPair> &tokens);

    ProfilePaths m_paths;
    Account m_account;
    CredentialStore m_credentials;
    AuthClient m_authClient;
    Outcome m_outcome;
};

} // namespace daybook
