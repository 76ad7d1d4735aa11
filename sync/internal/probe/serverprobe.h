#pragma once

#include "sync/core/progress.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

namespace daybook {

class Database;

/// Sends requests for the current account of a Database that the public API deliberately cannot send. The
/// scenarios for testers use it to act as a faulty client, and to read the server independently of the sync.
///
/// The functions wait in a local event loop. Use them in the thread of the Database.
class ServerProbe
{
public:
    /// The status and the body of an HTTP response.
    struct Response
    {
        int status = 0; ///< 0 if no response arrived
        QByteArray body;
    };

    /// The functions fail with Canceled after \p progress cancels them.
    ServerProbe(const Database &database, Progress progress);

    /// Sends \p operation like the sync service, but without changing the queue. The request is subject to
    /// injected faults, and appears in the traffic.
    Result<Response> send(const Operation &operation) const;
    /// Returns the records of \p collection on the server. The requests do not appear in the traffic.
    Result<QMap<RecordId, Fields>> records(const Collection &collection) const;

private:
    const Database &m_database;
    const Progress m_progress;
};

} // namespace daybook
