#pragma once

#include "sync/account/accountmanager.h"
#include "sync/account/credentialstore.h"
#include "sync/core/inspection/fault.h"
#include "sync/network/transport.h"

#include <QPointer>

#include <map>

namespace daybook {

class AccountRepository;
class Transaction;
class TrustedCertificates;

/// The state of an AccountManager, and its functions for Database and AccountManagement.
class DAYBOOKSYNC_EXPORT AccountManagerPrivate
{
public:
    explicit AccountManagerPrivate(AccountManager &manager) : q(manager) {}
    static AccountManagerPrivate &get(const AccountManager &manager) { return *manager.d; }

    /// Sets the database and the options, and fills in their defaults.
    void configure(const DatabaseHandle &handle, const AccountOptions &requested);
    /// Adopts the options and the tokens of \p owner, and signs in \p account.
    Result<void> shareSession(const AccountManager &owner, const Account &account);

    /// Returns the account that the user sees. Fails with Credentials if it is the local-only account.
    Result<Account> signedInAccount() const;
    /// Returns the location of the tokens of \p account. Thread-safe.
    CredentialScope credentialScope(const Account &account) const;
    std::unique_ptr<TokenStore> createTokenStore(const Account &account) const;
    /// Returns a transport that applies the options and \p decorator. If \p key is set, it trusts only that
    /// key. Thread-safe.
    std::unique_ptr<Transport> createTransport(const TransportDecorator &decorator,
                                               const QByteArray &key = {}) const;
    std::unique_ptr<Transport> createTransport() const { return createTransport(transportDecorator); }

    /// Calls \p change, which returns false if it cannot write the file.
    Result<void> storeTrust(const std::function<bool(const TrustedCertificates &)> &change) const;

    /// Works like AccountManager::endSession(). The request is subject to \p faults, and is not logged.
    QFuture<EndedSession> endSession(const Account &account, const QList<Fault> &faults);
    /// Removes the tokens of \p account without revoking them.
    void removeTokens(const Account &account);
    /// Cancels the requests for the current account, which could store refreshed tokens after a sign-out.
    void cancelAccountRequests() { accountRequests = std::make_unique<QObject>(); }

    /// Calls \p work with a repository on a new connection.
    template<typename Work>
    auto read(const Work &work) const -> std::invoke_result_t<Work, const AccountRepository &>;
    /// Works like read(), but also passes a transaction.
    template<typename Work>
    auto write(const Work &work) const -> std::invoke_result_t<Work, AccountRepository &, Transaction &>;
    /// Works like write(), for \p work that signs an account in or out. Finishes an unfinished transfer
    /// first.
    template<typename Work>
    auto writeAccountChange(const Work &work) const
        -> std::invoke_result_t<Work, AccountRepository &, Transaction &>;
    Result<void> finishTransfer() const;
    Result<void> commitSignOut(AccountId id,
                               const std::function<Result<void>(AccountRepository &, Transaction &)> &work);

    /// The tokens that could not be stored persistently, and the user's consent to a file. A running sync
    /// service reads the same TokenMemory, so another sign-in must reuse it.
    struct Sessions
    {
        std::mutex mutex;
        std::map<std::pair<QString, QString>, CredentialScope> scopes; ///< by address and server account id
    };

    /// An unfinished endSession().
    struct EndingSession
    {
        Account account;
        QPointer<QObject> call;
        QFuture<EndedSession> future;
    };

    AccountManager &q;
    DatabaseHandle database;
    AccountOptions options;
    std::shared_ptr<Sessions> sessions = std::make_shared<Sessions>();
    QFuture<void> signIn; ///< the latest sign-in
    QList<EndingSession> endingSessions;
    std::unique_ptr<QObject> accountRequests = std::make_unique<QObject>(); ///< the parent of the requests

    // Database sets these members.
    TransportDecorator transportDecorator;
    /// Returns the account that the user sees. Until Database::reload(), it can differ from the current one.
    std::function<Account()> shownAccount;
    std::function<Result<void>(const SignInResult &)> onSignedIn;
    std::function<Result<void>(AccountId)> onSignedOut;
    std::function<void()> onCertificateTrusted;
    std::function<void()> onTransferFinished;
};

/// Returns the error for a Database that is used before it is open.
Error notOpenError();

} // namespace daybook
