#include "sync/account/changefeedreader.h"

#include "sync/internal/errordetail.h"
#include "sync/network/eventlooptimer.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr Milliseconds feedProgressInterval{100};
constexpr int maxAttemptsPerPage = 5;
/// A longer Retry-After fails the request, because a user is waiting for the result.
constexpr Milliseconds maxRateLimitDelay = std::chrono::minutes(1);

Error signInRequiredError()
{
    return {ErrorKind::Credentials,
            errorDetail(QT_TRANSLATE_NOOP("Error", "The session has ended. Sign in again.")),
            problemInfo(ProblemCode::Unauthenticated).name};
}

} // namespace

ChangeFeedReader::ChangeFeedReader(const Account &account, Schema schema, const CredentialScope &credentials,
                                   std::unique_ptr<Transport> transport, Progress progress)
    : m_account(account),
      m_schema(std::move(schema)),
      m_progress(std::move(progress)),
      m_transport(std::move(transport)),
      m_credentials(credentials),
      m_tokenProvider(account, *m_transport, m_credentials, std::make_unique<EventLoopTimer>(), m_clock)
{
}

Result<QString> ChangeFeedReader::read(QString cursor, const ChangeHandler &onChange)
{
    if (!m_token)
        TRY(updateAccessToken());
    for (;;) {
        TRY_ASSIGN(const ChangePage page, fetchPage(cursor));
        for (const RemoteChange &change : page.changes)
            TRY(onChange(change));
        m_receivedCount += std::ssize(page.changes);
        TRY(reportProgress());
        cursor = page.nextCursor;
        if (!page.hasMore)
            return cursor;
    }
}

Result<void> ChangeFeedReader::reportProgress()
{
    if (!m_nextProgress.hasExpired())
        return {};
    m_nextProgress.setRemainingTime(feedProgressInterval / 2); // Timers can fire early.
    return m_progress.report({m_receivedCount});
}

Result<ChangePage> ChangeFeedReader::fetchPage(const QString &cursor)
{
    using enum ClassifiedResponse::Kind;
    for (int attempt = 1;; ++attempt) {
        std::optional<TransportReply> reply;
        const auto call =
            m_transport->sendForAccount(changesRequest(m_account, m_schema, cursor, {}, m_token->accessToken),
                                        [this, &reply](const TransportReply &received) {
                                            reply = received;
                                            m_loop.quit();
                                        });
        TRY(waitUntil([&reply] { return reply.has_value(); }));
        if (auto page = parseChangePage(m_schema, *reply)) {
            m_tokenProvider.markAccepted(m_token->accessToken);
            return std::move(*page);
        }

        const ClassifiedResponse response = classifyFailure(*reply, m_clock.now());
        const bool canRetry = attempt < maxAttemptsPerPage;
        const Milliseconds delay = response.retryAfter.value_or(Milliseconds::max());
        if (canRetry && response.kind == SessionExpired) {
            TRY(updateAccessToken());
        } else if (canRetry && reply->status == 429 && delay <= maxRateLimitDelay) {
            TRY(waitUntil([deadline = QDeadlineTimer(delay)] { return deadline.hasExpired(); }));
        } else if (response.kind == SessionExpired || response.kind == AccountMismatch) {
            return signInRequiredError();
        } else {
            const ErrorKind kind = response.kind == Rejected ? ErrorKind::Rejected : ErrorKind::Network;
            return requestError(kind, response.outcome.errorDetail, response.outcome.errorCode);
        }
    }
}

/// Loads the access token, or replaces it after the server has rejected it.
Result<void> ChangeFeedReader::updateAccessToken()
{
    const auto handler = [this](const TokenResult &result) {
        m_token = result;
        m_loop.quit();
    };
    if (const auto rejected = std::exchange(m_token, std::nullopt))
        m_tokenProvider.requestTokenAfterRejection(rejected->accessToken, handler);
    else
        m_tokenProvider.requestToken(handler);
    TRY(waitUntil([this] { return m_token.has_value(); }));
    switch (m_token->kind) {
    case TokenResult::Kind::Token: return {};
    case TokenResult::Kind::SessionEnded: return signInRequiredError();
    case TokenResult::Kind::StoreFailed: return m_token->error;
    default: return requestError(ErrorKind::Network, m_token->error.detail, m_token->error.code);
    }
}

Result<void> ChangeFeedReader::waitUntil(const std::function<bool()> &isDone)
{
    QTimer progressTimer;
    progressTimer.callOnTimeout(&m_loop, &QEventLoop::quit);
    progressTimer.start(feedProgressInterval);
    while (!isDone()) {
        TRY(reportProgress());
        m_loop.exec();
    }
    return {};
}

Error ChangeFeedReader::requestError(ErrorKind kind, const QString &detail, const QString &code) const
{
    if (code == problemInfo(ProblemCode::AccountDisabled).name)
        return {ErrorKind::Rejected,
                errorDetail(QT_TRANSLATE_NOOP(
                    "Error", "The account is disabled. Ask the server administrator to enable it.")),
                code};
    return {kind,
            u"The records cannot be read from %1 (%2). Check the connection and try again."_s.arg(
                m_account.serverOrigin, detail),
            code};
}

} // namespace daybook
