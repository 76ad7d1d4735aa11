#include "app/profile/supportreport.h"

#include "sync/internal/text.h"

#include <DaybookSync/DatabaseInfo>
#include <DaybookSync/IntegrityCheck>
#include <DaybookSync/RecordStore>

#include <QSysInfo>

#include <algorithm>
#include <numeric>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxReportedInvalidRecords = 100;

/// Writes metric families in the Prometheus text exposition format.
class PrometheusWriter
{
public:
    void family(const char *name, const char *type, const char *help)
    {
        m_name = QLatin1StringView(name);
        m_text +=
            u"# HELP %1 %2\n# TYPE %1 %3\n"_s.arg(m_name, QLatin1StringView(help), QLatin1StringView(type));
    }
    void sample(const QString &number) { m_text += u"%1 %2\n"_s.arg(m_name, number); }
    void sample(qint64 number) { sample(QString::number(number)); }
    void sample(const char *label, QString value, qint64 number)
    {
        value.replace(QLatin1Char('\\'), "\\\\"_L1)
            .replace(QLatin1Char('"'), "\\\""_L1)
            .replace(QLatin1Char('\n'), "\\n"_L1);
        m_text +=
            u"%1{%2=\"%3\"} %4\n"_s.arg(m_name, QLatin1StringView(label), value, QString::number(number));
    }
    const QString &text() const { return m_text; }

private:
    QLatin1StringView m_name;
    QString m_text;
};

QString formatSeconds(Milliseconds duration)
{
    return QString::number(static_cast<double>(duration.count()) / 1000.0);
}

QString formatReportTime(Instant time) { return OffsetDateTime{time, {}}.toRfc3339(); }

QString formatReportAttempt(const Attempt &attempt)
{
    QStringList parts = {formatReportTime(attempt.startedAt), QString(name(attempt.trigger)),
                         attempt.result ? QString(name(*attempt.result)) : u"in flight"_s};
    if (attempt.finishedAt)
        parts += u"%1 s"_s.arg(formatSeconds(*attempt.finishedAt - attempt.startedAt));
    if (attempt.httpStatus != 0)
        parts += u"HTTP %1"_s.arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        parts += attempt.errorCode;
    if (attempt.replayed)
        parts += u"replayed"_s;
    return u"  %1\n"_s.arg(toSingleLine(parts.join(", "_L1)));
}

QString formatSystemInfo(const DatabaseInfo &info, Instant now)
{
    return u"Daybook %1, Qt %2, SQLite %3\nsystem: %4, kernel %5 %6, %7\ncreated: %8\nschema "
           "version: %9\n"_s.arg(QStringLiteral(DAYBOOK_VERSION), QString::fromLatin1(qVersion()),
                                 info.sqliteVersion, QSysInfo::prettyProductName(), QSysInfo::kernelType(),
                                 QSysInfo::kernelVersion(), QSysInfo::currentCpuArchitecture(),
                                 formatReportTime(now), QString::number(info.schemaVersion)) +
           u"accounts: %1\n"_s.arg(info.accounts);
}

QString formatIntegrityReport(const IntegrityReport &report)
{
    QString text =
        u"all accounts: records: %1, operations: %2, attempts: %3, violations: %4\n"_s.arg(report.records)
            .arg(report.operations)
            .arg(report.attempts)
            .arg(std::accumulate(report.violationCounts.begin(), report.violationCounts.end(), qint64(0)));
    for (const Violation &violation : report.violations)
        text += u"  invariant %1: %2\n"_s.arg(violation.invariant).arg(violation.detail);
    return text;
}

} // namespace

QString prometheusText(const QueueMetrics &metrics, std::optional<Milliseconds> clockOffset, Instant now)
{
    PrometheusWriter writer;
    writer.family("offline_queue_depth", "gauge", "Operations by state.");
    for (const OperationState state : allOperationStates)
        writer.sample("state", QString(name(state)), metrics.operations.value(state));
    writer.family("offline_queue_oldest_age_seconds", "gauge", "Age of the oldest pending operation.");
    const Instant oldest = std::min(metrics.oldestQueuedAt.value_or(now), now);
    writer.sample(formatSeconds(now - oldest));
    writer.family("offline_attempts_total", "counter", "Attempts by result.");
    for (auto it = metrics.attempts.begin(); it != metrics.attempts.end(); ++it)
        writer.sample("result", QString(name(it.key())), it.value());
    writer.family("offline_permanent_failures_total", "counter", "Rejected operations by error code.");
    for (auto it = metrics.permanentFailures.begin(); it != metrics.permanentFailures.end(); ++it)
        writer.sample("code", it.key(), it.value());
    writer.family("offline_replays_total", "counter",
                  "Attempts for which the server replayed a stored response.");
    writer.sample(metrics.replays);
    writer.family("offline_lease_recoveries_total", "counter", "Attempts whose lease was reclaimed.");
    writer.sample(metrics.leaseRecoveries);
    writer.family("offline_database_bytes", "gauge", "Size of the local database, including all accounts.");
    writer.sample(metrics.databaseBytes);
    if (clockOffset) {
        writer.family("offline_clock_difference_seconds", "gauge", "Server time minus local time.");
        writer.sample(formatSeconds(*clockOffset));
    }
    return writer.text();
}

Result<QString> supportReport(const RecordStore &store, std::optional<Milliseconds> clockOffset,
                              const Progress &progress)
{
    const DatabaseHandle database = store.handle();
    const Instant now = database.clock->now();
    TRY_ASSIGN(const auto invalidRecords, store.invalidRecords());
    TRY_ASSIGN(const auto metrics, store.metrics());
    TRY_ASSIGN(const auto info, readDatabaseInfo(database));
    TRY_ASSIGN(const auto integrity, checkIntegrity(database, progress));
    QString text = u"Daybook support report. It contains no values, notes, names or addresses.\n\n"_s;
    text += formatSystemInfo(info, now);
    text += u"\nMetrics of the current account\n"_s + prometheusText(metrics, clockOffset, now);
    text += u"\nRecent attempts, newest first\n"_s;
    for (const Attempt &attempt : info.lastAttempts)
        text += formatReportAttempt(attempt);
    text += u"\nInvalid records on the server: %1\n"_s.arg(invalidRecords.size());
    for (const InvalidRecord &record : invalidRecords.mid(0, maxReportedInvalidRecords))
        text +=
            toSingleLine(u"  %1 %2, version %3: %4"_s.arg(record.collection, record.id.toString(),
                                                          QString::number(record.version), record.detail)) +
            u'\n';
    text += u"\nIntegrity check\n"_s + formatIntegrityReport(integrity);
    return text;
}

} // namespace daybook
