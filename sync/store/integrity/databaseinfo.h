#pragma once

#include "sync/core/result.h"
#include "sync/record/attempt.h"

#include <QList>

namespace daybook {

class Connection;

/// What a report tells about a store file beside the figures of its queue.
struct DatabaseInfo
{
    qint64 schemaVersion = 0;
    QString sqliteVersion;       ///< of the library that reads it
    qint64 accounts = 0;         ///< the local-only one left out
    QList<Attempt> lastAttempts; ///< of the account asked about, the latest first
};

constexpr int maxReportedAttempts = 20;

Result<DatabaseInfo> readDatabaseInfo(Connection &connection, AccountId account);

} // namespace daybook
