#include "app/server/api/accountcontroller.h"

#include "app/server/common/response.h"
#include "app/server/records/recordoperation.h"
#include "app/server/storage/lostaccounts.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/testhooks/failpoint.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Checks the content type of \p request and decodes its body with \p decode.
template<typename T>
Decoded<T> decodeJsonBody(const ServerRequest &request, Decoded<T> (*decode)(const QByteArray &))
{
    if (const auto problem = checkJsonContent(request))
        return *problem;
    return decode(request.body);
}

} // namespace

AccountController::AccountController(TransactionExecutor &executor, Authenticator &authenticator,
                                     AccountService &accounts, const Clock &clock, bool isRegistrationOpen,
                                     int signUpsPerHour)
    : m_executor(executor),
      m_authenticator(authenticator),
      m_accounts(accounts),
      m_clock(clock),
      m_isRegistrationOpen(isRegistrationOpen),
      m_passwordWorker(clock)
{
    if (signUpsPerHour > 0)
        m_signUpLimiter.emplace(signUpsPerHour,
                                std::chrono::microseconds(std::chrono::hours(1)) / signUpsPerHour);
}

void AccountController::signUp(const ServerRequest &request, ResponseCallback respond)
{
    const Decoded<SignUpRequest> decoded = decodeJsonBody(request, decodeSignUp);
    if (!decoded)
        return respond(problemResponse(decoded.error()));
    const SignUpRequest &signUpRequest = *decoded;
    if (!m_isRegistrationOpen && signUpRequest.invitation.isEmpty())
        return respond(
            problemResponse({ProblemCode::RegistrationClosed,
                             u"Registration is closed. Ask the server administrator for an invitation."_s}));
    const auto check = [this, signUpRequest, client = request.clientKey.toUtf8()] {
        return signUpWithinLimit(signUpRequest, client);
    };
    m_passwordWorker.enqueue(signUpRequest.username, request, check, std::move(respond));
}

/// Runs on the password worker, so concurrent sign-ups count like sequential ones.
ServerResponse AccountController::signUpWithinLimit(const SignUpRequest &request, const QByteArray &client)
{
    const bool isLimited = m_signUpLimiter && request.invitation.isEmpty();
    if (isLimited) {
        if (const auto delay = m_signUpLimiter->retryAfter(client, m_clock.steady()); delay.count() > 0)
            return rateLimitedResponse(u"Too many accounts were created from this address."_s, delay);
    }
    ServerResponse response = m_accounts.signUp(request);
    if (response.status == 201) {
        qCWarning(lcServer, "An account was created from %s", client.constData());
        if (isLimited)
            m_signUpLimiter->tryAcquire(client, m_clock.steady());
    }
    return response;
}

void AccountController::signIn(const ServerRequest &request, ResponseCallback respond)
{
    const Decoded<SignInRequest> decoded = decodeJsonBody(request, decodeSignIn);
    if (!decoded)
        return respond(problemResponse(decoded.error()));
    const SignInRequest &signInRequest = *decoded;
    const auto check = [this, signInRequest] { return m_accounts.signIn(signInRequest); };
    m_passwordWorker.enqueue(signInRequest.username, request, check, std::move(respond));
}

void AccountController::refresh(const ServerRequest &request, ResponseCallback respond)
{
    const Decoded<QString> token = decodeJsonBody(request, decodeRefresh);
    if (!token)
        return respond(problemResponse(token.error()));
    const auto rotate = [this, token = *token](Transaction &transaction) {
        const Decoded<SessionResource> session = m_authenticator.sessions(transaction).refresh(token);
        if (!session)
            return problemResponse(session.error());
        return jsonResponse(200, encodeSession(*session));
    };
    const auto onCommitted = [respond = std::move(respond)](ServerResponse response) {
        failpoint(Failpoint::ServerCommitted);
        respond(std::move(response));
    };
    m_executor.write(makeTask(rotate, onCommitted));
}

void AccountController::signOut(AccessScope scope, const ServerRequest &request, ResponseCallback respond)
{
    const auto revokeSession = [this](Transaction &transaction, const Actor &actor) {
        m_authenticator.credentials(transaction).revoke(actor.credentialId, CredentialEvent::SignOut);
        return ServerResponse{204, {}, {}, {}};
    };
    m_executor.write(
        makeTask(m_authenticator.withAuthAndRateLimit(request,
                                                      {.accountHeader = AccountHeader::Optional,
                                                       .tokenScope = scope,
                                                       .allowsDisabledAccount = true,
                                                       .budget = RequestBudget::AccountManagement},
                                                      revokeSession),
                 std::move(respond)));
}

// Authenticates on a database thread, then moves to the password worker, because hashing would block the
// database thread.
template<typename Body>
void AccountController::handleWithPassword(
    const ServerRequest &request, Decoded<Body> (*decode)(const QByteArray &),
    ServerResponse (AccountService::*handler)(const Actor &, const Body &), ResponseCallback respond)
{
    const auto decoded = std::make_shared<Decoded<Body>>(decodeJsonBody(request, decode));
    const auto actor = std::make_shared<Actor>();
    const auto identify = [actor, decoded](Transaction &, const Actor &authenticated) {
        *actor = authenticated;
        if (!decoded->has_value())
            return problemResponse(decoded->error());
        return ServerResponse{204, {}, {}, {}};
    };
    const auto onAuthenticated = [this, actor, decoded, request, handler,
                                  respond = std::move(respond)](const ServerResponse &authResponse) {
        if (authResponse.status >= 300)
            return respond(authResponse);
        const auto check = [this, actor, handler, body = decoded->value()] {
            return (m_accounts.*handler)(*actor, body);
        };
        m_passwordWorker.enqueue(
            actor->account.username, request, check, [actor, respond](ServerResponse response) {
                respond(withAccountHeader(std::move(response), actor->account.accountId.toLatin1()));
            });
    };
    m_executor.read(deviceTask(request, identify, onAuthenticated));
}

