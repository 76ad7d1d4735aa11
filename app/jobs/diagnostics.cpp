#include "app/jobs/diagnostics.h"

#include "app/jobs/diagnosticrows.h"
#include "app/profile/supportreport.h"
#include "sync/core/clock.h"
#include "sync/queue/queuemetrics.h"
#include "sync/sql/connection.h"
#include "sync/store/integrity/integritycheck.h"

#include <QLocale>
#include <QSaveFile>

#include <numeric>

namespace daybook {

namespace {

VerificationResult toVerifyOutcome(const IntegrityReport &report)
{
    const QLocale locale;
    const qint64 found =
        std::accumulate(report.violationCounts.begin(), report.violationCounts.end(), qint64(0));
    VerificationResult outcome;
    outcome.isClean = report.isClean();
    outcome.summary =
        Diagnostics::tr("Entries: %1, operations: %2, attempts: %3. %4")
            .arg(locale.toString(report.entries), locale.toString(report.operations),
                 locale.toString(report.attempts),
                 report.isClean() ? Diagnostics::tr("Everything is as it must be.")
                                  : Diagnostics::tr("Findings: %1.").arg(locale.toString(found)));
    for (const Violation &finding : report.violations)
        outcome.violations += Diagnostics::tr("Rule %1: %2").arg(finding.invariant).arg(finding.detail);
    return outcome;
}

Result<void> writeReportFile(const QString &path, const QString &text)
{
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) >= 0 && file.commit())
        return {};
    return Error{ErrorKind::InvalidArgument,
                 Diagnostics::tr("%1 cannot be written: %2").arg(path, file.errorString())};
}

} // namespace

Diagnostics::Diagnostics(QString databasePath, QObject *parent)
    : QObject(parent),
      m_databasePath(std::move(databasePath))
{
}

void Diagnostics::loadMetrics(const Context &context)
{
    run([this, context](Connection &connection) -> Result<void> {
        TRY_ASSIGN(const auto metrics, queueMetrics(connection, context.account, SystemClock().now()));
        Q_EMIT metricsLoaded(context.account,
                             diagnosticRows(metrics, context.clockDifference, SystemClock().now()));
        return {};
    });
}

void Diagnostics::verify()
{
    run([this](Connection &connection) -> Result<void> {
        TRY_ASSIGN(const auto report, checkIntegrity(connection));
        Q_EMIT verified(toVerifyOutcome(report));
        if (report.violationCounts[0] > 0)
            Q_EMIT corruptionDetected({ErrorKind::StoreCorrupt, report.violations.first().detail});
        return {};
    });
}

void Diagnostics::saveReport(const Context &context, const QString &path)
{
    run([this, context, path](Connection &connection) -> Result<void> {
        TRY_ASSIGN(const auto text,
                   supportReport(connection, context.account, context.clockDifference, SystemClock().now()));
        TRY(writeReportFile(path, text));
        Q_EMIT reportSaved(path);
        return {};
    });
}

/// Signals are emitted there and received, queued, here.
void Diagnostics::run(Work work)
{
    m_thread.run([this, work = std::move(work)] {
        const auto connection = Connection::open(m_databasePath);
        const Result<void> done = connection ? work(**connection) : Result<void>(connection.error());
        if (!done)
            Q_EMIT failed(done.error());
    });
}

} // namespace daybook
