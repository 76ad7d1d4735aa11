#pragma once

#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testtrackers.h"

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

/// Creates or replaces \p record, and returns the status.
inline int storeRecord(ServiceFixture &fixture, const TestAccount &account, const Record &record)
{
    const QByteArray target = path::record(record.collection, record.id);
    const QByteArray version =
        headerValue(fixture.send(authenticated(jsonRequest("GET", target, {}), account)), "ETag");
    const bool isNew = version.isEmpty();
    ServerRequest request =
        keyedRequest(account, QUuid::createUuid().toByteArray(QUuid::WithoutBraces), isNew ? "POST" : "PUT",
                     isNew ? path::records(record.collection) : target,
                     encodeRecordRequest(
                         {isNew ? OperationType::Create : OperationType::Update, record.id, record.fields}));
    request.headers.emplaceBack("If-Match", version);
    return fixture.send(request).status;
}

/// Creates or replaces the record of \p tracker, without its settings, and returns the status.
inline int storeTracker(ServiceFixture &fixture, const TestAccount &account, const Tracker &tracker)
{
    return storeRecord(fixture, account, {trackerCollection(), tracker.id, encodeTracker(tracker)});
}

/// Returns the trackers on the server with their settings.
inline TrackerList storedTrackers(const ServiceFixture &fixture)
{
    QList<Record> records;
    for (const OwnedRecord &owned : fixture.records()) {
        const QString &name = owned.record.collection.name;
        if (name == trackerCollection().name || name == trackerSettingCollection().name)
            records += owned.record.toRecord();
    }
    return TrackerList(records);
}

/// Returns the entries on the server in the order of their changes.
inline QList<EntryFields> storedEntries(const ServiceFixture &fixture)
{
    QMap<qint64, EntryFields> entries;
    for (const auto &[username, record] : fixture.records()) {
        if (record.collection.name == entryCollection().name && !record.deleted)
            entries.insert(record.changeNumber, EntryFields::from(record.resource.fields));
    }
    return entries.values();
}

/// Returns the tracker and the values of \p entry, such as `Weight mass=72 kg`.
inline QString describeEntry(const ServiceFixture &fixture, const EntryFields &entry)
{
    QString text = storedTrackers(fixture).forId(entry.trackerId).title();
    for (const auto &[key, value] : entry.values.asKeyValueRange())
        text += u' ' + key + u'=' + value.toString();
    return text;
}

/// Describes the entry that the latest request has added, or returns the pointer of the error in \p response.
inline QString outcomeOf(const ServiceFixture &fixture, const ServerResponse &response)
{
    if (response.status == 201)
        return describeEntry(fixture, storedEntries(fixture).constLast());
    return QJsonDocument::fromJson(response.body)[u"errors"][0][u"pointer"].toString(problemCode(response));
}

/// Returns the body of `POST /v1/entries`.
inline QByteArray simpleEntryJson(const QByteArray &id, const QByteArray &value = "120")
{
    return R"({"schemaVersion":1,"clientEntryId":")" + id + R"(","value":)" + value +
           R"(,"recordedAt":"2026-01-13T09:10:00+09:00","note":"n"})";
}

/// The fingerprint that daybook-server 3.0 stores for `simpleEntryJson(entryOne)`.
inline constexpr QLatin1StringView
    version3EntryFingerprint("e69f1a0cd847d0e8872fa0c381444462b4bdffc4d5c22c4cbf19eb436495d505");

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

inline QDate serverDate(const ServiceFixture &fixture)
{
    return OffsetDateTime{fixture.clock.now()}.wallClock().date();
}

inline QByteArray overviewTarget(QDate date)
{
    return "/v1/phone/overview?date=" + date.toString(Qt::ISODate).toLatin1();
}

inline QByteArray figuresTarget(QDate date)
{
    return "/v1/phone/figures?date=" + date.toString(Qt::ISODate).toLatin1();
}

/// Returns the body of `POST /v1/phone/entries`. \p content has the form `TRACKER FIELD NUMBER [UNIT
/// [SCALE]]`, where TRACKER is the argument for testtrackers::idOf().
inline QByteArray phoneEntryJson(const QByteArray &id, const QByteArray &content = "bp systolic 120 mmHg")
{
    const QByteArrayList parts = content.split(' ');
    return R"({"id":")" + id +
           R"(","recordedAt":"2026-01-13T09:10:00+09:00","label":"l","note":"n","tracker":")" +
           testtrackers::idOf(parts[0].constData()).toString().toLatin1() + R"(","values":[{"field":")" +
           parts[1] + R"(","number":)" + parts[2] + R"(,"unit":")" + parts.value(3) + R"(","scale":)" +
           parts.value(4, "0") + "}]}";
}

} // namespace daybook::server
