#pragma once

#include <DaybookSync/QueueMetrics>

#include <QList>

#include <optional>
#include <variant>

namespace daybook {

/// A diagnostic metric. The Prometheus text, the JSON output and the Diagnostics tab all format
/// listMetrics().
struct Metric
{
    /// The Diagnostics tab lists the metrics in this order.
    enum class Id {
        QueueDepth,
        OldestAge,
        Attempts,
        Replays,
        LeaseRecoveries,
        PermanentFailures,
        DatabaseSize,
        ClockOffset
    };

    /// The time from which an age is measured; empty if there is nothing to measure.
    using AgeStart = std::optional<Instant>;
    using Offset = std::optional<Milliseconds>; ///< empty if unknown

    struct Sample
    {
        std::variant<qint64, AgeStart, Offset> value;
        /// The state, the result or the error code that the sample counts, if the metric has a label.
        std::variant<QString, OperationState, AttemptResult> subject = {};

        /// Returns the identifier of the subject, such as `pending`.
        QString labelValue() const;
    };

    Id id;
    QLatin1StringView name;       ///< such as `offline_queue_depth`
    QLatin1StringView type;       ///< `gauge` or `counter`
    QLatin1StringView help;       ///< one English sentence
    QLatin1StringView jsonKey;    ///< empty if the JSON output omits the metric
    QList<Sample> samples;        ///< exactly one if the metric has no label
    QLatin1StringView label = {}; ///< such as `state`

    /// Returns the name with the label, if there is one: `offline_queue_depth{state="pending"}`.
    QString sampleName(const QString &labelValue) const;
};

/// Returns all metrics of an account. \p clockOffset is the server time minus the local time.
QList<Metric> listMetrics(const QueueMetrics &queue, Metric::Offset clockOffset);

} // namespace daybook
