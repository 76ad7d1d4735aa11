#pragma once

#include "sync/protocol/messages.h"

#include <vector>

namespace daybook {

/// The current state of an entry in the change feed.
struct RemoteChange
{
    EntryResource entry; ///< only clientEntryId and version are valid for a tombstone
    bool deleted = false;

    bool operator==(const RemoteChange &) const = default;
};

/// A response to `GET /v1/changes`. The changes are in commit order and include each entry at most once.
struct ChangePage
{
    std::vector<RemoteChange> changes;
    QString nextCursor; ///< opaque to the client
    bool hasMore = false;

    bool operator==(const ChangePage &) const = default;
};

/// Encodes \p change as it appears in the `changes` array.
QByteArray encodeChange(const RemoteChange &change);
QByteArray encodeChangePage(const ChangePage &page);
std::optional<ChangePage> decodeChangePage(const QByteArray &body);

} // namespace daybook
