#pragma once

#include "sync/protocol/problem.h"
#include "sync/server/common/request.h"

namespace daybook::server {

ServerResponse jsonResponse(int status, const QByteArray &body);
/// With the headers the code asks for: WWW-Authenticate, Retry-After.
ServerResponse problemResponse(const Problem &problem);
/// 429, to come again after \p wait.
ServerResponse rateLimitedResponse(const QString &detail, std::chrono::seconds retryAfter);

/// Returns \p reply with a Daybook-Account header that names \p accountId.
ServerResponse withAccountHeader(ServerResponse response, const QByteArray &accountId);

/// 409 to a repeat, while somebody else is at it.
ServerResponse inProgressResponse();
/// 503 while the server ends.
ServerResponse shuttingDownResponse();

/// An entity tag of this server is the version in quotes.
QByteArray entityTag(qint64 version);
/// IMF-fixdate (RFC 9110).
QByteArray httpDate(Instant at);

} // namespace daybook::server
