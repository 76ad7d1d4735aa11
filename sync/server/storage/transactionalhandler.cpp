#include "sync/server/storage/transactionalhandler.h"

#include "sync/server/common/response.h"

namespace daybook::server {

TransactionExecutor::Task makeTask(TransactionalHandler handler, ResponseCallback respond)
{
    const auto response = std::make_shared<ServerResponse>();
    return {[response, handler = std::move(handler)](Transaction &transaction) {
                *response = handler(transaction);
            },
            [response, respond = std::move(respond)](TransactionExecutor::Outcome outcome) {
                respond(outcome == TransactionExecutor::Outcome::Committed ? std::move(*response)
                                                                           : storageErrorResponse(outcome));
            }};
}

ServerResponse storageErrorResponse(TransactionExecutor::Outcome outcome)
{
    switch (outcome) {
    case TransactionExecutor::Outcome::Unavailable:
        return problemResponse({ProblemCode::StorageUnavailable,
                                QStringLiteral("The database is not available; nothing was done.")});
    case TransactionExecutor::Outcome::Unknown: // no 503: that says that nothing was done
        return problemResponse(
            {ProblemCode::OperationInProgress,
             QStringLiteral("The database has gone; whether it was done shows the next time.")});
    case TransactionExecutor::Outcome::InProgress: return inProgressResponse();
    case TransactionExecutor::Outcome::Committed:
    case TransactionExecutor::Outcome::InternalError: break;
    }
    return problemResponse(
        {ProblemCode::InternalError, QStringLiteral("A fault of the server; nothing was done.")});
}

} // namespace daybook::server
