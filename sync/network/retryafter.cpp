#include "sync/network/retryafter.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/network/httpdate.h"

#include <algorithm>

namespace daybook {

namespace {

bool isAllDigits(const QByteArray &text)
{
    return !text.isEmpty() &&
           std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

} // namespace

std::optional<Milliseconds> retryAfter(const TransportReply &reply, Instant now)
{
    const QByteArray text = reply.header(header::retryAfter).value_or(QByteArray()).trimmed();
    if (isAllDigits(text)) {
        bool fits = false;
        const qint64 seconds = text.toLongLong(&fits);
        const auto limit = std::chrono::duration_cast<std::chrono::seconds>(maximumRetryAfter);
        if (!fits || seconds >= limit.count())
            return maximumRetryAfter;
        return Milliseconds(std::chrono::seconds(seconds));
    }
    const std::optional<Instant> until = fromHttpDate(text, now);
    if (!until)
        return std::nullopt;
    const Instant serverNow = fromHttpDate(reply.header("Date").value_or(QByteArray()), now).value_or(now);
    return std::clamp<Milliseconds>(*until - serverNow, Milliseconds(0), maximumRetryAfter);
}

} // namespace daybook
