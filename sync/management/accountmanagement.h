#pragma once

#include <DaybookSync/AccountError>
#include <DaybookSync/Credential>
#include <DaybookSync/Result>

#include <QFuture>
#include <QObject>
#include <QStringList>

namespace daybook {

class AccountManager;
class Database;

/// Manages the password, the devices and the API tokens of the current account on `daybook-server`. Link
/// `DaybookSync::Management` to use this class.
///
/// A request fails with ErrorKind::Credentials if no user is signed in. Requests may overlap. Use the object
/// in the thread of the database; the futures finish in that thread, so never block on them there.
///
/// A request is canceled by QFuture::cancel(), by a change of the account, and by the destruction of the
/// database. The server may already have executed it. Destroying this object cancels no request.
class DAYBOOKSYNC_MANAGEMENT_EXPORT AccountManagement final : public QObject
{
    Q_OBJECT

public:
    /// Manages the current account of \p database, which must outlive every call of a function.
    explicit AccountManagement(Database &database, QObject *parent = nullptr);
    /// \internal
    /// Manages the current account of \p accounts, for a program that does not sync.
    explicit AccountManagement(AccountManager &accounts, QObject *parent = nullptr);

    /// Changes the password. The server signs out all other devices and all phones, and revokes some API
    /// tokens; see "Revocation" in protocol.md.
    QFuture<AccountResult<void>> changePassword(const QString &currentPassword, const QString &newPassword);
    /// Permanently deletes the account and its records on the server, and ends all of its sessions. Changes
    /// no local data; call Database::signOut() afterward. A retry after a lost response fails with
    /// AccountError::Reason::SessionEnded.
    QFuture<AccountResult<void>> deleteAccount(const QString &password);

    /// Lists the signed-in devices and the paired phones, most recently used first.
    QFuture<AccountResult<QList<Credential>>> devices();
    /// Ends the session \p id of another device or a phone. The server also revokes the phones and read-only
    /// tokens with that Credential::deviceId. Fails with NotFound if the account has no such session.
    QFuture<AccountResult<void>> signOutDevice(const QString &id);
    /// Requests a code for the phone \p name. \p grants select the data that the phone may add; see "Phones"
    /// in protocol.md.
    QFuture<AccountResult<Pairing>> createPairing(const QString &name, const QStringList &grants);

    /// Lists the API tokens, most recently used first.
    QFuture<AccountResult<QList<Credential>>> apiTokens();
    /// Creates an API token. \p scope must be AddOnly or ReadOnly. The request includes the system time zone,
    /// which the server uses for records that are added without a time.
    QFuture<AccountResult<NewApiToken>> createApiToken(const QString &name, AccessScope scope);
    /// Revokes the API token \p id. Fails with NotFound if the account has no such token.
    QFuture<AccountResult<void>> revokeApiToken(const QString &id);

private:
    AccountManager &m_accounts;
};

} // namespace daybook
