#include "worker.h"

#include "http.h"

#include <utility>

namespace minimal {

using namespace Qt::StringLiterals;

void Worker::start(const QString &databasePath)
{
    connect(&m_store, &Store::changed, this, &Worker::storeChanged);
    connect(&m_store, &Store::failed, this, &Worker::storeFailed);
    if (!m_store.open(databasePath))
        return;
    // The timer finds the operations whose backoff or lease has expired.
    connect(&m_timer, &QTimer::timeout, this, &Worker::sendNext);
    m_timer.start(1000);
    sendNext();
}

void Worker::sendNext()
{
    if (m_reply || m_isOffline)
        return;
    // The token and the operation belong to one account, even if the user switches accounts at this moment.
    const Session session = m_store.session();
    if (session.accessToken.isEmpty())
        return;
    const std::optional<Operation> operation = m_store.leaseNext(session.account);
    if (!operation)
        return;

    QNetworkRequest request = jsonRequest(session.account.server, u"/v1/collections/notes/records"_s);
    request.setRawHeader("Authorization", "Bearer " + session.accessToken.toUtf8());
    // The server rejects the request if the token belongs to another account.
    request.setRawHeader("Daybook-Account", operation->accountId.toUtf8());
    // The server executes each key once. It responds to a retry with the stored first response.
    request.setRawHeader("Idempotency-Key", operation->id.toUtf8());

    m_reply = m_network.post(request, operation->body);
    connect(m_reply, &QNetworkReply::finished, this, [this, operation, session] {
        QNetworkReply *reply = std::exchange(m_reply, nullptr);
        reply->deleteLater();
        handleReply(*reply, *operation, session.accessToken);
    });
}

void Worker::abortRequest()
{
    if (m_reply)
        m_reply->abort(); // Emits finished().
}

void Worker::setOffline(bool isOffline)
{
    m_isOffline = isOffline;
    if (isOffline)
        abortRequest();
    else
        sendNext();
}

/// Records the result of one attempt. If that write fails, the lease expires and the attempt is repeated.
void Worker::handleReply(QNetworkReply &reply, const Operation &operation, const QString &accessToken)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const QJsonDocument body = responseBody(reply);
    const QString code = body[u"code"].toString();
    const QString error = errorText(reply, body);

    // Without a response from the server itself, the outcome is unknown: the server may have stored the
    // entry. Neither the 200 of a captive portal nor the 403 of a proxy may end the operation.
    if (!reply.hasRawHeader("Daybook-Protocol")) {
        m_store.recordRetry(operation, error);
        return;
    }
    if (std::exchange(m_losesNextResponse, false)) {
        m_store.recordRetry(operation, u"The response was lost."_s);
        Q_EMIT responseLost();
        return;
    }
    if (reply.rawHeader("Idempotent-Replayed") == "true")
        Q_EMIT responseReplayed();

    if (status / 100 == 2 && body[u"id"] == operation.entryId) {
        m_store.recordAcknowledged(operation);
        sendNext();
    } else if (status == 401 || code == u"ACCOUNT_MISMATCH") {
        // The token has failed, not the operation. Sending resumes after the next sign-in.
        m_store.discardToken(accessToken);
        m_store.recordRetry(operation, {});
    } else if (status == 400 || status == 422 || status == 410 ||
               (status == 409 && code != u"OPERATION_IN_PROGRESS")) {
        // A retry would get the same response.
        m_store.recordRejected(operation, error);
        sendNext();
    } else {
        m_store.recordRetry(operation, error);
    }
}

} // namespace minimal
