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
/// **Thread:** the one that made it, with an event loop. **Ends:** with finished(), once.
class SessionEnd final : public QObject
{
    Q_OBJECT

public:
    struct Outcome
    {
        Result<void> removal;   ///< After a failure, the account remains in sessionsToEnd().
        bool hadTokens = false; ///< False if no tokens could be loaded, so that no request was sent.
        bool isRevoked = false; ///< True if the server confirmed that the tokens are no longer valid.
    };

    SessionEnd(DataFolder folder, Account account, const CredentialPlace &place, QObject *parent = nullptr);

    void start();
    const Account &account() const { return m_account; }

Q_SIGNALS:
    void finished(const daybook::SessionEnd::Outcome &outcome);

private:
    void forget(const std::optional<TokenPair> &tokens);

    DataFolder m_folder;
    Account m_account;
    CredentialStore m_credentials;
    SignIn m_server;
    Outcome m_outcome;
};

} // namespace daybook
