#pragma once

#include "sync/server/api/changefeed.h"
#include "sync/server/api/inflightkeys.h"
#include "sync/server/common/metrics.h"
#include "sync/server/records/idempotencygate.h"

namespace daybook {

/// What somebody who has signed in asks about entries: read on the caller's thread, decided and stored in one
/// transaction, answered when that is durable. **Thread:** any. **Ends:** behind the storage.
class EntryRequests
{
public:
    EntryRequests(Storage &storage, Entrance &entrance, const Clock &clock,
                  IdempotencyGate::Retention retention, Metrics &metrics, Timer &timer, ChangeFeed &changes);

    void operate(OperationType type, const ClientEntryId &pathId, const ServerRequest &request,
                 ReplyHandler done);
    void operateMany(const ServerRequest &request, ReplyHandler done);
    void read(const ClientEntryId &id, const ServerRequest &request, ReplyHandler done);
    void readReceipt(const ServerRequest &request, ReplyHandler done);
    void withdraw(const ServerRequest &request, ReplyHandler done);

private:
    using GiveReply = std::function<ServerReply()>;
    using Question = ServerReply (IdempotencyGate::*)(const QByteArray &);

    /// Whoever may ask gets \p answer; the others learn nothing from it.
    void answer(const ServerRequest &request, const GiveReply &answer, ReplyHandler done);
    void write(const ServerRequest &request, Handler handler, ReplyHandler done);
    void ask(Question question, AccountHeader need, const ServerRequest &request, ReplyHandler done);
    /// \p done for the operations \p ids, which are handed to the writer next; \p inProgress is the answer
    /// while their first copies run.
    ReplyHandler whenCommitted(const QByteArrayList &ids, const ServerRequest &request,
                               const GiveReply &inProgress, ReplyHandler done);
    /// \p done, which gets the reply \p instead when it has waited for two seconds.
    ReplyHandler notForEver(const ServerRequest &request, const GiveReply &instead, ReplyHandler done);
    IdempotencyGate gate(StorageTransaction &transaction, const Actor &actor) const
    {
        return {transaction, actor.id, m_clock.now(), m_retention};
    }

    Storage &m_storage;
    Entrance &m_entrance;
    const Clock &m_clock;
    const IdempotencyGate::Retention m_retention;
    Metrics &m_metrics;
    Timer &m_timer;
    RunningOperations m_running;
    ChangeFeed &m_changes;
};

} // namespace daybook
