#include "app/server/auth/passwordworker.h"

#include "app/server/auth/accountservice.h"
#include "app/server/common/response.h"
#include "sync/internal/logging.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The thread checks about 15 passwords per second, so a round of all clients takes up to 17 seconds.
constexpr std::size_t maxQueuedClients = 256;
constexpr std::size_t maxQueuedAttemptsPerClient = 16;
constexpr int maxKnownPairs = 10000;

// Each limit allows a burst of failed attempts, and then one attempt per interval.
constexpr int pairFailureBurst = 10;
constexpr std::chrono::seconds pairFailureInterval(30);
constexpr int clientFailureBurst = 30;
constexpr std::chrono::seconds clientFailureInterval(10);
constexpr int usernameFailureBurst = 50;
constexpr std::chrono::seconds usernameFailureInterval(60);

/// The shipped fail2ban filter matches this line. It omits the username, which the client controls and which
/// may be a mistyped password.
void logFailedAttempt(const QByteArray &client)
{
    qCWarning(lcServer, "Authentication failed from %s", client.constData());
}

} // namespace

PasswordWorker::PasswordWorker(const Clock &clock)
    : m_clock(clock),
      m_pairLimiter(pairFailureBurst, pairFailureInterval),
      m_clientLimiter(clientFailureBurst, clientFailureInterval),
      m_usernameLimiter(usernameFailureBurst, usernameFailureInterval),
      m_knownPairs(maxKnownPairs),
      m_thread([this](const std::stop_token &stopToken) {
          while (const std::optional<Attempt> attempt = takeNext(stopToken))
              attempt->respond(process(*attempt));
      })
{
}

void PasswordWorker::stop()
{
    decltype(m_queues) queues;
    {
        const std::lock_guard lock(m_mutex);
        m_isStopped = true;
        queues.swap(m_queues);
    }
    for (const std::deque<Attempt> &attempts : queues)
        for (const Attempt &attempt : attempts)
            attempt.respond(shuttingDownResponse());
    m_thread.request_stop();
    m_thread.join();
}

void PasswordWorker::enqueue(const QString &username, const ServerRequest &request, Check check,
                             ResponseCallback respond)
{
    const QByteArray client = request.clientKey.toUtf8();
    std::unique_lock lock(m_mutex);
    const auto queue = std::ranges::find_if(m_queues, [&client](const std::deque<Attempt> &attempts) {
        return attempts.front().client == client;
    });
    const bool isNewClient = queue == m_queues.end();
    const bool isFull =
        isNewClient ? m_queues.size() >= maxQueuedClients : queue->size() >= maxQueuedAttemptsPerClient;
    if (isFull) {
        lock.unlock();
        return respond(problemResponse(
            {ProblemCode::RateLimited, u"The server is handling too many password checks."_s}));
    }
    if (m_isStopped) {
        lock.unlock();
        return respond(shuttingDownResponse());
    }
    std::deque<Attempt> &clientQueue = isNewClient ? m_queues.emplace_back() : *queue;
    clientQueue.push_back({usernameKey(username).toUtf8(), client, std::move(check), std::move(respond)});
    m_hasAttempts.notify_one();
}

/// Blocks until an attempt is queued. Returns no value if a stop was requested.
std::optional<PasswordWorker::Attempt> PasswordWorker::takeNext(const std::stop_token &stopToken)
{
    std::unique_lock lock(m_mutex);
    if (!m_hasAttempts.wait(lock, stopToken, [this] { return !m_queues.empty(); }))
        return std::nullopt;
    Attempt attempt = std::move(m_queues.front().front());
    m_queues.front().pop_front();
    if (m_queues.front().empty())
        m_queues.pop_front();
    else
        m_queues.splice(m_queues.end(), m_queues, m_queues.begin());
    return attempt;
}

/// Applies the rate limits here rather than in enqueue(), so that concurrent attempts count like sequential
/// ones.
ServerResponse PasswordWorker::process(const Attempt &attempt)
{
    const Milliseconds now = m_clock.steady();
    const QByteArray pair = attempt.username + '\n' + attempt.client;
    std::chrono::seconds retryAfter =
        std::max(m_pairLimiter.retryAfter(pair, now), m_clientLimiter.retryAfter(attempt.client, now));
    if (!m_knownPairs.contains(pair))
        retryAfter = std::max(retryAfter, m_usernameLimiter.retryAfter(attempt.username, now));
    if (retryAfter > std::chrono::seconds::zero()) {
        logFailedAttempt(attempt.client);
        return rateLimitedResponse(u"Too many failed password attempts."_s, retryAfter);
    }

    ServerResponse response = attempt.check();
    if (response.status < 300) {
        m_pairLimiter.reset(pair);
        m_knownPairs.insert(pair, new bool(true));
    } else if (response.status == 401 || response.status == 409) {
        logFailedAttempt(attempt.client);
        m_pairLimiter.tryAcquire(pair, now);
        m_clientLimiter.tryAcquire(attempt.client, now);
        m_usernameLimiter.tryAcquire(attempt.username, now);
    }
    return response;
}

} // namespace daybook::server
