#include "sync/server/storage/transactionalhandler.h"

#include "sync/server/common/response.h"

namespace daybook {

Storage::Work workFor(Handler handler, ReplyHandler done)
{
    const auto reply = std::make_shared<ServerReply>();
    return {[reply, handler = std::move(handler)](StorageTransaction &transaction) {
                *reply = handler(transaction);
            },
            [reply, done = std::move(done)](Storage::Outcome outcome) {
                done(outcome == Storage::Outcome::Durable ? std::move(*reply) : notDone(outcome));
            }};
}

ServerReply notDone(Storage::Outcome outcome)
{
    switch (outcome) {
    case Storage::Outcome::Unavailable:
        return problemReply({ProblemCode::StorageUnavailable,
                             QStringLiteral("The database is not available; nothing was done.")});
    case Storage::Outcome::Unknown: // no 503: that says that nothing was done
        return problemReply(
            {ProblemCode::OperationInProgress,
             QStringLiteral("The database has gone; whether it was done shows the next time.")});
    case Storage::Outcome::Claimed: return stillInProgress();
    case Storage::Outcome::Durable:
    case Storage::Outcome::Fault: break;
    }
    return problemReply(
        {ProblemCode::InternalError, QStringLiteral("A fault of the server; nothing was done.")});
}

} // namespace daybook
