#include "sync/management/accountmanagement.h"

#include "sync/account/accountmanager_p.h"
#include "sync/account/pendingcall.h"
#include "sync/account/replyerror.h"
#include "sync/account/tokenprovider.h"
#include "sync/core/account/serveraddress.h"
#include "sync/databaseinternals.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/network/eventlooptimer.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

#include <QTimeZone>

namespace daybook {

namespace {

AccountError errorForTokenResult(const TokenResult &result)
{
    using enum AccountError::Reason;
    Error error = result.error;
    AccountError::Reason reason = NoConnection;
    if (result.kind == TokenResult::Kind::SessionEnded) {
        reason = SessionEnded;
        error.code = problemInfo(ProblemCode::Unauthenticated).name;
    } else if (result.kind == TokenResult::Kind::StoreFailed) {
        reason = Other;
    } else if (error.code == problemInfo(ProblemCode::AccountDisabled).name) {
        reason = AccountDisabled;
        error.kind = ErrorKind::Rejected;
    } else if (error.code == problemInfo(ProblemCode::RateLimited).name) {
        reason = RateLimited;
        error.kind = ErrorKind::Rejected;
    }
    AccountError accountError(error, reason);
    accountError.retryAfter = result.retryAfter;
    accountError.untrustedCertificate = result.untrustedCertificate;
    return accountError;
}

QByteArray credentialPath(const char *collection, const QString &id)
{
    return QByteArray(collection) + '/' + QUrl::toPercentEncoding(id);
}

struct AccountRequest
{
    QByteArray method;
    QByteArray path;
    QByteArray body = {};
};

/// Sends one authenticated request, and repeats it after its access token has been refreshed.
class AccountClient final : public QObject
{
public:
    /// Receives the body of a successful response. Returns false if the body is invalid.
    using SuccessHandler = std::function<bool(const QByteArray &)>;
    using ErrorHandler = std::function<void(const AccountError &)>;

    AccountClient(const AccountManagerPrivate &manager, const Account &account, QObject *parent)
        : QObject(parent),
          m_account(account),
          m_tokenStore(manager.createTokenStore(account)),
          m_transport(manager.createTransport()),
          m_tokenProvider(account, *m_transport, *m_tokenStore, std::make_unique<EventLoopTimer>(), m_clock)
    {
    }

    /// Calls the handlers from the event loop. They must not destroy this object.
    void start(const AccountRequest &request, SuccessHandler onSuccess, ErrorHandler onError)
    {
        m_request = request;
        m_onSuccess = std::move(onSuccess);
        m_onError = std::move(onError);
        m_tokenProvider.requestToken([this](const TokenResult &token) { send(token); });
    }

private:
    void send(const TokenResult &token)
    {
        if (token.kind != TokenResult::Kind::Token)
            return m_onError(errorForTokenResult(token));
        m_call = m_transport->sendForAccount(
            accountManagementRequest(m_account, m_request.method, m_request.path, m_request.body,
                                     token.accessToken),
            [this, accessToken = token.accessToken](const TransportReply &reply) {
                const auto call = std::move(m_call); // Keeps the call alive, because it owns this lambda.
                handleReply(accessToken, reply);
            });
    }

    void handleReply(const QString &accessToken, const TransportReply &reply)
    {
        AccountError error = errorFromReply(m_account.serverOrigin, reply);
        // A wrong current password also has status 401. Repeating it would count as a second failed attempt.
        if (reply.status == 401 && error.reason == AccountError::Reason::SessionEnded)
            return m_tokenProvider.requestTokenAfterRejection(
                accessToken, [this](const TokenResult &token) { send(token); });
        if (hasProtocolHeader(reply))
            m_tokenProvider.markAccepted(accessToken);
        if (isServerSuccess(reply) && m_onSuccess(reply.body))
            return;

        if (m_request.method == "DELETE" && error.code == problemInfo(ProblemCode::NotFound).name)
            error.kind = ErrorKind::NotFound;
        m_onError(error);
    }

