#pragma once

#include "sync/client/network/transport.h"
#include "sync/client/network/trustedcertificates.h"

#include <QNetworkReply>
#include <QObject>
#include <QTimer>

class QNetworkAccessManager;

namespace daybook {

/// A reply's body may be this big; a bigger one is cut off and counts as no reply.
constexpr qint64 maximumReplyBytes = 1024 * 1024;

/// One request: one end, one deadline from the moment it is handed over, also against a reply that drips for
/// ever. **Owner:** the manager. **Ends:** deletes itself after calling the handler, or after abandon().
class HttpJob final : public QObject
{
    Q_OBJECT

public:
    HttpJob(QNetworkAccessManager &network, const TrustedCertificates &trusted,
            const TransportRequest &request, Transport::Handler handler);

    /// Nobody waits for it any more: the handler is not called.
    void cancel();
    /// Calls the handler, once finished() was emitted.
    void deliver();

Q_SIGNALS:
    void finished();

private:
    void handleSslErrors(const TrustedCertificates &trusted, const QList<QSslError> &errors);
    bool isOversized() const;
    void failOversized();
    TransportReply replyWithHeaders() const;
    TransportReply::Completion failureCompletion() const;
    void finish(const TransportReply &reply);

    Transport::Handler m_handler;
    QNetworkReply *m_reply; ///< a child
    QTimer m_timeoutTimer;
    std::optional<ServerCertificate> m_untrustedCertificate;
    bool m_mayHaveBeenSent =
        false; ///< written to a socket, perhaps more than once: the manager repeats by itself
};

} // namespace daybook
