#pragma once

#include "sync/record/operation.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"

namespace daybook {

/// Counts the attempts, in all accounts, that the client canceled without waiting for a response or a
/// timeout.
/// \returns -1 if the store cannot be read.
inline qint64 countAbortedAttempts(Connection &connection)
{
    const auto count =
        selectFirst(connection, QStringLiteral("SELECT count(*) FROM operation_attempts WHERE result = ?"),
                    readNumber, AttemptResult::Aborted);
    return count ? count->value_or(-1) : -1;
}

} // namespace daybook
