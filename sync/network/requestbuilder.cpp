#include "sync/network/requestbuilder.h"

#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/sessionmessages.h"

#include <QUrlQuery>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

TransportRequest baseRequest(const QByteArray &method, const QString &origin, const QByteArray &path)
{
    TransportRequest request;
    request.method = method;
    request.url = QUrl(origin + QString::fromLatin1(path));
    request.headers.emplaceBack("Accept", QByteArray(jsonMediaType) + ", " + problemMediaType);
    return request;
}

void setBody(TransportRequest &request, const QByteArray &json)
{
    request.headers.emplaceBack("Content-Type", jsonMediaType);
    request.body = json;
}

void authorize(TransportRequest &request, const QString &accessToken)
{
    request.headers.emplaceBack("Authorization", "Bearer " + accessToken.toLatin1());
}

/// Adds the Daybook-Account header, which the server compares with the account of the access token.
TransportRequest accountRequest(const Account &account, const QByteArray &method, const QByteArray &path,
                                const QString &accessToken)
{
    TransportRequest result = baseRequest(method, account.serverOrigin, path);
    authorize(result, accessToken);
    result.headers.emplaceBack(header::account, account.serverAccountId.toUtf8());
    return result;
}

TransportRequest jsonPostRequest(const QString &origin, const QByteArray &path, const QByteArray &json)
{
    TransportRequest request = baseRequest("POST", origin, path);
    setBody(request, json);
    request.purpose.kind = RequestPurpose::Kind::Account;
    return request;
}

QByteArray httpMethodFor(OperationType type)
{
    switch (type) {
    case OperationType::Create: return "POST";
    case OperationType::Update: return "PUT";
    case OperationType::Delete: return "DELETE";
    }
    return {};
}

/// Returns the parts of the request for \p operation, which are the same for every attempt.
BatchOperation requestParts(const Operation &operation)
{
    BatchOperation parts{operation.id.toString(), httpMethodFor(operation.type), {}, {}, operation.payload};
    if (operation.type == OperationType::Create) {
        parts.path = path::records(operation.collection);
        return parts;
    }
    parts.path = path::record(operation.collection, operation.recordId);
    if (operation.baseVersion)
        parts.ifMatch = versionTag(*operation.baseVersion);
    return parts;
}

/// Returns a `DELETE /v1/receipts` request. The server returns the receipt if it has executed the operation,
/// and otherwise guarantees that it never will. The account header is essential, because the operation would
/// also be unknown under another account's session.
TransportRequest cancelOperationRequest(const Account &account, const OperationId &id,
                                        const QString &accessToken)
{
    TransportRequest result = receiptRequest(account, id, accessToken);
    result.method = "DELETE";
    return result;
}

} // namespace

QByteArray versionTag(qint64 version) { return '"' + QByteArray::number(version) + '"'; }

TransportRequest operationRequest(const Account &account, const Operation &operation,
                                  const QString &accessToken)
{
    if (operation.cancelRequested)
        return cancelOperationRequest(account, operation.id, accessToken);
    const BatchOperation parts = requestParts(operation);
    TransportRequest result = accountRequest(account, parts.method, parts.path, accessToken);
    result.headers.emplaceBack(header::idempotencyKey, parts.operationId.toLatin1());
    if (!parts.ifMatch.isNull())
        result.headers.emplaceBack("If-Match", parts.ifMatch);
    if (operation.type != OperationType::Delete)
        setBody(result, parts.body);
    return result;
}

TransportRequest batchRequest(const Account &account, const QList<Lease> &leases, const QString &accessToken)
{
    std::vector<BatchOperation> operations;
    for (const Lease &lease : leases)
        operations.push_back(requestParts(lease.operation));
    TransportRequest result = accountRequest(account, "POST", path::batch, accessToken);
    setBody(result, encodeBatch(operations));
    result.headers.emplaceBack(header::prefer, minimalPreference);
    result.purpose.kind = RequestPurpose::Kind::Batch;
    return result;
}

TransportRequest receiptRequest(const Account &account, const OperationId &id, const QString &accessToken)
{
    TransportRequest result = accountRequest(account, "GET", path::receipts, accessToken);
    result.headers.emplaceBack(header::idempotencyKey, id.toString().toLatin1());
    result.purpose.kind = RequestPurpose::Kind::Receipt;
    return result;
}

TransportRequest changesRequest(const Account &account, const Schema &schema, const QString &cursor,
                                std::chrono::seconds longPollTimeout, const QString &accessToken, int limit,
                                ChangeRange skipped)
{
    TransportRequest result = accountRequest(account, "GET", path::changes, accessToken);
    QStringList names;
    for (const Collection &collection : schema.collections)
        names.append(collection.name);
    QUrlQuery query;
    const QString encoded = QString::fromLatin1(QUrl::toPercentEncoding(cursor));
    query.addQueryItem(u"cursor"_s, encoded.size() <= maxCursorLength ? encoded : u""_s);
    query.addQueryItem(u"limit"_s, QString::number(limit));
    query.addQueryItem(u"wait"_s, QString::number(longPollTimeout.count()));
    query.addQueryItem(u"collections"_s, names.join(QLatin1Char(',')));
    if (skipped.size() > 0)
        query.addQueryItem(u"skip"_s, skipped.toString());
    result.url.setQuery(query);
    result.acceptsCompression = true;
    result.maxReplyBytes = maximumPageBytes;
    result.timeout = requestTimeout + longPollTimeout;
    result.purpose.kind = RequestPurpose::Kind::Pull;
    return result;
}

TransportRequest withHistory(TransportRequest request, const HistoryPosition &history)
{
    if (const QByteArray checkpoints = encodeCheckpoints(history.checkpoints); !checkpoints.isEmpty())
        request.headers.emplaceBack(header::checkpoint, checkpoints);
    if (history.isRepairing) // No operation is sent during a repair.
        request.url.setQuery(request.url.query(QUrl::FullyEncoded) + "&changeNumbers=true"_L1);
    return request;
}

TransportRequest signUpRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName, const QString &invitation)
{
    return jsonPostRequest(serverOrigin, path::accounts,
                           encodeSignUp({username, password, displayName, invitation}));
}

TransportRequest signInRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &deviceName)
{
    return jsonPostRequest(serverOrigin, path::sessions, encodeSignIn({username, password, deviceName}));
}

TransportRequest refreshRequest(const QString &serverOrigin, const QString &refreshToken)
{
    TransportRequest result =
        jsonPostRequest(serverOrigin, path::sessionRefresh, encodeRefresh(refreshToken));
    result.purpose.kind = RequestPurpose::Kind::Refresh;
    return result;
}

TransportRequest signOutRequest(const QString &serverOrigin, const QString &accessToken)
{
    TransportRequest result = baseRequest("DELETE", serverOrigin, path::currentSession);
    authorize(result, accessToken);
    result.purpose.kind = RequestPurpose::Kind::Account;
    return result;
}

TransportRequest accountManagementRequest(const Account &account, const QByteArray &method,
                                          const QByteArray &path, const QByteArray &json,
                                          const QString &accessToken)
{
    TransportRequest result = accountRequest(account, method, path, accessToken);
    if (!json.isEmpty())
        setBody(result, json);
    result.purpose.kind = RequestPurpose::Kind::Account;
    return result;
}

} // namespace daybook
