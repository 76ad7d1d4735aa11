#pragma once

#include "sync/queue/lease.h"

namespace daybook {

/// An item of the server's change feed.
struct RemoteRecord
{
    Collection collection;
    RecordId id;
    ServerState server;
    QString error = {}; ///< if not empty, the item is invalid; see InvalidRecord
};

/// The position from which the next page of changes is requested.
struct PullCheckpoint
{
    QString cursor;           ///< opaque; empty for the start of the feed
    qint64 deletionCount = 0; ///< number of responses so far that reported a deletion

    bool operator==(const PullCheckpoint &) const = default;
};

/// The result of applying a page of changes.
struct PullResult
{
    ChangedRecords changed;
    bool isApplied = true;   ///< false if the page was ignored because the checkpoint had changed
    bool isUpToDate = false; ///< true if no further page or scan step is needed
};

} // namespace daybook
