#pragma once

#include "sync/server/auth/ratelimiter.h"
#include "sync/server/common/blockingqueue.h"
#include "sync/server/common/request.h"

#include <thread>

namespace daybook {

/// The thread that checks passwords one after the other, so that they never hold the writer. Who keeps trying
/// one account from one address has to wait, and takes no time from the others. **Thread:** any. **Ends:**
/// stop() answers what still waits, and whatever comes later, with 503.
class PasswordQueue
{
public:
    using Check = std::function<ServerReply()>;

    explicit PasswordQueue(const Clock &clock);
    Q_DISABLE_COPY_MOVE(PasswordQueue)

    /// Runs \p check of the password that \p request brings for \p username and hands its reply to \p done:
    /// success ends the count of the attempts. 429 after too many of them, or at once where too many wait.
    void put(const QString &username, const ServerRequest &request, Check check, ReplyHandler done);
    void stop();

private:
    struct Attempt
    {
        QByteArray who;
        Check check;
        ReplyHandler done;
    };

    ServerReply answer(const Attempt &attempt);

    const Clock &m_clock;
    RateLimit m_attempts;
    Inbox<Attempt> m_waiting;
    std::jthread m_thread;
};

} // namespace daybook