void AccountController::changePassword(const ServerRequest &request, ResponseCallback respond)
{
    handleWithPassword(request, decodePasswordChange, &AccountService::changePassword, std::move(respond));
}

void AccountController::deleteAccount(const ServerRequest &request, ResponseCallback respond)
{
    handleWithPassword(request, decodeAccountDeletion, &AccountService::deleteAccount, std::move(respond));
}

void AccountController::listCredentials(CredentialGroup group, const ServerRequest &request,
                                        ResponseCallback respond)
{
    const auto list = [this, group](Transaction &transaction, const Actor &actor) {
        return jsonResponse(200, encodeCredentials(credentials(transaction, actor, group)));
    };
    m_executor.read(deviceTask(request, list, std::move(respond)));
}

void AccountController::revokeCredential(CredentialGroup group, const QString &id,
                                         const ServerRequest &request, ResponseCallback respond)
{
    const auto revoke = [this, group, id](Transaction &transaction, const Actor &actor) {
        const QList<Credential> owned = credentials(transaction, actor, group);
        if (std::ranges::find(owned, id, &Credential::id) == owned.end())
            return problemResponse(
                {ProblemCode::NotFound,
                 u"This account has no such device or token. It may already have been revoked."_s});
        m_authenticator.credentials(transaction).revoke(id);
        return ServerResponse{204, {}, {}, {}};
    };
    m_executor.write(deviceTask(request, revoke, std::move(respond)));
}

void AccountController::createApiToken(const ServerRequest &request, ResponseCallback respond)
{
    const auto create = [this, decoded = decodeJsonBody(request, decodeApiTokenRequest)](
                            Transaction &transaction, const Actor &actor) {
        if (!decoded)
            return problemResponse(decoded.error());
        const Decoded<NewApiToken> token =
            m_authenticator.sessions(transaction).createApiToken(actor, *decoded);
        if (!token)
            return problemResponse(token.error());
        return jsonResponse(201, encodeNewApiToken(*token));
    };
    m_executor.write(deviceTask(request, create, std::move(respond)));
}

void AccountController::createPairing(const Pairing &page, const ServerRequest &request,
                                      ResponseCallback respond)
{
    const auto create = [this, page, decoded = decodeJsonBody(request, decodePairingRequest)](
                            Transaction &transaction, const Actor &actor) {
        if (!decoded)
            return problemResponse(decoded.error());
        Pairing pairing = m_authenticator.sessions(transaction).createPairing(actor, *decoded);
        pairing.pageAddress = page.pageAddress;
        pairing.authorityFingerprint = page.authorityFingerprint;
        return jsonResponse(201, encodePairing(pairing));
    };
    m_executor.write(deviceTask(request, create, std::move(respond)));
}

void AccountController::pairPhone(const ServerRequest &request, ResponseCallback respond)
{
    const Decoded<PhoneSessionRequest> decoded = decodeJsonBody(request, decodePhoneSessionRequest);
    if (!decoded)
        return respond(problemResponse(decoded.error()));
    if (const auto delay = m_codeLimiter.tryAcquire(request.clientKey.toUtf8(), m_clock.steady());
        delay.count() > 0)
        return respond(rateLimitedResponse(u"Too many codes were entered. Try again later."_s, delay));
    const auto pair = [this, body = *decoded](Transaction &transaction) {
        const std::optional<PhoneSession> session = m_authenticator.sessions(transaction).pairPhone(body);
        if (!session)
            return problemResponse({ProblemCode::InvalidCredentials,
                                    u"The code is incorrect, used or expired. Create a new code."_s});
        return jsonResponse(201, JsonWriter()
                                     .text("token", session->token)
                                     .rawJson("account", encodeAccount(session->account))
                                     .object());
    };
    m_executor.write(makeTask(pair, std::move(respond)));
}

void AccountController::readPhoneAccount(const QString &accountId, const ServerRequest &request,
                                         ResponseCallback respond)
{
    const auto read = [accountId](Transaction &transaction, const Actor &) {
        return jsonResponse(200,
                            JsonWriter().boolean("isLost", isAccountLost(transaction, accountId)).object());
    };
    m_executor.read(
        makeTask(m_authenticator.withAuthAndRateLimit(request, {.tokenScope = AccessScope::Phone}, read),
                 std::move(respond)));
}

QList<Credential> AccountController::credentials(Transaction &transaction, const Actor &actor,
                                                 CredentialGroup group) const
{
    QList<Credential> owned = m_authenticator.sessions(transaction).list(actor.id, actor.sessionId);
    owned.removeIf([group](const Credential &credential) {
        return credential.isApiToken() != (group == CredentialGroup::ApiTokens);
    });
    return owned;
}

TransactionExecutor::Task AccountController::deviceTask(const ServerRequest &request,
                                                        Authenticator::ActorHandler handler,
                                                        ResponseCallback respond)
{
    const AccessRule rule{.accountHeader = AccountHeader::Optional,
                          .budget = RequestBudget::AccountManagement};
    return makeTask(m_authenticator.withAuthAndRateLimit(request, rule, std::move(handler)),
                    std::move(respond));
}

} // namespace daybook::server
