#include "app/profile/signoutjob.h"

#include "app/profile/accountregistry.h"
#include "sync/client/network/networktransport.h"

namespace daybook {

SignOutJob::SignOutJob(ProfilePaths paths, Account account, const CredentialScope &scope,
                       const TransportDecorator &decorator, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_account(std::move(account)),
      m_credentials(scope),
      m_authClient(createNetworkTransport(TrustedCertificates(m_paths.certificatesPath()), decorator))
{
    connect(&m_authClient, &AuthClient::signedOut, this, [this] {
        m_outcome.isRevoked = true;
        Q_EMIT finished(m_outcome);
    });
    connect(&m_authClient, &AuthClient::failed, this, [this] { Q_EMIT finished(m_outcome); });
}

void SignOutJob::start()
{
    m_credentials.load([this](const Result<std::optional<TokenPair>> &loaded) {
        removeAndRevoke(loaded ? *loaded : std::nullopt); // Remove the tokens even if they cannot be read.
    });
}

void SignOutJob::removeAndRevoke(const std::optional<TokenPair> &tokens)
{
    m_credentials.clear([this, tokens](const Result<void> &cleared) {
        m_outcome.removal = cleared ? clearPendingRevocation(m_paths, m_account.id) : cleared;
        m_outcome.hadTokens = tokens.has_value();
        if (tokens)
            m_authClient.signOut(m_account.serverOrigin, *tokens);
        else
            Q_EMIT finished(m_outcome);
    });
}

} // namespace daybook
