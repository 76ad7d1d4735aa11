#pragma once

#include "sync/internal/protocol/recordmessages.h"
#include "sync/record/schema.h"

#include <vector>

namespace daybook {

/// The maximum number of changes in a page. Storing as many takes about 10 ms, so that a page does
/// not delay a save.
constexpr int maximumPageChanges = 1000;

/// The limits for a page from a server that ignores the parameter `limit`.
constexpr qint64 maximumPageBytes = qint64(16) * 1024 * 1024;
constexpr int maximumPageValues = 1'000'000;

/// Consecutive change numbers of the feed, including both ends. The default range is empty.
struct ChangeRange
{
    qint64 first = 1;
    qint64 last = 0;

    qint64 size() const { return last - first + 1; }
    /// Returns the value of the query parameter `skip`, such as `41-140`.
    QString toString() const;
    /// Returns no value unless \p text is the result of toString() for a range that is not empty.
    static std::optional<ChangeRange> fromString(const QString &text);

    bool operator==(const ChangeRange &) const = default;
};

/// The current state of a record in the change feed.
struct RemoteChange
{
    Collection collection;
    RecordResource record; ///< only the id and the version are valid for a tombstone
    bool deleted = false;
    /// Set by decodeChangePage() if the change is malformed or violates the descriptor. The id and the
    /// version are then valid only if they could be read.
    QString error = {};
    qint64 changeNumber = 0;  ///< 0 unless the request asks for it
    bool isMalformed = false; ///< `error` names a violation of the protocol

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
/// error. See decodeResponse() for \p error.
std::optional<ChangePage> decodeChangePage(const Schema &schema, const QByteArray &body,
                                           QString *error = nullptr);

} // namespace daybook
