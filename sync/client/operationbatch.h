#pragma once

#include "sync/client/retry/responseclassifier.h"

namespace daybook {

/// Operations in one request at most. So many of the largest entries stay below what a batch and its reply
/// may have, and writing down what came of them keeps a Save waiting for a few milliseconds only.
inline constexpr int maxOperationsPerRequest = 50;

/// An operation as itself, several as one `POST /v1/batch`.
TransportRequest buildPushRequest(const Account &account, const QList<Lease> &leases,
                                  const QString &accessToken);

/// What the reply to buildPushRequest() means for each of them. In a batch an operation is judged as if it
/// had come alone; one without a result is Unknown. Where the server refuses the batch itself, none is
/// judged.
QList<ClassifiedResponse> classifyPushResponse(const QList<Lease> &leases, const TransportReply &reply,
                                               Instant now);

} // namespace daybook
