#include "sync/client/retry/outagedetector.h"

namespace daybook {

bool OutageDetector::recordPush(const QList<ClassifiedResponse> &responses)
{
    bool isAmbiguous = false;
    for (const ClassifiedResponse &response : responses) {
        switch (response.kind) {
        case ClassifiedResponse::Kind::Acknowledged:
        case ClassifiedResponse::Kind::AlreadyDeleted:
        case ClassifiedResponse::Kind::Conflict:
        case ClassifiedResponse::Kind::ServerTooOld:
        case ClassifiedResponse::Kind::Rejected: m_failedRecords.clear(); break;
        case ClassifiedResponse::Kind::ServerError:
        case ClassifiedResponse::Kind::Unknown:
        case ClassifiedResponse::Kind::Unexpected:
            isAmbiguous = true;
            // After an unexpected response to a batch, its operations are retried singly and counted then.
            if (responses.size() == 1 || response.kind != ClassifiedResponse::Kind::Unexpected)
                m_failedRecords.insert(response.recordId);
            break;
        default: break;
        }
    }
    return isAmbiguous;
}

bool OutageDetector::recordPull(const ClassifiedResponse &response)
{
    const bool isProcessed = response.kind == ClassifiedResponse::Kind::Acknowledged ||
                             response.kind == ClassifiedResponse::Kind::Rejected;
    m_isPullFailing = !isProcessed && response.kind != ClassifiedResponse::Kind::SessionExpired;
    return isProcessed;
}

} // namespace daybook
