#include "sync/account/authclient.h"

#include "sync/account/replyerror.h"
#include "sync/core/account/account.h"
#include "sync/core/account/serveraddress.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

#include <QSysInfo>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxDeviceNameLength = 64;

std::optional<AccountResource> accountInReply(const TransportReply &reply)
{
    return isServerSuccess(reply) ? decodeAccount(reply.body) : std::nullopt;
}

std::optional<SessionResource> sessionInReply(const TransportReply &reply)
{
    return isServerSuccess(reply) ? decodeSession(reply.body) : std::nullopt;
}

/// Normalizes \p input for Account::serverOrigin, so that each server has exactly one origin string.
Result<QString> canonicalOrigin(const QString &input)
{
    const QString address = canonicalServerAddress(input);
    if (address.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            errorDetail(QT_TRANSLATE_NOOP(
                "Error",
                "the server must be an address such as https://example.org or http://127.0.0.1:8080"))};
    return address;
}

Account toAccount(const QString &origin, const AccountResource &resource)
{
    Account account;
    account.serverOrigin = origin;
    account.serverAccountId = resource.accountId;
    account.username = resource.username;
    account.displayName = resource.displayName;
    return account;
}

bool isTokenRejected(const TransportReply &reply)
{
    return classifyFailure(reply, SystemClock().now()).kind == ClassifiedResponse::Kind::SessionExpired;
}

/// Shortens the timeout, because a command-line program waits for the result of a sign-out before it exits.
TransportRequest withSignOutTimeout(TransportRequest request)
{
    request.timeout = std::chrono::milliseconds(2500);
    return request;
}

/// Takes the place of a request that was not sent. Destroying it cancels the calls queued for its context.
struct QueuedCall final : TransportCall
{
    QObject context;
};

} // namespace

struct AuthClient::Private
{
    std::unique_ptr<Transport> transport;
    std::unique_ptr<TransportCall> call;
};

AuthClient::AuthClient(std::unique_ptr<Transport> transport, QObject *parent)
    : QObject(parent),
      d(new Private{std::move(transport), nullptr})
{
}

AuthClient::~AuthClient() = default;

void AuthClient::signUp(const QString &serverOrigin, const QString &username, const QString &password,
                        const QString &displayName, const QString &invitation)
{
    const Result<QString> origin = canonicalOrigin(serverOrigin);
    if (!origin)
        return failLater(origin.error());
    d->call = d->transport->send(signUpRequest(*origin, username, password, displayName, invitation),
                                 [this, origin = *origin](const TransportReply &reply) {
                                     if (const auto account = accountInReply(reply)) {
                                         failpoint(Failpoint::AccountCreated);
                                         Q_EMIT signedUp(toAccount(origin, *account));
                                     } else {
                                         Q_EMIT failed(errorFromReply(origin, reply));
                                     }
                                 });
}

void AuthClient::signIn(const QString &serverOrigin, const QString &username, const QString &password)
{
    const Result<QString> origin = canonicalOrigin(serverOrigin);
    if (!origin)
        return failLater(origin.error());
    const QString device = QSysInfo::machineHostName().left(maxDeviceNameLength);
    d->call = d->transport->send(signInRequest(*origin, username, password, device),
                                 [this, origin = *origin](const TransportReply &reply) {
                                     if (const auto session = sessionInReply(reply)) {
                                         failpoint(Failpoint::SessionStarted);
                                         Q_EMIT signedIn({toAccount(origin, session->account),
                                                          {session->accessToken, session->refreshToken}});
                                     } else {
                                         Q_EMIT failed(errorFromReply(origin, reply));
                                     }
                                 });
}

void AuthClient::signOut(const QString &serverOrigin, const TokenPair &tokens)
{
    const Result<QString> origin = canonicalOrigin(serverOrigin);
    if (!origin)
        return failLater(origin.error());
    const auto handleReply = [this, origin = *origin, tokens](const TransportReply &reply) {
        if (isServerSuccess(reply))
            Q_EMIT signedOut();
        else if (isTokenRejected(reply) && !tokens.refreshToken.isEmpty())
            refreshAndSignOut(origin, tokens.refreshToken);
        else
            Q_EMIT failed(errorFromReply(origin, reply));
    };
    d->call =
        d->transport->send(withSignOutTimeout(signOutRequest(*origin, tokens.accessToken)), handleReply);
}

void AuthClient::refreshAndSignOut(const QString &origin, const QString &refreshToken)
{
    const auto handleReply = [this, origin](const TransportReply &reply) {
        if (const auto session = sessionInReply(reply))
            signOut(origin, {session->accessToken, {}}); // Omitting the refresh token prevents a loop.
        else if (isTokenRejected(reply))
            Q_EMIT signedOut();
        else
            Q_EMIT failed(errorFromReply(origin, reply));
    };
    d->call = d->transport->send(withSignOutTimeout(refreshRequest(origin, refreshToken)), handleReply);
}

/// Emits failed() from the event loop, like the result of a request.
void AuthClient::failLater(const Error &error)
{
    auto call = std::make_unique<QueuedCall>();
    QMetaObject::invokeMethod(
        &call->context, [this, error] { Q_EMIT failed(error); }, Qt::QueuedConnection);
    d->call = std::move(call);
}

} // namespace daybook
