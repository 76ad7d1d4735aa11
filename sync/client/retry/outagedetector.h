#pragma once

#include "sync/client/retry/responseclassifier.h"

#include <QSet>

namespace daybook {

/// Collects the evidence that distinguishes an outage from a failure of individual records, such as a
/// firewall rule that matches one note. See "Failure isolation" in resources/docs/architecture.md.
class OutageDetector
{
public:
    /// Records the \p responses to one push request.
    /// \returns true if an attempt failed in a way that either its content or an outage can explain.
    bool recordPush(const QList<ClassifiedResponse> &responses);
    /// Records the result of one pull request.
    /// \returns true if the server processed the request, even if it rejected it.
    bool recordPull(const ClassifiedResponse &response);

    /// Returns true if the latest pull request indicated an outage.
    bool isPullFailing() const { return m_isPullFailing; }
    /// Returns true if so many different records failed in a row that their content is an unlikely cause.
    bool isPushFailing() const { return m_failedRecords.size() > maxIsolatedFailures; }

private:
    static constexpr int maxIsolatedFailures = 4;

    QSet<RecordId> m_failedRecords; ///< since the server last acknowledged or rejected an operation
    bool m_isPullFailing = false;
};

} // namespace daybook
