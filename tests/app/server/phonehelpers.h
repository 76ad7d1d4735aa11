#pragma once

#include "models/tracker/tracker.h"
#include "sync/protocol/credentialmessages.h"
#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "tests/sync/server/servicefixture.h"

#include <QJsonDocument>

namespace daybook::server {

/// Returns a request of \p account with the idempotency key \p key.
inline ServerRequest keyedRequest(const TestAccount &account, const QByteArray &key, const QByteArray &method,
                                  const QByteArray &target, const QByteArray &body = {})
{
    ServerRequest request = authenticated(jsonRequest(method, target, body), account);
    request.headers.emplaceBack("Idempotency-Key", key);
    return request;
}

/// Creates the record of \p tracker and returns the status.
inline int storeTracker(ServiceFixture &fixture, const TestAccount &account, const Tracker &tracker)
{
    return fixture
        .send(keyedRequest(account, tracker.id().toString().toLatin1(), "POST",
                           path::records(trackerCollection()),
                           encodeRecordRequest(trackerCollection(),
                                               {OperationType::Create, tracker.id(), tracker.toFields()})))
        .status;
}

inline Pairing createPairing(ServiceFixture &fixture, const TestAccount &account,
                             const QStringList &grants = {QStringLiteral("trackers")})
{
    const QByteArray body = encodePairingRequest({QStringLiteral("phone"), grants});
    return decodePairing(fixture.send(authenticated(jsonRequest("POST", "/v1/pairings", body), account)).body)
        .value();
}

inline ServerRequest phoneSessionRequest(const QString &code, char nonce = 'n',
                                         const QByteArray &previousToken = {})
{
    return jsonRequest("POST", "/v1/phone/session",
                       R"({"code":")" + code.toUtf8() + R"(","nonce":")" + QByteArray(32, nonce) +
                           R"(","previousToken":")" + previousToken + "\"}");
}

inline TestAccount pairPhone(ServiceFixture &fixture, const Pairing &pairing)
{
    const auto session = QJsonDocument::fromJson(fixture.send(phoneSessionRequest(pairing.code)).body);
    return {
        session[u"account"][u"accountId"].toString().toLatin1(), session[u"token"].toString().toLatin1(), {}};
}

/// Returns the body of `POST /v1/phone/entries`. \p content has the form `TRACKER FIELD NUMBER [UNIT
/// [SCALE]]`.
inline QByteArray phoneEntryJson(const QByteArray &id, const QByteArray &content = "bp systolic 120 mmHg")
{
    const QByteArrayList parts = content.split(' ');
    return R"({"id":")" + id +
           R"(","recordedAt":"2026-01-13T09:10:00+09:00","label":"l","note":"n","tracker":")" + parts[0] +
           R"(","values":[{"field":")" + parts[1] + R"(","number":)" + parts[2] + R"(,"unit":")" +
           parts.value(3) + R"(","scale":)" + parts.value(4, "0") + "}]}";
}

} // namespace daybook::server
