#pragma once

#include "sync/client/retry/responseclassifier.h"

namespace daybook {

/// The maximum batch size. A batch of the largest possible entries stays within the request and response size
/// limits, and committing its results blocks a concurrent save for only a few milliseconds.
inline constexpr int maxOperationsPerRequest = 50;

/// Returns a single request for one lease, or a `POST /v1/batch` request for several leases.
TransportRequest buildPushRequest(const Account &account, const QList<Lease> &leases,
                                  const QString &accessToken);

/// Classifies the \p reply to buildPushRequest() and returns one result per lease.
///
/// Each result in a batch is classified like the response to a single request. A missing result is Unknown.
/// If the server rejects the batch as a whole, every result is BatchRejected.
QList<ClassifiedResponse> classifyPushResponse(const QList<Lease> &leases, const TransportReply &reply,
                                               Instant now);

} // namespace daybook
