#pragma once

#include "sync/client/auth/tokenstore.h"
#include "sync/client/network/transport.h"
#include "sync/client/network/trustedcertificates.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QObject>

#include <memory>

namespace daybook {

/// A one-off exchange with a server for signing up and in, before there is an account to run a service for.
/// One at a time: a new one ends the one under way.
/// **Thread:** the one that made it, which must run an event loop. Destroying it aborts.
class AuthClient final : public QObject
{
    Q_OBJECT

public:
    struct SignInResult
    {
        Account account; ///< without a local id yet
        TokenPair tokens;
    };

    explicit AuthClient(const TrustedCertificates &trusted, QObject *parent = nullptr);
    explicit AuthClient(std::unique_ptr<Transport> transport, QObject *parent = nullptr);
    ~AuthClient() override;

    /// \p serverOrigin as a person types it: `https://example.org`, perhaps with a slash behind. The account
    /// in the answer has it in its one canonical form.
    void signUp(const QString &serverOrigin, const QString &username, const QString &password,
                const QString &displayName);
    void signIn(const QString &serverOrigin, const QString &username, const QString &password);
    /// Gives up what is under way; nothing more is heard of it.
    void cancel();
    /// Revokes the session of \p tokens, refreshing it first if the access token has expired.
    ///
    /// Emits signedOut() if the server revoked the session or no longer accepts its tokens, otherwise
    /// failed(). Each request times out after 2.5 s.
    void signOut(const QString &serverOrigin, const TokenPair &tokens);

Q_SIGNALS:
    void signedUp(const daybook::Account &account);
    void signedIn(const daybook::AuthClient::SignInResult &result);
    void signedOut();
    void certificateUntrusted(
        const daybook::ServerCertificate &certificate); ///< nothing was sent; failed() follows
    void failed(const daybook::Error &error);

private:
    void refreshAndSignOut(const QString &origin, const QString &refreshToken);
    void fail(const QString &origin, const TransportReply &reply);
    void failLater(const Error &error);

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
