#include "app/profile/signoutjob.h"

#include "app/profile/accountregistry.h"

namespace daybook {

SessionEnd::SessionEnd(DataFolder folder, Account account, const CredentialPlace &place, QObject *parent)
    : QObject(parent),
      m_folder(std::move(folder)),
      m_account(std::move(account)),
      m_credentials(place),
      m_server(TrustedCertificates(m_folder.certificatesPath()))
{
    connect(&m_server, &SignIn::signedOut, this, [this] {
        m_outcome.isRevoked = true;
        Q_EMIT finished(m_outcome);
    });
    connect(&m_server, &SignIn::failed, this, [this] { Q_EMIT finished(m_outcome); });
}

void SessionEnd::start()
{
    m_credentials.load([this](const Result<std::optional<TokenPair>> &loaded) {
        forget(loaded ? *loaded : std::nullopt); // what cannot be read is to go all the same
    });
}

void SessionEnd::forget(const std::optional<TokenPair> &tokens)
{
    m_credentials.clear([this, tokens](const Result<void> &cleared) {
        m_outcome.removal = cleared ? sessionEnded(m_folder, m_account.id) : cleared;
        m_outcome.hadTokens = tokens.has_value();
        if (tokens)
            m_server.signOut(m_account.serverOrigin, *tokens);
        else
            Q_EMIT finished(m_outcome);
    });
}

} // namespace daybook
