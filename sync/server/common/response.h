#pragma once

#include "sync/protocol/problem.h"
#include "sync/server/common/request.h"

namespace daybook {

ServerReply jsonReply(int status, const QByteArray &body);
/// With the headers the code asks for: WWW-Authenticate, Retry-After.
ServerReply problemReply(const Problem &problem);
/// 429, to come again after \p wait.
ServerReply rateLimited(const QString &detail, std::chrono::seconds wait);

/// Returns \p reply with a Daybook-Account header that names \p accountId.
ServerReply withAccount(ServerReply reply, const QByteArray &accountId);

/// 409 to a repeat, while somebody else is at it.
ServerReply stillInProgress();
/// 503 while the server ends.
ServerReply shuttingDown();

/// An entity tag of this server is the version in quotes.
QByteArray entityTag(qint64 version);
/// IMF-fixdate (RFC 9110).
QByteArray httpDate(Instant at);

} // namespace daybook
