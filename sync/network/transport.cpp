#include "sync/network/transport.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/rules.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

QByteArray TransportRequest::header(const char *name) const
{
    for (const auto &[key, value] : headers) {
        if (key.compare(name, Qt::CaseInsensitive) == 0)
            return value;
    }
    return {};
}

std::optional<QByteArray> TransportReply::header(const char *name) const
{
    std::optional<QByteArray> match;
    for (const auto &[key, value] : headers) {
        if (key.compare(name, Qt::CaseInsensitive) != 0)
            continue;
        if (match)
            return std::nullopt;
        match = value;
    }
    return match;
}

TransportReply timeoutReply(TransportReply::Completion completion)
{
    TransportReply reply;
    reply.completion = completion;
    reply.errorText = u"the request timed out"_s;
    return reply;
}

std::unique_ptr<TransportCall> Transport::sendForAccount(const TransportRequest &request, Handler handler)
{
    const auto isOtherAccountHeader = [account = request.header(header::account)](const auto &line) {
        return line.first.compare(header::account, Qt::CaseInsensitive) == 0 && line.second != account;
    };
    return send(request, [isOtherAccountHeader, handler = std::move(handler)](const TransportReply &reply) {
        if (std::none_of(reply.headers.begin(), reply.headers.end(), isOtherAccountHeader))
            return handler(reply);
        TransportReply discarded;
        discarded.status = reply.status;
        const QString reason = u"the response belongs to another account; turn off caching in the proxy"_s;
        discarded.errorText = RuleViolation{rule::accountIsolation, reason}.toText(reply.status);
        handler(discarded);
    });
}

} // namespace daybook
