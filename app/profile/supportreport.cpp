#include "app/profile/supportreport.h"

#include "models/entry/entry.h"
#include "sync/core/text.h"
#include "sync/queue/queuemetrics.h"
#include "sync/store/integrity/databaseinfo.h"
#include "sync/store/integrity/integritycheck.h"

#include <QSysInfo>

#include <algorithm>
#include <numeric>

namespace daybook {

namespace {

/// Text exposition format of Prometheus, family by family.
class Exposition
{
public:
    void family(const char *name, const char *type, const char *help)
    {
        m_name = QLatin1StringView(name);
        m_text += QStringLiteral("# HELP %1 %2\n# TYPE %1 %3\n")
                      .arg(m_name, QLatin1StringView(help), QLatin1StringView(type));
    }
    void sample(const QString &number) { m_text += QStringLiteral("%1 %2\n").arg(m_name, number); }
    void sample(qint64 number) { sample(QString::number(number)); }
    void sample(const char *label, QString value, qint64 number)
    {
        value.replace(QLatin1Char('\\'), QLatin1StringView("\\\\"))
            .replace(QLatin1Char('"'), QLatin1StringView("\\\""))
            .replace(QLatin1Char('\n'), QLatin1StringView("\\n"));
        m_text += QStringLiteral("%1{%2=\"%3\"} %4\n")
                      .arg(m_name, QLatin1StringView(label), value, QString::number(number));
    }
    const QString &text() const { return m_text; }

private:
    QLatin1StringView m_name;
    QString m_text;
};

QString seconds(Milliseconds length) { return QString::number(static_cast<double>(length.count()) / 1000.0); }

QString toText(Instant at) { return RecordedAt{at, {}}.toRfc3339(); }

QString toLine(const Attempt &attempt)
{
    QStringList words = {toText(attempt.startedAt), QString(name(attempt.trigger)),
                         attempt.result ? QString(name(*attempt.result)) : QStringLiteral("under way")};
    if (attempt.finishedAt)
        words += QStringLiteral("%1 s").arg(seconds(*attempt.finishedAt - attempt.startedAt));
    if (attempt.httpStatus != 0)
        words += QStringLiteral("HTTP %1").arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        words += attempt.errorCode;
    if (attempt.replayed)
        words += QStringLiteral("replayed");
    return QStringLiteral("  %1\n").arg(toSingleLine(words.join(QLatin1StringView(", "))));
}

QString programLines(const StoreFacts &facts, Instant now)
{
    return QStringLiteral("Daybook %1, Qt %2, SQLite %3\n"
                          "system: %4, kernel %5 %6, %7\n"
                          "made at: %8\n"
                          "schema version: %9\n")
               .arg(QStringLiteral(DAYBOOK_VERSION), QString::fromLatin1(qVersion()), facts.sqliteVersion,
                    QSysInfo::prettyProductName(), QSysInfo::kernelType(), QSysInfo::kernelVersion(),
                    QSysInfo::currentCpuArchitecture(), toText(now), QString::number(facts.schemaVersion)) +
           QStringLiteral("accounts: %1\n").arg(facts.accounts);
}

QString verifyLines(const AuditReport &report)
{
    QString text =
        QStringLiteral("of all accounts: entries: %1, operations: %2, attempts: %3, findings: %4\n")
            .arg(report.entries)
            .arg(report.operations)
            .arg(report.attempts)
            .arg(std::accumulate(report.found.begin(), report.found.end(), qint64(0)));
    for (const Finding &finding : report.findings)
        text += QStringLiteral("  invariant %1: %2\n").arg(finding.invariant).arg(finding.detail);
    return text;
}

} // namespace

QString prometheusText(const QueueMetrics &metrics, std::optional<Milliseconds> clockDifference, Instant now)
{
    Exposition to;
    to.family("offline_queue_depth", "gauge", "Operations by state.");
    for (const OperationState state : allOperationStates)
        to.sample("state", QString(name(state)), metrics.operations.value(state));
    to.family("offline_queue_oldest_age_seconds", "gauge",
              "Age of the oldest operation that still has to be sent.");
    const Instant oldest = std::min(metrics.oldestWaitingAt.value_or(now), now);
    to.sample(seconds(now - oldest));
    to.family("offline_attempts_total", "counter", "Attempts by how they ended.");
    for (auto it = metrics.attempts.begin(); it != metrics.attempts.end(); ++it)
        to.sample("result", QString(name(it.key())), it.value());
    to.family("offline_permanent_failures_total", "counter", "Refused operations by code.");
    for (auto it = metrics.permanentFailures.begin(); it != metrics.permanentFailures.end(); ++it)
        to.sample("code", it.key(), it.value());
    to.family("offline_replays_total", "counter",
              "Attempts that the server answered with a stored response.");
    to.sample(metrics.replays);
    to.family("offline_lease_recoveries_total", "counter",
              "Attempts whose lease ran out, so that another one took over.");
    to.sample(metrics.leaseRecoveries);
    to.family("offline_database_bytes", "gauge", "Size of the local database, of all accounts.");
    to.sample(metrics.databaseBytes);
    if (clockDifference) {
        to.family("offline_clock_difference_seconds", "gauge",
                  "How far the server's clock is ahead of the one here.");
        to.sample(seconds(*clockDifference));
    }
    return to.text();
}

Result<QString> reportText(Connection &connection, AccountId account,
                           std::optional<Milliseconds> clockDifference, Instant now)
{
    const auto facts = storeFacts(connection, account);
    if (!facts)
        return facts.error();
    const auto metrics = queueMetrics(connection, account, now);
    if (!metrics)
        return metrics.error();
    const auto verified = audit(connection);
    if (!verified)
        return verified.error();
    QString text = QStringLiteral("Report of Daybook. It holds no values, notes, names or addresses.\n\n");
    text += programLines(*facts, now);
    text +=
        QStringLiteral("\nFigures of the current account\n") + prometheusText(*metrics, clockDifference, now);
    text += QStringLiteral("\nIts last attempts, the latest first\n");
    for (const Attempt &attempt : facts->lastAttempts)
        text += toLine(attempt);
    text += QStringLiteral("\nVerify\n") + verifyLines(*verified);
    return text;
}

} // namespace daybook