    Account m_account;
    AccountRequest m_request;
    SuccessHandler m_onSuccess;
    ErrorHandler m_onError;
    SystemClock m_clock;
    std::unique_ptr<TokenStore> m_tokenStore;
    std::unique_ptr<Transport> m_transport;
    TokenProvider m_tokenProvider;
    std::unique_ptr<TransportCall> m_call;
};

/// Sends \p request for the current account. \p decode converts the body of a successful response, and
/// returns no value if the body is invalid.
template<typename T, typename Decode>
QFuture<AccountResult<T>> sendRequest(AccountManager &accounts, const AccountRequest &request, Decode decode)
{
    const AccountManagerPrivate &manager = AccountManagerPrivate::get(accounts);
    auto *call = new PendingCall<AccountResult<T>>(manager.accountRequests.get());
    const auto finish = [&accounts, call](const AccountResult<T> &result) {
        call->setParent(
            &accounts); // The continuation may sign out, which must not delete the running client.
        call->finish(result);
    };
    if (const Result<Account> account = manager.signedInAccount()) {
        const auto onSuccess = [finish, decode, owner = *account](const QByteArray &body) {
            const auto value = decode(body, owner);
            if (value)
                finish(*value);
            return value.has_value();
        };
        (new AccountClient(manager, *account, call))->start(request, onSuccess, finish);
    } else {
        finish(AccountError(account.error()));
    }
    return call->future();
}

/// Sends \p request for the current account, and ignores the body of a successful response.
QFuture<AccountResult<void>> sendRequest(AccountManager &accounts, const AccountRequest &request)
{
    return sendRequest<void>(accounts, request, [](const QByteArray &, const Account &) {
        return std::make_optional<AccountResult<void>>();
    });
}

QFuture<AccountResult<QList<Credential>>> listCredentials(AccountManager &accounts, const char *collection)
{
    return sendRequest<QList<Credential>>(
        accounts, {"GET", collection},
        [](const QByteArray &body, const Account &) { return decodeCredentials(body); });
}

} // namespace

AccountManagement::AccountManagement(Database &database, QObject *parent)
    : AccountManagement(database.internals().accounts(), parent)
{
}

AccountManagement::AccountManagement(AccountManager &accounts, QObject *parent)
    : QObject(parent),
      m_accounts(accounts)
{
}

QFuture<AccountResult<void>> AccountManagement::changePassword(const QString &currentPassword,
                                                               const QString &newPassword)
{
    return sendRequest(m_accounts,
                       {"PUT", path::password, encodePasswordChange({currentPassword, newPassword})});
}

QFuture<AccountResult<void>> AccountManagement::deleteAccount(const QString &password)
{
    return sendRequest(m_accounts, {"POST", path::accountDeletion, encodeAccountDeletion(password)});
}

QFuture<AccountResult<QList<Credential>>> AccountManagement::devices()
{
    return listCredentials(m_accounts, path::sessions);
}

QFuture<AccountResult<void>> AccountManagement::signOutDevice(const QString &id)
{
    return sendRequest(m_accounts, {"DELETE", credentialPath(path::sessions, id)});
}

QFuture<AccountResult<Pairing>> AccountManagement::createPairing(const QString &name,
                                                                 const QStringList &grants)
{
    const auto decode = [](const QByteArray &body, const Account &account) {
        std::optional<Pairing> pairing = decodePairing(body);
        if (pairing && canonicalServerAddress(pairing->pageAddress).isEmpty())
            pairing->pageAddress = account.serverOrigin + QLatin1StringView(path::webApp) + u'/';
        return pairing;
    };
    return sendRequest<Pairing>(m_accounts, {"POST", path::pairings, encodePairingRequest({name, grants})},
                                decode);
}

QFuture<AccountResult<QList<Credential>>> AccountManagement::apiTokens()
{
    return listCredentials(m_accounts, path::tokens);
}

QFuture<AccountResult<NewApiToken>> AccountManagement::createApiToken(const QString &name, AccessScope scope)
{
    // The TZ variable may contain a POSIX rule or a path instead of an IANA ID.
    const QByteArray zone = QTimeZone::systemTimeZoneId();
    const QString timeZone =
        QTimeZone::availableTimeZoneIds().contains(zone) ? QString::fromUtf8(zone) : QString();
    return sendRequest<NewApiToken>(
        m_accounts, {"POST", path::tokens, encodeApiTokenRequest({name, scope, timeZone})},
        [](const QByteArray &body, const Account &) { return decodeNewApiToken(body); });
}

QFuture<AccountResult<void>> AccountManagement::revokeApiToken(const QString &id)
{
    return sendRequest(m_accounts, {"DELETE", credentialPath(path::tokens, id)});
}

} // namespace daybook
