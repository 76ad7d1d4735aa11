#pragma once

#include "sync/storage/queue/lease.h"

namespace daybook {

/// An item of the server's change feed.
struct RemoteRecord
{
    Collection collection;
    RecordId id;
    ServerState server;
    QString error = {};      ///< if not empty, the item is invalid; see InvalidRecord
    qint64 changeNumber = 0; ///< the position of the change in the feed; 0 unless a repair has requested it
};

/// The position from which the next page of changes is requested.
struct PullPosition
{
    QString cursor; ///< opaque; empty for the start of the feed
    HistoryPosition history = {};
    bool hasInvalidRecords = false; ///< see InvalidRecord

    bool operator==(const PullPosition &) const = default;
};

/// The result of applying a page of changes.
struct PullResult
{
    ChangedRecords changed;
    bool isApplied = true;   ///< false if the page was outdated and must be requested again
    bool isUpToDate = false; ///< true if no further page or scan step is needed
};

} // namespace daybook
