#include "sync/server/auth/passwordworker.h"

#include "sync/server/auth/accountservice.h"
#include "sync/server/common/response.h"

namespace daybook::server {
namespace {

/// The thread checks about 15 passwords per second, so a full queue takes about four seconds.
constexpr std::size_t maxQueuedAttempts = 64;
/// Limits the delay that one address can cause to about one second.
constexpr std::size_t maxQueuedAttemptsPerAddress = 16;

constexpr int attemptBurst = 10;
constexpr std::chrono::seconds attemptInterval(30);

} // namespace

PasswordWorker::PasswordWorker(const Clock &clock)
    : m_clock(clock),
      m_rateLimiter(attemptBurst, attemptInterval),
      m_queue(maxQueuedAttempts),
      m_thread([this] {
          for (auto attempts = m_queue.take(1); !attempts.empty(); attempts = m_queue.take(1))
              attempts.front().respond(process(attempts.front()));
      })
{
}

void PasswordWorker::stop()
{
    m_queue.close();
    for (const Attempt &attempt : m_queue.take(maxQueuedAttempts))
        attempt.respond(shuttingDownResponse());
    m_thread.join();
}

void PasswordWorker::enqueue(const QString &username, const ServerRequest &request, Check check,
                             ResponseCallback respond)
{
    const QByteArray address = '\n' + request.clientKey.toUtf8();
    const auto hasSameAddress = [&address](const Attempt &other) {
        return other.rateLimitKey.endsWith(address);
    };
    const bool isAddressOverLimit = m_queue.count(hasSameAddress) >= maxQueuedAttemptsPerAddress;
    Attempt attempt{usernameKey(username).toUtf8() + address, std::move(check), std::move(respond)};
    if (const auto rejected =
            isAddressOverLimit ? std::optional(std::move(attempt)) : m_queue.push(std::move(attempt)))
        rejected->respond(
            m_queue.isClosed()
                ? shuttingDownResponse()
                : problemResponse({ProblemCode::RateLimited,
                                   QStringLiteral("The server is handling too many password checks.")}));
}

/// Applies the rate limit here rather than in enqueue(), so that concurrent attempts count like sequential
/// ones.
ServerResponse PasswordWorker::process(const Attempt &attempt)
{
    const std::chrono::seconds retryAfter = m_rateLimiter.tryAcquire(attempt.rateLimitKey, m_clock.steady());
    if (retryAfter > std::chrono::seconds::zero())
        return rateLimitedResponse(QStringLiteral("Too many failed password attempts."), retryAfter);
    ServerResponse response = attempt.check();
    if (response.status < 300 || response.status >= 500)
        m_rateLimiter.reset(attempt.rateLimitKey);
    return response;
}

} // namespace daybook::server
