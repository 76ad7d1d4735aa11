#pragma once

#include "sync/protocol/messages.h"

#include <vector>

namespace daybook {

/// The current state of a record in the change feed.
struct RemoteChange
{
    Collection collection;
    RecordResource record; ///< only the id and the version are valid for a tombstone
    bool deleted = false;
    /// Set by decodeChangePage() if the change is malformed or violates the descriptor. The id and the
    /// version are then valid only if they could be read.
    QString error = {};
    qint64 changeNumber = 0; ///< 0 unless the request asks for it

    bool operator==(const RemoteChange &) const = default;
};

/// A response to `GET /v1/changes`. The changes are in commit order and include each record at most once.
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
/// Returns no value if the page itself is malformed. A change of a collection that \p schema lacks has an
/// error.
std::optional<ChangePage> decodeChangePage(const Schema &schema, const QByteArray &body);

} // namespace daybook
