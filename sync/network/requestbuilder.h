#pragma once

#include "sync/core/account/account.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/network/transport.h"
#include "sync/storage/queue/lease.h"

namespace daybook {

/// Returns the entity tag for \p version, including its quotation marks, as used in ETag and If-Match.
QByteArray versionTag(qint64 version);

/// Returns the request for one attempt of \p operation. Attempts differ only in the access token.
///
/// If Operation::cancelRequested is set, returns the `DELETE /v1/receipts` request that cancels the
/// operation.
TransportRequest operationRequest(const Account &account, const Operation &operation,
                                  const QString &accessToken);
/// Returns a `POST /v1/batch` request with the operations of \p leases, none of which may be canceled.
TransportRequest batchRequest(const Account &account, const QList<Lease> &leases, const QString &accessToken);
/// Returns a `GET /v1/receipts` request for the outcome of operation \p id.
TransportRequest receiptRequest(const Account &account, const OperationId &id, const QString &accessToken);
/// The maximum length of a cursor after percent-encoding. Common proxies refuse a request line of 8 KiB.
constexpr qsizetype maxCursorLength = 4096;

/// Returns a `GET /v1/changes` request for all collections of \p schema. It starts at \p cursor, or at the
/// beginning if \p cursor is empty or exceeds maxCursorLength.
///
/// The page has at most \p limit changes, and omits the change numbers in \p skipped. The request timeout is
/// extended by \p longPollTimeout.
TransportRequest changesRequest(const Account &account, const Schema &schema, const QString &cursor,
                                std::chrono::seconds longPollTimeout, const QString &accessToken,
                                int limit = maximumPageChanges, ChangeRange skipped = {});
/// Returns \p request with the checkpoints of \p history, so that a server that has lost one of them refuses
/// it. During a repair, a request for changes also asks for their change numbers.
TransportRequest withHistory(TransportRequest request, const HistoryPosition &history);

TransportRequest signUpRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName, const QString &invitation = {});
TransportRequest signInRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &deviceName);
TransportRequest refreshRequest(const QString &serverOrigin, const QString &refreshToken);
TransportRequest signOutRequest(const QString &serverOrigin, const QString &accessToken);
/// Returns a request for the password, the devices or the API tokens of \p account. \p json may be empty.
DAYBOOKSYNC_EXPORT TransportRequest accountManagementRequest(const Account &account, const QByteArray &method,
                                                             const QByteArray &path, const QByteArray &json,
                                                             const QString &accessToken);

} // namespace daybook
