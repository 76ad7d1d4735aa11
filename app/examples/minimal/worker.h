#pragma once

#include "store.h"

#include <QNetworkAccessManager>
#include <QTimer>

namespace minimal {

/// Sends the operations of the signed-in account, one at a time. Runs in its own thread.
///
/// The queue is in the database, not in this object, so the worker can be destroyed at any time.
class Worker final : public QObject
{
    Q_OBJECT

public:
    /// Opens the worker's own database connection and starts sending. Call it in the worker's thread.
    void start(const QString &databasePath);
    /// Sends the next ready operation, unless a request is in flight.
    void sendNext();
    /// Aborts the request in flight, if any. Its outcome is unknown, so its operation is pending again.
    void abortRequest();

    /// Simulates a missing network: aborts the request in flight, and sends nothing while \p isOffline is
    /// true.
    void setOffline(bool isOffline);
    /// Simulates a connection that breaks after the server has executed the next request.
    void setLosesNextResponse(bool losesNextResponse) { m_losesNextResponse = losesNextResponse; }

Q_SIGNALS:
    void storeChanged();
    void storeFailed(const QString &message);
    /// Emitted after setLosesNextResponse() has taken effect. Later responses are handled normally.
    void responseLost();
    /// Emitted if the server has recognized a retry, and has not executed the operation again.
    void responseReplayed();

private:
    void handleReply(QNetworkReply &reply, const Operation &operation, const QString &accessToken);

    // These members have a parent, so that moveToThread() moves them with the worker.
    Store m_store{this};
    QTimer m_timer{this};
    QNetworkAccessManager m_network{this};
    QNetworkReply *m_reply = nullptr; ///< the request in flight
    bool m_isOffline = false;
    bool m_losesNextResponse = false;
};

} // namespace minimal
