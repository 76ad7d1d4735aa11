#pragma once

#include "sync/network/responseclassifier.h"

namespace daybook {

/// The outcome of one push or pull request, after its results have been written to the store.
struct RequestOutcome
{
    using Handler = std::function<void(const RequestOutcome &)>;

    /// A pull has one response. A push has one for each operation, or none if the commit failed.
    QList<ClassifiedResponse> responses;
    TransportReply reply;
    Instant sentAt; ///< for a long poll, the time at which the response arrived
    QString accessToken;
    Result<ChangedRecords> changed; ///< the changed records, or the error from the store
    HistoryPosition history = {};   ///< at the time of the request

    /// Returns true if \p response, which is an element of `responses`, came from a Daybook server.
    bool isFromServer(const ClassifiedResponse &response) const
    {
        return response.kind != ClassifiedResponse::Kind::Unexpected && hasProtocolHeader(reply);
    }
};

} // namespace daybook
