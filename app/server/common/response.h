#pragma once

#include "app/server/common/request.h"
#include "sync/internal/protocol/problem.h"

namespace daybook::server {

ServerResponse jsonResponse(int status, const QByteArray &body);
/// Encodes \p problem and adds WWW-Authenticate or Retry-After if its code requires them.
ServerResponse problemResponse(const Problem &problem);
/// Returns 429 with a Retry-After header of \p retryAfter.
ServerResponse rateLimitedResponse(const QString &detail, std::chrono::seconds retryAfter);

/// Returns \p response with a Daybook-Account header that names \p accountId.
ServerResponse withAccountHeader(ServerResponse response, const QByteArray &accountId);

/// Returns the problem for a request of an account that the operator has disabled.
Problem accountDisabledProblem();
/// Returns the problem for an invalid collection name.
Problem invalidCollectionProblem();
/// Returns the 404 response for a path without a route.
ServerResponse unknownPathResponse();
/// Returns the 409 response for a duplicate of an operation that is still running.
ServerResponse inProgressResponse();
/// Returns the 503 response that is sent during shutdown.
ServerResponse shuttingDownResponse();

/// Returns the ETag for \p version, which is the number in quotes.
QByteArray entityTag(qint64 version);
/// Formats \p at as an IMF-fixdate (RFC 9110).
QByteArray httpDate(Instant at);

} // namespace daybook::server
