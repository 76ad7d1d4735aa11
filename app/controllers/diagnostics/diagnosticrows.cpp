#include "app/controllers/diagnostics/diagnosticrows.h"

#include "sync/internal/texts/attempttext.h"
#include "sync/internal/texts/problemtext.h"
#include "sync/internal/texts/timetext.h"

#include <DaybookSync/Operation>
#include <DaybookSync/QueueMetrics>
#include <DaybookSync/Record>

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct DiagnosticRows
{
    Q_DECLARE_TR_FUNCTIONS(DiagnosticRows)
};

/// Appends rows that share a group heading.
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

QString capitalized(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

QString metricNameWithLabel(const char *family, const char *label, const QString &value)
{
    return u"%1{%2=\"%3\"}"_s.arg(QLatin1StringView(family), QLatin1StringView(label), value);
}

QString clockOffsetText(std::optional<Milliseconds> difference)
{
    if (!difference)
        return {};
    const QString duration = durationText(difference->count() < 0 ? -*difference : *difference);
    return difference->count() < 0 ? DiagnosticRows::tr("%1 behind").arg(duration)
                                   : DiagnosticRows::tr("%1 ahead").arg(duration);
}

} // namespace

QList<DiagnosticMetric> diagnosticRows(const QueueMetrics &metrics, std::optional<Milliseconds> clockOffset,
                                       Instant now)
{
    QList<DiagnosticMetric> rows;
    RowGroup queue(DiagnosticRows::tr("Queue"), rows);
    for (const OperationState state : allOperationStates)
        queue.add(capitalized(operationStateText(state)), metrics.operations.value(state),
                  metricNameWithLabel("offline_queue_depth", "state", name(state)));
    queue.add(DiagnosticRows::tr("Age of oldest pending operation"),
              metrics.oldestQueuedAt ? durationText(now - *metrics.oldestQueuedAt)
                                     : DiagnosticRows::tr("None"),
              u"offline_queue_oldest_age_seconds"_s);

    RowGroup attempts(DiagnosticRows::tr("Attempts"), rows);
    for (auto it = metrics.attempts.begin(); it != metrics.attempts.end(); ++it) {
        Attempt attempt;
        attempt.result = it.key();
        attempts.add(attemptResultText(attempt), it.value(),
                     metricNameWithLabel("offline_attempts_total", "result", name(it.key())));
    }
    attempts.add(DiagnosticRows::tr("Replayed responses"), metrics.replays, u"offline_replays_total"_s);
    attempts.add(DiagnosticRows::tr("Expired leases reclaimed"), metrics.leaseRecoveries,
                 u"offline_lease_recoveries_total"_s);

    RowGroup rejections(DiagnosticRows::tr("Rejected Operations"), rows);
    for (auto it = metrics.permanentFailures.begin(); it != metrics.permanentFailures.end(); ++it)
        rejections.add(capitalized(problemText(it.key()).reason), it.value(),
                       metricNameWithLabel("offline_permanent_failures_total", "code", it.key()));

    RowGroup device(DiagnosticRows::tr("This Device"), rows);
    device.add(DiagnosticRows::tr("Database size"), QLocale().formattedDataSize(metrics.databaseBytes),
               u"offline_database_bytes"_s);
    device.add(DiagnosticRows::tr("Server clock"), clockOffsetText(clockOffset),
               u"offline_clock_difference_seconds"_s);
    return rows;
}

QList<DiagnosticMetric> invalidRecordRows(const QList<InvalidRecord> &records)
{
    constexpr qsizetype maxListedRecords = 20;
    QList<DiagnosticMetric> rows;
    RowGroup group(DiagnosticRows::tr("Invalid Records on the Server"), rows);
    if (!records.isEmpty())
        group.add(DiagnosticRows::tr("Total"), records.size(), {});
    for (const InvalidRecord &record : records.mid(0, maxListedRecords))
        group.add(capitalized(record.detail), record.collection, record.id.toString());
    return rows;
}

} // namespace daybook
