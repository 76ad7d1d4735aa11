#include "sync/client/retry/outagedetector.h"

namespace daybook {

bool OutageDetector::recordPush(const QList<EndedAttempt> &attempts)
{
    bool isAmbiguous = false;
    for (const EndedAttempt &attempt : attempts) {
        switch (attempt.verdict.kind) {
        case Verdict::Kind::Confirmed:
        case Verdict::Kind::DoneOnServer:
        case Verdict::Kind::Conflict:
        case Verdict::Kind::Refused: m_failedEntries.clear(); break;
        case Verdict::Kind::ServerError:
        case Verdict::Kind::Unknown:
        case Verdict::Kind::Unexpected:
            isAmbiguous = true;
            // After an unexpected response to a batch, its operations are retried singly and counted then.
            if (attempts.size() == 1 || attempt.verdict.kind != Verdict::Kind::Unexpected)
                m_failedEntries.insert(attempt.lease.operation.entryId);
            break;
        default: break;
        }
    }
    return isAmbiguous;
}

bool OutageDetector::recordPull(const Verdict &verdict)
{
    const bool isProcessed =
        verdict.kind == Verdict::Kind::Confirmed || verdict.kind == Verdict::Kind::Refused;
    m_isPullFailing = !isProcessed && verdict.kind != Verdict::Kind::SessionExpired;
    return isProcessed;
}

} // namespace daybook
