#pragma once

#include "app/server/records/recorddraft.h"

#include <QCache>

#include <mutex>

namespace daybook::server {

/// Serves the cards of Today to phones. Thread-safe.
///
/// A response is computed again only after the account has changed, or on the next day.
class PhoneFigures
{
public:
    /// Returns encodePhoneCard() for each tracker that the phone may read, with the `language` and the
    /// `locale` in \p query. Fails with Forbidden without the figuresGrant.
    Decoded<QByteArray> read(const DraftContext &context, const QUrlQuery &query);

private:
    struct Response
    {
        QByteArray body;
        QByteArray changeStamp;
        Instant dayStart;
        Instant dayEnd;
    };

    static constexpr qsizetype maxCachedBytes = qsizetype(32) * 1024 * 1024;

    std::mutex m_mutex;
    QCache<QString, Response> m_responses{maxCachedBytes}; ///< by account, grants and query
};

} // namespace daybook::server
