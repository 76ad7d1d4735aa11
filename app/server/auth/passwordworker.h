#pragma once

#include "app/server/auth/ratelimiter.h"
#include "app/server/common/request.h"

#include <QCache>

#include <condition_variable>
#include <deque>
#include <list>
#include <thread>

namespace daybook::server {

/// Runs password checks one at a time on a dedicated thread, so that hashing never blocks the database
/// threads.
///
/// Each client address has its own queue, and the queues are served round-robin. Failed attempts are logged,
/// and rate-limited per username, per client and per combination of both. Thread-safe.
class PasswordWorker
{
public:
    using Check = std::function<ServerResponse()>;

    explicit PasswordWorker(const Clock &clock);
    Q_DISABLE_COPY_MOVE(PasswordWorker)

    /// Queues \p check and passes its response to \p respond. A response with status 401 or 409 counts as a
    /// failed attempt. Responds with 429 if there were too many failed attempts or if the queue is full.
    void enqueue(const QString &username, const ServerRequest &request, Check check,
                 ResponseCallback respond);
    /// Stops the thread. Queued and later checks fail with 503.
    void stop();

private:
    struct Attempt
    {
        QByteArray username; ///< the result of usernameKey()
        QByteArray client;
        Check check;
        ResponseCallback respond;
    };

    std::optional<Attempt> takeNext(const std::stop_token &stopToken);
    ServerResponse process(const Attempt &attempt);

    const Clock &m_clock;
    RateLimiter m_pairLimiter; ///< by username and client
    RateLimiter m_clientLimiter;
    RateLimiter m_usernameLimiter;
    /// The pairs of username and client with a successful attempt. They are exempt from the limit per
    /// username, so that an attacker cannot lock a user out of a familiar network.
    QCache<QByteArray, bool> m_knownPairs;

    std::mutex m_mutex;
    std::condition_variable_any m_hasAttempts;
    std::list<std::deque<Attempt>> m_queues; ///< one per client, in the order of their turns; none is empty
    bool m_isStopped = false;
    std::jthread m_thread;
};

} // namespace daybook::server
