#pragma once

#include "sync/client/network/transport.h"
#include "sync/core/account.h"
#include "sync/record/operation.h"

namespace daybook {

/// The entity tag of a version, such as `"3"` with its quotes: ETag of a reply, If-Match of a request.
QByteArray versionTag(qint64 version);

/// One attempt of an operation. Every attempt of one operation gives the same request but for the token,
/// until it is given up: then it is withdrawn.
TransportRequest operationRequest(const Account &account, const Operation &operation,
                                  const QString &accessToken);
/// `POST /v1/batch` with \p body, the operations of an account.
TransportRequest batchRequest(const Account &account, const QByteArray &body, const QString &accessToken);
/// `GET /v1/receipts`: what became of an operation.
TransportRequest receiptRequest(const Account &account, const OperationId &id, const QString &accessToken);
/// `GET /v1/changes` from \p cursor on, the beginning where it is empty. Where there is nothing new, the
/// server holds the answer for \p wait, for which the deadline makes room.
TransportRequest changesRequest(const Account &account, const QString &cursor,
                                std::chrono::seconds longPollTimeout, const QString &accessToken);
/// `GET /v1/entries/{id}`.
TransportRequest readEntryRequest(const Account &account, const ClientEntryId &id,
                                  const QString &accessToken);

TransportRequest signUpRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName);
TransportRequest signInRequest(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &deviceName);
TransportRequest refreshRequest(const QString &serverOrigin, const QString &refreshToken);
TransportRequest signOutRequest(const QString &serverOrigin, const QString &accessToken);

} // namespace daybook
