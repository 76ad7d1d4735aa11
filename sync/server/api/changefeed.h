#pragma once

#include "sync/protocol/changemessages.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/common/timerthread.h"
#include "sync/server/storage/postgresnotifier.h"

#include <QMultiHash>

namespace daybook {

/// `GET /v1/changes`: what has become of an account's entries since a cursor. A request may wait for the next
/// change. **Thread:** any. **Ends:** stopWaiting() before the storage.
class ChangeFeed
{
public:
    ChangeFeed(Storage &storage, Entrance &entrance, const Clock &clock, Timer &timer);

    void read(const ServerRequest &request, ReplyHandler done);
    /// Something of the account has changed, durably: whoever waits for it looks again, in every process.
    void changed(const QByteArray &accountId);
    /// Who waits gets what there is, and so does who comes later.
    void stopWaiting();

private:
    struct Reader;
    using ReaderPointer = std::shared_ptr<Reader>;

    enum class Look { First, Again };

    /// Answers if there is something, or no time left to wait for it.
    void look(const ReaderPointer &reader, Look which);
    /// Those of the account, or all where \p accountId is empty.
    void lookAgain(const QByteArray &accountId);
    void wait(const ReaderPointer &reader);
    bool enter(const ReaderPointer &reader);
    void give(const ReaderPointer &reader, ServerReply reply);
    bool mayWait(const Reader &reader);

    Storage &m_storage;
    Entrance &m_entrance;
    const Clock &m_clock;
    Timer &m_timer;
    std::mutex m_mutex;
    QMultiHash<QByteArray, ReaderPointer> m_waiting; ///< by account id
    bool m_mayWait = true;
    std::optional<Announcements> m_announcements; ///< where others may work on the same database
};

} // namespace daybook
