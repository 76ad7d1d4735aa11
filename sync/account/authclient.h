#pragma once

#include "sync/account/tokenstore.h"
#include "sync/core/account/account.h"
#include "sync/core/account/accounterror.h"
#include "sync/core/result.h"
#include "sync/network/transport.h"

#include <QObject>

#include <memory>

namespace daybook {

/// Signs up, signs in and signs out. It works independently of SyncService, which requires a signed-in
/// account.
///
/// Starting a request aborts the previous request, as does the destructor. Results are always reported
/// asynchronously, so the object's thread must run an event loop.
class AuthClient final : public QObject
{
    Q_OBJECT

public:
    /// The account and the tokens of a new session.
    struct Session
    {
        Account account; ///< has no local id yet
        TokenPair tokens;
    };

    explicit AuthClient(std::unique_ptr<Transport> transport, QObject *parent = nullptr);
    ~AuthClient() override;

    /// Creates an account and emits signedUp() or failed().
    ///
    /// \p serverOrigin is user input such as `https://example.org/`. The emitted account contains its
    /// canonical form.
    void signUp(const QString &serverOrigin, const QString &username, const QString &password,
                const QString &displayName, const QString &invitation = {});
    /// Creates a session and emits signedIn() or failed().
    void signIn(const QString &serverOrigin, const QString &username, const QString &password);
    /// Revokes the session of \p tokens, refreshing it first if the access token has expired.
    ///
    /// Emits signedOut() if the server revoked the session or no longer accepts its tokens, otherwise
    /// failed(). Each request times out after 2.5 s.
    void signOut(const QString &serverOrigin, const TokenPair &tokens);

Q_SIGNALS:
    void signedUp(const daybook::Account &account);
    void signedIn(const daybook::AuthClient::Session &session);
    void signedOut();
    void failed(const daybook::AccountError &error);

private:
    void refreshAndSignOut(const QString &origin, const QString &refreshToken);
    void failLater(const Error &error);

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
