#pragma once

#include "sync/client/network/faultinjection.h"
#include "sync/client/retry/responseclassifier.h"
#include "tests/support/fakeclock.h"
#include "tests/support/faketransport.h"

namespace daybook {

inline Fault parseFault(const char *text) { return Fault::fromText(QString::fromLatin1(text)).value(); }

inline TransportRequest requestTo(const QString &path)
{
    TransportRequest request;
    request.method = "POST";
    request.url = QUrl(QStringLiteral("http://server") + path);
    request.headers = {{"Content-Type", "application/json"}};
    request.body = "{}";
    return request;
}

/// A FaultInjectingTransport around a fake transport. Records the replies and the fault hits.
struct FaultFixture
{
    explicit FaultFixture(const QList<Fault> &faults)
        : FaultFixture(std::make_unique<FakeTransport>(), faults)
    {
    }
    FaultFixture(std::unique_ptr<FakeTransport> transport, const QList<Fault> &faults)
        : network(*transport),
          injector(std::move(transport), faults, clock,
                   [this](const FaultHit &hit, const QList<Fault> &remainingFaults) {
                       hits.append(hit);
                       remaining = remainingFaults;
                   })
    {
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
            injector.send(request, [this](const TransportReply &reply) { replies.append(reply); }));
    }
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
        operation.type = OperationType::UpdateEntry;
        return classifyResponse(operation, replies.last(), {}).kind;
    }

    FakeClock clock;
    QList<FaultHit> hits;
    QList<Fault> remaining;
    FakeTransport &network;
    FaultInjectingTransport injector;
    std::vector<std::unique_ptr<TransportCall>> calls;
    QList<TransportReply> replies;
};

} // namespace daybook
