#include "app/jobs/diagnosticrows.h"

#include "sync/queue/queuemetrics.h"
#include "ui/details/attempttext.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/timetext.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

namespace {

/// The translation context of this file.
struct DiagnosticRows
{
    Q_DECLARE_TR_FUNCTIONS(DiagnosticRows)
};

/// Figures of one group, in their order.
class RowGroup
{
public:
    RowGroup(QString group, QList<DiagnosticMetric> &rows) : m_group(std::move(group)), m_rows(rows) {}

    void add(const QString &title, const QString &value, const QString &name)
    {
        m_rows.append({m_group, title, value, name});
    }
    void add(const QString &title, qint64 number, const QString &name)
    {
        add(title, QLocale().toString(number), name);
    }

private:
    QString m_group;
    QList<DiagnosticMetric> &m_rows;
};

/// As it stands at the beginning of a line.
QString capitalized(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

QString metricNameWithLabel(const char *family, const char *label, const QString &value)
{
    return QStringLiteral("%1{%2=\"%3\"}").arg(QLatin1StringView(family), QLatin1StringView(label), value);
}

QString clockDifferenceText(std::optional<Milliseconds> difference)
{
    if (!difference)
        return {};
    const QString duration = durationText(difference->count() < 0 ? -*difference : *difference);
    return difference->count() < 0 ? DiagnosticRows::tr("%1 behind").arg(duration)
                                   : DiagnosticRows::tr("%1 ahead").arg(duration);
}

} // namespace

QList<DiagnosticMetric> diagnosticRows(const QueueMetrics &metrics,
                                       std::optional<Milliseconds> clockDifference, Instant now)
{
    QList<DiagnosticMetric> rows;
    RowGroup queue(DiagnosticRows::tr("Queue"), rows);
    for (const OperationState state : allOperationStates)
        queue.add(capitalized(operationStateText(state)), metrics.operations.value(state),
                  metricNameWithLabel("offline_queue_depth", "state", name(state)));
    queue.add(DiagnosticRows::tr("Oldest that still has to be sent"),
              metrics.oldestWaitingAt ? durationText(now - *metrics.oldestWaitingAt)
                                      : DiagnosticRows::tr("none"),
              QStringLiteral("offline_queue_oldest_age_seconds"));

    RowGroup attempts(DiagnosticRows::tr("Tries"), rows);
    for (auto it = metrics.attempts.begin(); it != metrics.attempts.end(); ++it) {
        Attempt attempt;
        attempt.result = it.key();
        attempts.add(attemptResultText(attempt), it.value(),
                     metricNameWithLabel("offline_attempts_total", "result", name(it.key())));
    }
    attempts.add(DiagnosticRows::tr("Answered with a stored reply"), metrics.replays,
                 QStringLiteral("offline_replays_total"));
    attempts.add(DiagnosticRows::tr("Taken over after a lease ran out"), metrics.leaseRecoveries,
                 QStringLiteral("offline_lease_recoveries_total"));

    RowGroup rejections(DiagnosticRows::tr("Refused for good"), rows);
    for (auto it = metrics.permanentFailures.begin(); it != metrics.permanentFailures.end(); ++it)
        rejections.add(capitalized(problemText(it.key()).reason), it.value(),
                       metricNameWithLabel("offline_permanent_failures_total", "code", it.key()));

    RowGroup device(DiagnosticRows::tr("This computer"), rows);
    device.add(DiagnosticRows::tr("Size of the data file"),
               QLocale().formattedDataSize(metrics.databaseBytes), QStringLiteral("offline_database_bytes"));
    device.add(DiagnosticRows::tr("Clock of the server"), clockDifferenceText(clockDifference),
               QStringLiteral("offline_clock_difference_seconds"));
    return rows;
}

} // namespace daybook
