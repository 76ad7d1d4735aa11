#include "models/diagnostics/metric.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

template<typename Value>
QList<Metric::Sample> singleSample(Value value)
{
    return {Metric::Sample{value}};
}

template<typename Subject>
QList<Metric::Sample> samplesOf(const QMap<Subject, qint64> &counts)
{
    QList<Metric::Sample> samples;
    for (auto it = counts.begin(); it != counts.end(); ++it)
        samples.append(Metric::Sample{it.value(), it.key()});
    return samples;
}

/// Includes the states that do not occur.
QList<Metric::Sample> samplesOfAllStates(const QMap<OperationState, qint64> &counts)
{
    QList<Metric::Sample> samples;
    for (const OperationState state : allOperationStates)
        samples.append(Metric::Sample{counts.value(state), state});
    return samples;
}

} // namespace

QString Metric::Sample::labelValue() const
{
    if (const auto *state = std::get_if<OperationState>(&subject))
        return daybook::name(*state);
    if (const auto *result = std::get_if<AttemptResult>(&subject))
        return daybook::name(*result);
    return std::get<QString>(subject);
}

QString Metric::sampleName(const QString &labelValue) const
{
    if (label.isEmpty())
        return name;
    return u"%1{%2=\"%3\"}"_s.arg(name, label, labelValue);
}

QList<Metric> listMetrics(const QueueMetrics &queue, Metric::Offset clockOffset)
{
    return {
        {.id = Metric::Id::QueueDepth,
         .name = "offline_queue_depth"_L1,
         .type = "gauge"_L1,
         .help = "Operations by state."_L1,
         .jsonKey = "operations"_L1,
         .samples = samplesOfAllStates(queue.operations),
         .label = "state"_L1},
        {.id = Metric::Id::OldestAge,
         .name = "offline_queue_oldest_age_seconds"_L1,
         .type = "gauge"_L1,
         .help = "Age of the oldest pending operation."_L1,
         .jsonKey = "oldestWaitingAt"_L1,
         .samples = singleSample(queue.oldestQueuedAt)},
        {.id = Metric::Id::Attempts,
         .name = "offline_attempts_total"_L1,
         .type = "counter"_L1,
         .help = "Attempts by result."_L1,
         .jsonKey = "attempts"_L1,
         .samples = samplesOf(queue.attempts),
         .label = "result"_L1},
        {.id = Metric::Id::PermanentFailures,
         .name = "offline_permanent_failures_total"_L1,
         .type = "counter"_L1,
         .help = "Rejected operations by error code."_L1,
         .jsonKey = "permanentFailures"_L1,
         .samples = samplesOf(queue.permanentFailures),
         .label = "code"_L1},
        {.id = Metric::Id::Replays,
         .name = "offline_replays_total"_L1,
         .type = "counter"_L1,
         .help = "Attempts for which the server replayed a stored response."_L1,
         .jsonKey = "replays"_L1,
         .samples = singleSample(queue.replays)},
        {.id = Metric::Id::LeaseRecoveries,
         .name = "offline_lease_recoveries_total"_L1,
         .type = "counter"_L1,
         .help = "Attempts whose lease was reclaimed."_L1,
         .jsonKey = "leaseRecoveries"_L1,
         .samples = singleSample(queue.leaseRecoveries)},
        {.id = Metric::Id::DatabaseSize,
         .name = "offline_database_bytes"_L1,
         .type = "gauge"_L1,
         .help = "Size of the local database, including all accounts."_L1,
         .jsonKey = "databaseBytes"_L1,
         .samples = singleSample(queue.databaseBytes)},
        {.id = Metric::Id::ClockOffset,
         .name = "offline_clock_difference_seconds"_L1,
         .type = "gauge"_L1,
         .help = "Server time minus local time."_L1,
         .jsonKey = {},
         .samples = singleSample(clockOffset)},
    };
}

} // namespace daybook
