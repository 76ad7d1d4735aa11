#pragma once

#include "sync/client/network/faultinjection.h"
#include "sync/client/retry/responseclassifier.h"
#include "tests/support/fakeclock.h"
#include "tests/support/faketransport.h"

namespace daybook {

inline Fault fault(const char *text) { return Fault::fromText(QString::fromLatin1(text)).value(); }

inline TransportRequest requestTo(const QString &path)
{
    TransportRequest request;
    request.method = "POST";
    request.url = QUrl(QStringLiteral("http://server") + path);
    request.headers = {{"Content-Type", "application/json"}};
    request.body = "{}";
    return request;
}

/// A fake network behind faults, and what came back through them.
struct FaultLab
{
    explicit FaultLab(const QList<Fault> &faults) : FaultLab(std::make_unique<FakeTransport>(), faults) {}
    FaultLab(std::unique_ptr<FakeTransport> real, const QList<Fault> &faults)
        : network(*real),
          faulty(std::move(real), faults, clock, [this](const FaultHit &hit, const QList<Fault> &still) {
              hits.append(hit);
              left = still;
          })
    {
    }

    void send(const QString &path = QStringLiteral("/v1/entries"),
              Milliseconds deadline = std::chrono::seconds(30))
    {
        TransportRequest request = requestTo(path);
        request.deadline = deadline;
        send(request);
    }
    void send(const TransportRequest &request)
    {
        calls.push_back(faulty.send(request, [this](const TransportReply &reply) { replies.append(reply); }));
    }
    QStringList faultsThatHit() const
    {
        QStringList texts;
        for (const FaultHit &hit : hits)
            texts.append(hit.fault);
        return texts;
    }
    Verdict::Kind verdict() const
    {
        Operation operation;
        operation.type = OperationType::UpdateEntry;
        return classify(operation, replies.last(), {}).kind;
    }

    FakeClock clock;
    QList<FaultHit> hits;
    QList<Fault> left;
    FakeTransport &network;
    FaultyTransport faulty;
    std::vector<std::unique_ptr<TransportCall>> calls;
    QList<TransportReply> replies;
};

} // namespace daybook
