#pragma once

#include "app/server/auth/authenticator.h"
#include "app/server/common/timerthread.h"
#include "app/server/storage/postgresnotifier.h"
#include "sync/internal/protocol/changemessages.h"

#include <QMultiHash>

namespace daybook::server {

/// Handles `GET /v1/changes`, which returns the records that changed after a cursor and supports long
/// polling.
///
/// Thread-safe. Call stopLongPolls() before destroying the executor.
class ChangeFeed
{
public:
    ChangeFeed(TransactionExecutor &executor, const Schema &schema, Authenticator &authenticator,
               TimerThread &timer);

    void handle(const ServerRequest &request, ResponseCallback respond);
    /// Wakes the long polls of \p accountId in all server processes. Call after the change has committed.
    void notifyChanged(const QByteArray &accountId);
    /// Completes all long polls. Later requests return without waiting.
    void stopLongPolls();

private:
    struct Poll;
    using PollPointer = std::shared_ptr<Poll>;

    enum class Pass { First, Recheck };

    /// Queries the feed and responds if there are changes, an error occurs or the deadline has passed.
    void check(const PollPointer &poll, Pass pass);
    /// Checks the long polls of \p accountId again, or all long polls if \p accountId is empty.
    void wakeLongPolls(const QByteArray &accountId);
    void recheck(const PollPointer &poll);
    void startLongPoll(const PollPointer &poll);
    bool registerLongPoll(const PollPointer &poll);
    void finish(const PollPointer &poll, ServerResponse response);
    bool canWait(const Poll &poll);

    TransactionExecutor &m_executor;
    const Schema &m_schema;
    Authenticator &m_authenticator;
    TimerThread &m_timer;
    std::mutex m_mutex;
    QMultiHash<QByteArray, PollPointer> m_longPolls; ///< by account ID
    bool m_longPollsEnabled = true;
    std::optional<PostgresNotifier> m_notifier; ///< PostgreSQL only
};

} // namespace daybook::server
