#include "app/profile/supportreport.h"

#include "models/diagnostics/attemptdescription.h"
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

QString formatSeconds(Milliseconds duration)
{
    return QString::number(static_cast<double>(duration.count()) / 1000.0);
}

/// Returns nothing if the value of \p sample is unknown.
std::optional<QString> prometheusValue(const Metric::Sample &sample, Instant now)
{
    if (const auto *number = std::get_if<qint64>(&sample.value))
        return QString::number(*number);
    if (const auto *start = std::get_if<Metric::AgeStart>(&sample.value))
        return formatSeconds(now - std::min(start->value_or(now), now));
    if (const auto offset = std::get<Metric::Offset>(sample.value))
        return formatSeconds(*offset);
    return std::nullopt;
}

QString escapeLabelValue(QString value)
{
    return value.replace(u'\\', "\\\\"_L1).replace(u'"', "\\\""_L1).replace(u'\n', "\\n"_L1);
}

/// Returns the lines of \p metric, or an empty string if its value is unknown.
QString prometheusFamily(const Metric &metric, Instant now)
{
    QString text = u"# HELP %1 %2\n# TYPE %1 %3\n"_s.arg(metric.name, metric.help, metric.type);
    for (const Metric::Sample &sample : metric.samples) {
        const std::optional<QString> value = prometheusValue(sample, now);
        if (!value)
            return {};
        text += u"%1 %2\n"_s.arg(metric.sampleName(escapeLabelValue(sample.labelValue())), *value);
    }
    return text;
}

QString formatReportTime(Instant time) { return OffsetDateTime{time, {}}.toRfc3339(); }

QString formatReportAttempt(const Attempt &attempt)
{
    const AttemptDescription description(attempt);
    QStringList parts = {formatReportTime(attempt.startedAt), description.trigger,
                         description.result.value_or(AttemptDescription::inFlight)};
    if (description.duration)
        parts += u"%1 s"_s.arg(formatSeconds(*description.duration));
    parts += description.response;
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

} // namespace

QString prometheusText(const QList<Metric> &metrics, Instant now)
{
    QString text;
    for (const Metric &metric : metrics)
        text += prometheusFamily(metric, now);
    return text;
}

qint64 countViolations(const IntegrityReport &report)
{
    return std::accumulate(report.violationCounts.begin(), report.violationCounts.end(), qint64(0));
}

QString describeIntegrity(const IntegrityReport &report)
{
    QString text = u"records: %1, operations: %2, attempts: %3, violations: %4\n"_s.arg(report.records)
                       .arg(report.operations)
                       .arg(report.attempts)
                       .arg(countViolations(report));
    for (const Violation &violation : report.violations)
        text += u"  invariant %1: %2\n"_s.arg(violation.invariant).arg(violation.detail);
    return text;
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
    text += u"\nMetrics of the current account\n"_s + prometheusText(listMetrics(metrics, clockOffset), now);
    text += u"\nRecent attempts, newest first\n"_s;
    for (const Attempt &attempt : info.lastAttempts)
        text += formatReportAttempt(attempt);
    text += u"\nInvalid records on the server: %1\n"_s.arg(invalidRecords.size());
    for (const InvalidRecord &record : invalidRecords.mid(0, maxReportedInvalidRecords))
        text +=
            toSingleLine(u"  %1 %2, version %3: %4"_s.arg(record.collection, record.id.toString(),
                                                          QString::number(record.version), record.detail)) +
            u'\n';
    text += u"\nIntegrity check\nall accounts: "_s + describeIntegrity(integrity);
    return text;
}

} // namespace daybook
