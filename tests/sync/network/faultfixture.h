#pragma once

#include "sync/network/faultinjector.h"
#include "sync/network/responseclassifier.h"
#include "tests/support/fakeclock.h"
#include "tests/support/faketransport.h"

namespace daybook {

inline Fault parseFault(const char *text) { return Fault::fromText(QString::fromLatin1(text)).value(); }

inline const RecordId faultTestRecord(QUuid("{abcd1111-1111-4111-8111-111111119876}"));

/// Returns a push of one operation on faultTestRecord.
inline TransportRequest requestTo(const QString &path)
{
    TransportRequest request;
    request.method = "POST";
    request.url = QUrl(QStringLiteral("http://server") + path);
    request.headers = {{"Content-Type", "application/json"}, {"Idempotency-Key", "key"}};
    request.body = "{}";
    request.purpose = {RequestPurpose::Kind::Push, {OperationId(faultTestRecord.uuid())}, {faultTestRecord}};
    return request;
}

inline TransportRequest requestOfKind(RequestPurpose::Kind kind)
{
    using enum RequestPurpose::Kind;
    TransportRequest request = requestTo({});
    request.purpose.kind = kind;
    if (kind != Push && kind != Batch && kind != Receipt)
        request.purpose = {kind};
    return request;
}

/// A fake transport that a FaultInjector decorates. Records the replies and the fault hits.
struct FaultFixture
{
    explicit FaultFixture(const QList<Fault> &faults)
        : FaultFixture(std::make_unique<FakeTransport>(), faults)
    {
    }
    FaultFixture(std::unique_ptr<FakeTransport> fake, const QList<Fault> &faults)
        : network(*fake),
          transport(injector.decorator()(std::move(fake)))
    {
        injector.setFaults(faults);
        QObject::connect(&injector, &FaultInjector::faultHit,
                         [this](const FaultHit &hit) { hits.append(hit); });
    }

    void send(const QString &path = QStringLiteral("/v1/entries"),
              Milliseconds deadline = std::chrono::seconds(30))
    {
        TransportRequest request = requestTo(path);
        request.timeout = deadline;
        send(request);
    }
    void send(const TransportRequest &request)
    {
        calls.push_back(
            transport->send(request, [this](const TransportReply &reply) { replies.append(reply); }));
    }
    QList<HttpExchange> exchanges() { return injector.log().exchanges(); }
    QStringList hitFaults() const
    {
        QStringList texts;
        for (const FaultHit &hit : hits)
            texts.append(hit.fault);
        return texts;
    }
    ClassifiedResponse::Kind lastResponseKind() const
    {
        Operation operation;
        operation.type = OperationType::Update;
        return classifyResponse(operation, replies.last(), {}).kind;
    }

    FakeClock clock;
    QList<FaultHit> hits;
    FakeTransport &network;
    FaultInjector injector{clock};
    std::unique_ptr<Transport> transport;
    std::vector<std::unique_ptr<TransportCall>> calls;
    QList<TransportReply> replies;
};

} // namespace daybook
