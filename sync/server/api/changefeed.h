#pragma once

#include "sync/protocol/changemessages.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/common/timerthread.h"
#include "sync/server/storage/postgresnotifier.h"

#include <QMultiHash>

namespace daybook::server {

/// `GET /v1/changes`: what has become of an account's entries since a cursor. A request may wait for the next
/// change. **Thread:** any. **Ends:** stopLongPolls() before the storage.
class ChangeFeed
{
public:
    ChangeFeed(TransactionExecutor &executor, Authenticator &authenticator, const Clock &clock,
               TimerThread &timer);

    void handle(const ServerRequest &request, ResponseCallback respond);
    /// Something of the account has changed, durably: whoever waits for it looks again, in every process.
    void notifyChanged(const QByteArray &accountId);
    /// Who waits gets what there is, and so does who comes later.
    void stopLongPolls();

private:
    struct Poll;
    using PollPointer = std::shared_ptr<Poll>;

    enum class Pass { First, Recheck };

    /// Answers if there is something, or no time left to wait for it.
    void check(const PollPointer &poll, Pass pass);
    /// Those of the account, or all where \p accountId is empty.
    void wakeLongPolls(const QByteArray &accountId);
    void startLongPoll(const PollPointer &poll);
    bool registerLongPoll(const PollPointer &poll);
    void finish(const PollPointer &poll, ServerResponse response);
    bool canWait(const Poll &poll);

    TransactionExecutor &m_executor;
    Authenticator &m_authenticator;
    const Clock &m_clock;
    TimerThread &m_timer;
    std::mutex m_mutex;
    QMultiHash<QByteArray, PollPointer> m_longPolls; ///< by account id
    bool m_longPollsEnabled = true;
    std::optional<PostgresNotifier> m_notifier; ///< where others may work on the same database
};

} // namespace daybook::server
