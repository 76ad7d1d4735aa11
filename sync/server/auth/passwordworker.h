#pragma once

#include "sync/server/auth/ratelimiter.h"
#include "sync/server/common/blockingqueue.h"
#include "sync/server/common/request.h"

#include <thread>

namespace daybook::server {

/// Runs password checks one at a time on a dedicated thread, so that hashing never blocks the database
/// threads.
///
/// Attempts are rate-limited per user name and client address. Thread-safe.
class PasswordWorker
{
public:
    using Check = std::function<ServerResponse()>;

    explicit PasswordWorker(const Clock &clock);
    Q_DISABLE_COPY_MOVE(PasswordWorker)

    /// Queues \p check and passes its response to \p respond. A successful check or a server error resets the
    /// rate limit. Responds with 429 if there were too many failed attempts or if the queue is full.
    void enqueue(const QString &username, const ServerRequest &request, Check check,
                 ResponseCallback respond);
    /// Stops the thread. Queued and later checks fail with 503.
    void stop();

private:
    struct Attempt
    {
        QByteArray rateLimitKey;
        Check check;
        ResponseCallback respond;
    };

    ServerResponse process(const Attempt &attempt);

    const Clock &m_clock;
    RateLimiter m_rateLimiter;
    BlockingQueue<Attempt> m_queue;
    std::jthread m_thread;
};

} // namespace daybook::server
