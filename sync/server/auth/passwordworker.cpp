#include "sync/server/auth/passwordworker.h"

#include "sync/server/auth/accountservice.h"
#include "sync/server/common/response.h"

namespace daybook {
namespace {

/// One thread checks some fifteen passwords a second: whoever comes behind so many waits too long.
constexpr std::size_t maximumWaiting = 64;
/// Of one address, so that it takes no more than a second from the others.
constexpr std::size_t maximumOfOneAddress = 16;

constexpr int attemptsInARow = 10;
constexpr std::chrono::seconds attemptInterval(30);

} // namespace

PasswordQueue::PasswordQueue(const Clock &clock)
    : m_clock(clock),
      m_attempts(attemptsInARow, attemptInterval),
      m_waiting(maximumWaiting),
      m_thread([this] {
          for (auto attempt = m_waiting.take(1); !attempt.empty(); attempt = m_waiting.take(1))
              attempt.front().done(answer(attempt.front()));
      })
{
}

void PasswordQueue::stop()
{
    m_waiting.close();
    for (const Attempt &left : m_waiting.take(maximumWaiting))
        left.done(shuttingDown());
    m_thread.join();
}

void PasswordQueue::put(const QString &username, const ServerRequest &request, Check check, ReplyHandler done)
{
    const QByteArray address = '\n' + request.peerAddress.toUtf8();
    const auto isFromThere = [&address](const Attempt &other) { return other.who.endsWith(address); };
    const bool isCrowd = m_waiting.count(isFromThere) >= maximumOfOneAddress;
    Attempt attempt{usernameKey(username).toUtf8() + address, std::move(check), std::move(done)};
    if (const auto refused = isCrowd ? std::optional(std::move(attempt)) : m_waiting.put(std::move(attempt)))
        refused->done(m_waiting.isClosed()
                          ? shuttingDown()
                          : problemReply({ProblemCode::RateLimited,
                                          QStringLiteral("Too many are signing in at the moment.")}));
}

/// Counted when its turn comes, so that many at once are not more than many in a row.
ServerReply PasswordQueue::answer(const Attempt &attempt)
{
    const std::chrono::seconds wait = m_attempts.take(attempt.who, m_clock.steady());
    if (wait > std::chrono::seconds::zero())
        return rateLimited(QStringLiteral("Too many attempts with a wrong password."), wait);
    ServerReply reply = attempt.check();
    if (reply.status < 300 || reply.status >= 500)
        m_attempts.forgive(attempt.who);
    return reply;
}

} // namespace daybook
