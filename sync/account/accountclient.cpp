#include "sync/account/accountclient.h"

#include "sync/account/replyerror.h"
#include "sync/account/tokenprovider.h"
#include "sync/internal/protocol/credentialmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/network/eventlooptimer.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

#include <QTimeZone>

#include <list>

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

} // namespace

/// Sends authenticated requests, and repeats a request after its access token has been refreshed.
class AccountClient::Private
{
public:
    /// A request, and the handler for the body of a successful response. The handler returns false if the
    /// body is invalid.
    struct Request
    {
        QByteArray method;
        QByteArray path;
        QByteArray body;
        std::function<bool(const QByteArray &)> handleSuccess;
    };

    Private(AccountClient &client, const Account &account, std::unique_ptr<TokenStore> tokenStore,
            std::unique_ptr<Transport> transport)
        : m_client(client),
          m_account(account),
          m_tokenStore(std::move(tokenStore)),
          m_transport(std::move(transport)),
          m_tokenProvider(account, *m_transport, *m_tokenStore, std::make_unique<EventLoopTimer>(), m_clock)
    {
    }

    const Account &account() const { return m_account; }
    void start(const Request &request) { m_tokenProvider.requestToken(senderFor(request)); }

    void list(const char *collection, void (AccountClient::*signal)(const QList<Credential> &))
    {
        start({"GET", collection, {}, [this, signal](const QByteArray &body) {
                   const auto credentials = decodeCredentials(body);
                   if (credentials)
                       Q_EMIT(m_client.*signal)(*credentials);
                   return credentials.has_value();
               }});
    }

    void revoke(const char *collection, const QString &id, void (AccountClient::*signal)(const QString &))
    {
        start({"DELETE", credentialPath(collection, id), {}, [this, id, signal](const QByteArray &) {
                   Q_EMIT(m_client.*signal)(id);
                   return true;
               }});
    }

private:
    TokenProvider::Handler senderFor(const Request &request)
    {
        return [this, request](const TokenResult &token) {
            if (token.kind == TokenResult::Kind::Token)
                send(request, token.accessToken);
            else
                Q_EMIT m_client.failed(errorForTokenResult(token));
        };
    }

    void send(const Request &request, const QString &accessToken)
    {
        const auto slot = m_calls.emplace(m_calls.end());
        *slot = m_transport->sendForAccount(
            accountManagementRequest(m_account, request.method, request.path, request.body, accessToken),
            [this, slot, request, accessToken](const TransportReply &reply) {
                const auto call = std::move(*slot); // Keeps the call alive, because it owns this lambda.
                m_calls.erase(slot);
                handleReply(request, accessToken, reply);
            });
    }

    void handleReply(const Request &request, const QString &accessToken, const TransportReply &reply)
    {
        AccountError error = errorFromReply(m_account.serverOrigin, reply);
        // A wrong current password also has status 401. Repeating it would count as a second failed attempt.
        if (reply.status == 401 && error.reason == AccountError::Reason::SessionEnded)
            return m_tokenProvider.requestTokenAfterRejection(accessToken, senderFor(request));
        if (hasProtocolHeader(reply))
            m_tokenProvider.markAccepted(accessToken);
        if (isServerSuccess(reply) && request.handleSuccess(reply.body))
            return;

        if (request.method == "DELETE" && error.code == problemInfo(ProblemCode::NotFound).name)
            error.kind = ErrorKind::NotFound;
        Q_EMIT m_client.failed(error);
    }

    AccountClient &m_client;
    Account m_account;
    SystemClock m_clock;
    std::unique_ptr<TokenStore> m_tokenStore;
    std::unique_ptr<Transport> m_transport;
    TokenProvider m_tokenProvider;
    std::list<std::unique_ptr<TransportCall>> m_calls;
};

AccountClient::AccountClient(const Account &account, std::unique_ptr<TokenStore> tokenStore,
                             std::unique_ptr<Transport> transport, QObject *parent)
    : QObject(parent),
      d(std::make_unique<Private>(*this, account, std::move(tokenStore), std::move(transport)))
{
}

AccountClient::~AccountClient() = default;

void AccountClient::changePassword(const QString &currentPassword, const QString &newPassword)
{
    d->start({"PUT", path::password, encodePasswordChange({currentPassword, newPassword}),
              [this](const QByteArray &) {
                  Q_EMIT passwordChanged();
                  return true;
              }});
}

void AccountClient::deleteAccount(const QString &password)
{
    d->start({"POST", path::accountDeletion, encodeAccountDeletion(password), [this](const QByteArray &) {
                  Q_EMIT accountDeleted();
                  return true;
              }});
}

void AccountClient::listDevices() { d->list(path::sessions, &AccountClient::devicesListed); }

void AccountClient::signOutDevice(const QString &id)
{
    d->revoke(path::sessions, id, &AccountClient::deviceSignedOut);
}

void AccountClient::listApiTokens() { d->list(path::tokens, &AccountClient::apiTokensListed); }

void AccountClient::createApiToken(const QString &name, AccessScope scope)
{
    // The TZ variable may contain a POSIX rule or a path instead of an IANA ID.
    const QByteArray zone = QTimeZone::systemTimeZoneId();
    const QString timeZone =
        QTimeZone::availableTimeZoneIds().contains(zone) ? QString::fromUtf8(zone) : QString();
    d->start({"POST", path::tokens, encodeApiTokenRequest({name, scope, timeZone}),
              [this](const QByteArray &body) {
                  const auto token = decodeNewApiToken(body);
                  if (token)
                      Q_EMIT apiTokenCreated(*token);
                  return token.has_value();
              }});
}

void AccountClient::revokeApiToken(const QString &id)
{
    d->revoke(path::tokens, id, &AccountClient::apiTokenRevoked);
}

void AccountClient::createPairing(const QString &name, const QStringList &grants)
{
    d->start({"POST", path::pairings, encodePairingRequest({name, grants}), [this](const QByteArray &body) {
                  std::optional<Pairing> pairing = decodePairing(body);
                  if (!pairing)
                      return false;
                  pairing->pageAddress = d->account().serverOrigin + QLatin1StringView(path::webApp) + u'/';
                  Q_EMIT pairingCreated(*pairing);
                  return true;
              }});
}

} // namespace daybook
