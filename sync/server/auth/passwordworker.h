#pragma once

#include "sync/server/auth/ratelimiter.h"
#include "sync/server/common/blockingqueue.h"
#include "sync/server/common/request.h"

#include <thread>

namespace daybook::server {

/// The thread that checks passwords one after the other, so that they never hold the writer. Who keeps trying
/// one account from one address has to wait, and takes no time from the others. **Thread:** any. **Ends:**
/// stop() answers what still waits, and whatever comes later, with 503.
class PasswordWorker
{
public:
    using Check = std::function<ServerResponse()>;

    explicit PasswordWorker(const Clock &clock);
    Q_DISABLE_COPY_MOVE(PasswordWorker)

    /// Runs \p check of the password that \p request brings for \p username and hands its reply to \p done:
    /// success ends the count of the attempts. 429 after too many of them, or at once where too many wait.
    void enqueue(const QString &username, const ServerRequest &request, Check check,
                 ResponseCallback respond);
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
