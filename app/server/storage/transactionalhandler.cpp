#include "app/server/storage/transactionalhandler.h"

#include "app/server/common/response.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

TransactionExecutor::Task makeTask(TransactionalHandler handler, ResponseCallback respond)
{
    const auto response = std::make_shared<ServerResponse>();
    return {[response, handler = std::move(handler)](Transaction &transaction) {
                *response = handler(transaction);
            },
            [response, respond = std::move(respond)](TransactionExecutor::Outcome outcome) {
                if (outcome == TransactionExecutor::Outcome::Committed)
                    respond(std::move(*response));
                else
                    respond(storageErrorResponse(outcome));
            }};
}

Result<void> toResult(TransactionExecutor::Outcome outcome)
{
    if (outcome == TransactionExecutor::Outcome::Committed)
        return {};
    return Error{ErrorKind::StoreUnavailable, u"The database is unavailable."_s};
}

ServerResponse storageErrorResponse(TransactionExecutor::Outcome outcome)
{
    switch (outcome) {
    case TransactionExecutor::Outcome::Unavailable:
        return problemResponse(
            {ProblemCode::StorageUnavailable, u"The database is unavailable. No changes were made."_s});
    case TransactionExecutor::Outcome::Unknown: // Not 503, which promises that no changes were made.
        return problemResponse(
            {ProblemCode::OperationInProgress,
             u"The database connection was lost during the commit. Retry to get the result."_s});
    case TransactionExecutor::Outcome::InProgress: return inProgressResponse();
    case TransactionExecutor::Outcome::Committed:
    case TransactionExecutor::Outcome::InternalError: break;
    }
    return problemResponse(
        {ProblemCode::InternalError, u"An internal error occurred. No changes were made."_s});
}

} // namespace daybook::server
