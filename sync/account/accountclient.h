#pragma once

#include "sync/account/tokenstore.h"
#include "sync/core/account/account.h"
#include "sync/core/account/accounterror.h"
#include "sync/core/account/credential.h"
#include "sync/network/transport.h"

#include <QObject>

#include <memory>

namespace daybook {

/// Sends the requests of AccountManager for the password, the devices and the API tokens of an account.
///
/// Each function emits either its result signal or failed() from the event loop. Requests may overlap. An
/// expired access token is refreshed, even while a SyncService uses the same session. The destructor aborts
/// all requests without emitting a signal; call deleteLater() to destroy the object from a slot.
class AccountClient final : public QObject
{
    Q_OBJECT

public:
    /// \p tokenStore holds the session of \p account, and is typically a CredentialStore. \p transport is
    /// typically a NetworkTransport.
    AccountClient(const Account &account, std::unique_ptr<TokenStore> tokenStore,
                  std::unique_ptr<Transport> transport, QObject *parent = nullptr);
    ~AccountClient() override;

    /// Changes the password and emits passwordChanged(). The server signs out all other devices, and revokes
    /// the read-only tokens among tokensAffectedByPasswordChange().
    void changePassword(const QString &currentPassword, const QString &newPassword);
    /// Deletes the account on the server and emits accountDeleted().
    void deleteAccount(const QString &password);

    /// Requests the signed-in devices and emits devicesListed().
    void listDevices();
    /// Ends the session \p id and emits deviceSignedOut(). Fails with ErrorKind::NotFound if the account has
    /// no such session. Use AuthClient::signOut() for this device. The server also revokes the read-only
    /// tokens among tokensAffectedBySignOut().
    void signOutDevice(const QString &id);

    /// Requests the API tokens and emits apiTokensListed().
    void listApiTokens();
    /// Creates an API token and emits apiTokenCreated(). \p scope must be AddOnly or ReadOnly. The
    /// request includes the system time zone, which the server uses for records that are added without a
    /// time.
    void createApiToken(const QString &name, AccessScope scope);
    /// Revokes the API token \p id and emits apiTokenRevoked(). Fails with ErrorKind::NotFound if the account
    /// has no such token.
    void revokeApiToken(const QString &id);

    /// Requests a code for a phone and emits pairingCreated(). See AccountManager::createPairing().
    void createPairing(const QString &name, const QStringList &grants);

Q_SIGNALS:
    void passwordChanged();
    void accountDeleted();
    /// The most recently used device comes first.
    void devicesListed(const QList<daybook::Credential> &devices);
    void deviceSignedOut(const QString &id);
    /// The most recently used token comes first.
    void apiTokensListed(const QList<daybook::Credential> &tokens);
    void apiTokenCreated(const daybook::NewApiToken &token);
    void apiTokenRevoked(const QString &id);
    void pairingCreated(const daybook::Pairing &pairing);
    void failed(const daybook::AccountError &error);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
