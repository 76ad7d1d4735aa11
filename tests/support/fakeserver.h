#pragma once

#include "models/entry/entry.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/faketransport.h"

#include <QHash>
#include <QList>

namespace daybook {

/// A minimal in-memory server for client tests.
///
/// It executes each create request once per idempotency key, replays the stored response for a retry, and
/// checks and refreshes tokens. Tests add other behavior by wrapping the handlers.
class FakeServer
{
public:
    QString accessToken = QStringLiteral("token-1"); ///< The only valid access token.
    bool acceptsRefresh = true;                      ///< If false, refresh requests fail with 401.

    TransportReply handleCreate(const TransportRequest &request)
    {
        if (headerValue(request, "Authorization") != "Bearer " + accessToken.toLatin1())
            return problemReply(401, "TOKEN_EXPIRED");
        const QByteArray key = headerValue(request, header::idempotencyKey);
        if (const auto stored = m_executed.find(key); stored != m_executed.end())
            return stored->first == request.body
                       ? createdReply(stored->second, "true")
                       : problemReply(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        const auto create = decodeRecordRequest(entryCollection(), OperationType::Create, request.body);
        if (!create)
            return problemReply(422, "VALIDATION_FAILED");
        RecordResource entry;
        entry.id = create->id;
        entry.version = 1;
        entry.fields = create->fields;
        const QByteArray body = encodeRecord(entry);
        m_executed.insert(key, {request.body, body});
        return createdReply(body, "false");
    }

    TransportReply handleRefresh(const TransportRequest &)
    {
        ++m_refreshCount;
        if (!acceptsRefresh)
            return problemReply(401, "UNAUTHENTICATED");
        accessToken = QStringLiteral("token-%1").arg(m_refreshCount + 1);
        SessionResource session;
        session.accessToken = accessToken;
        session.expiresIn = std::chrono::seconds(3600);
        session.refreshToken = QStringLiteral("refresh-%1").arg(m_refreshCount + 1);
        session.account = {QStringLiteral("acc"), QStringLiteral("ann"), QStringLiteral("Ann")};
        return serverReply(200, encodeSession(session));
    }

    /// Returns an empty page of changes, or 401 if the access token is invalid.
    TransportReply handleChanges(const TransportRequest &request) const
    {
        if (headerValue(request, "Authorization") != "Bearer " + accessToken.toLatin1())
            return problemReply(401, "TOKEN_EXPIRED");
        return serverReply(200, encodeChangePage({{}, QStringLiteral("epoch.0"), false}));
    }

    qsizetype executedCount() const { return m_executed.size(); }
    int refreshCount() const { return m_refreshCount; }

private:
    static TransportReply createdReply(const QByteArray &body, const QByteArray &replayed)
    {
        return serverReply(201, body, {{"ETag", "\"1\""}, {header::idempotentReplayed, replayed}});
    }

    QHash<QByteArray, std::pair<QByteArray, QByteArray>> m_executed; ///< Request and response body by key.
    int m_refreshCount = 0;
};

/// Returns a reply without a response, for a request that ended with \p end.
inline TransportReply failedReply(TransportReply::Completion end)
{
    TransportReply reply;
    reply.completion = end;
    return reply;
}

} // namespace daybook
