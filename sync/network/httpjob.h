#pragma once

#include "sync/network/transport.h"
#include "sync/network/trustedcertificates.h"

#include <QNetworkReply>
#include <QObject>
#include <QTimer>

class QNetworkAccessManager;

namespace daybook {

/// Runs one HTTP request on a QNetworkAccessManager, which owns the job.
///
/// The timeout covers the whole request, unlike QNetworkRequest::setTransferTimeout(), so a slow response
/// cannot extend it. The job deletes itself after calling the handler or after cancel().
class HttpJob final : public QObject
{
    Q_OBJECT

public:
    HttpJob(QNetworkAccessManager &network, const TrustedCertificates &trusted, const RequestHook &hook,
            const TransportRequest &request, Transport::Handler handler);

    /// Aborts the request without calling the handler.
    void cancel();
    /// Passes the response to the handler. Call this after finished() has been emitted, but not from a
    /// slot that is directly connected to it. Does nothing if the job has already ended.
    void deliver();

Q_SIGNALS:
    /// Emitted when the network reply has finished, and whenever it grows beyond the size limit.
    void finished();

private:
    void handleSslErrors(const TrustedCertificates &trusted, const QList<QSslError> &errors);
    bool isOversized() const;
    void failOversized();
    TransportReply replyWithHeaders() const;
    TransportReply::Completion failureCompletion() const;
    void finish(const TransportReply &reply);

    Transport::Handler m_handler;
    QNetworkReply *m_reply; ///< a child of this object; null after the job has ended
    qint64 m_maxReplyBytes;
    QTimer m_timeoutTimer;
    std::optional<ServerCertificate> m_untrustedCertificate;
    bool m_mayHaveBeenSent = false; ///< data was written to a socket at least once
};

} // namespace daybook
