#include "app/server/common/metrics.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/problem.h"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <array>

namespace daybook::server {
namespace {

using prometheus::Counter;
using prometheus::Family;
using prometheus::Gauge;
using prometheus::Histogram;

/// In seconds, from a read on an idle server up to a typical client timeout.
const Histogram::BucketBoundaries durationBuckets = {0.001, 0.0025, 0.005, 0.01, 0.025, 0.05,
                                                     0.1,   0.25,   0.5,   1,    2.5,   10};

constexpr std::array operationTypes = {OperationType::Create, OperationType::Update, OperationType::Delete};

/// Returns the value of the header \p name, or an empty array.
QByteArray headerValue(const ServerResponse &response, const char *name)
{
    for (const auto &[lineName, value] : response.headers) {
        if (lineName == name)
            return value;
    }
    return {};
}

bool isKeyReused(const ServerResponse &response)
{
    if (response.status != problemInfo(ProblemCode::IdempotencyKeyReused).status)
        return false;
    const auto problem = decodeProblem(response.body, response.status);
    return problem && problem->code == ProblemCode::IdempotencyKeyReused;
}

const char *outcomeLabel(const ServerResponse &response)
{
    const QByteArray replayed = headerValue(response, header::idempotentReplayed);
    if (replayed.isEmpty())
        return isKeyReused(response) ? "conflict" : "refused";
    return replayed == "true" ? "replayed" : "executed";
}

std::string label(QLatin1StringView text) { return {text.data(), static_cast<std::size_t>(text.size())}; }

} // namespace

struct Metrics::Private
{
    Family<Counter> &counters(const char *name, const char *help)
    {
        return prometheus::BuildCounter().Name(name).Help(help).Register(registry);
    }
    Gauge &gauge(const char *name, const char *help)
    {
        return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
    }

    prometheus::Registry registry;
    Family<Counter> &requests = counters("http_requests_total", "Requests by route and status.");
    Family<Histogram> &requestDurations =
        prometheus::BuildHistogram()
            .Name("http_request_duration_seconds")
            .Help("Time from receiving a request to its response, by route.")
            .Register(registry);
    Family<Counter> &outcomes = counters(
        "idempotency_requests_total",
        "Record operations by outcome: executed, replayed, conflict (key reused) or refused (not recorded).");
    Family<Counter> &replays =
        counters("idempotency_replays_total", "Operations answered with a stored response.");
    Counter &conflicts =
        counters("idempotency_conflicts_total", "Idempotency keys reused with a different payload.").Add({});
    Gauge &connections = gauge("http_connections", "Open connections.");
    Gauge &pendingWrites = gauge("storage_writes_waiting", "Writes that are queued and not yet started.");
    Gauge &groupSize = gauge("storage_group_size", "Writes in the last transaction.");
    Gauge &outboxDepth = gauge("outbox_events", "Undelivered webhook events.");
    Gauge &outboxAge = gauge("outbox_oldest_seconds", "Age of the oldest undelivered webhook event.");
    Gauge &snapshotFailing =
        gauge("snapshot_failing", "1 if the last attempt to write the daily snapshot failed.");
};

Metrics::Metrics() : d(std::make_unique<Private>())
{
    // Export the series from the start, so that rate() includes the first increment.
    for (const char *outcome : {"executed", "replayed", "conflict", "refused"})
        d->outcomes.Add({{"outcome", outcome}});
    for (const OperationType type : operationTypes)
        d->replays.Add({{"operation", label(name(type))}});
}

Metrics::~Metrics() = default;

void Metrics::recordResponse(const QByteArray &route, int status)
{
    d->requests.Add({{"route", route.toStdString()}, {"status", std::to_string(status)}}).Increment();
}

void Metrics::recordDuration(const QByteArray &route, std::chrono::duration<double> duration)
{
    d->requestDurations.Add({{"route", route.toStdString()}}, durationBuckets).Observe(duration.count());
}

void Metrics::recordOperation(OperationType type, const ServerResponse &response)
{
    const std::string outcome = outcomeLabel(response);
    d->outcomes.Add({{"outcome", outcome}}).Increment();
    if (outcome == "replayed")
        d->replays.Add({{"operation", label(name(type))}}).Increment();
    if (outcome == "conflict")
        d->conflicts.Increment();
}

void Metrics::setConnectionCount(std::size_t count) { d->connections.Set(static_cast<double>(count)); }

void Metrics::setOutboxStats(qint64 depth, std::chrono::duration<double> oldestAge)
{
    d->outboxDepth.Set(static_cast<double>(depth));
    d->outboxAge.Set(oldestAge.count());
}

void Metrics::setSnapshotFailing(bool isFailing) { d->snapshotFailing.Set(isFailing ? 1 : 0); }

QByteArray Metrics::serialize(const LoadStats &load) const
{
    d->pendingWrites.Set(static_cast<double>(load.pendingWrites));
    d->groupSize.Set(static_cast<double>(load.lastGroupSize));
    return QByteArray::fromStdString(prometheus::TextSerializer().Serialize(d->registry.Collect()));
}

} // namespace daybook::server
