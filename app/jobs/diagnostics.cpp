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

VerifyOutcome outcomeOf(const AuditReport &report)
{
    const QLocale locale;
    const qint64 found = std::accumulate(report.found.begin(), report.found.end(), qint64(0));
    VerifyOutcome outcome;
    outcome.clean = report.clean();
    outcome.summary = Diagnostics::tr("Entries: %1, operations: %2, attempts: %3. %4")
                          .arg(locale.toString(report.entries), locale.toString(report.operations),
                               locale.toString(report.attempts),
                               report.clean() ? Diagnostics::tr("Everything is as it must be.")
                                              : Diagnostics::tr("Findings: %1.").arg(locale.toString(found)));
    for (const Finding &finding : report.findings)
        outcome.findings += Diagnostics::tr("Rule %1: %2").arg(finding.invariant).arg(finding.detail);
    return outcome;
}

Result<void> write(const QString &path, const QString &text)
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

void Diagnostics::readFigures(const Subject &subject)
{
    run([this, subject](Connection &connection) -> Result<void> {
        const auto metrics = queueMetrics(connection, subject.account, SystemClock().now());
        if (!metrics)
            return metrics.error();
        Q_EMIT figuresRead(subject.account,
                           diagnosticFigures(*metrics, subject.clockDifference, SystemClock().now()));
        return {};
    });
}

void Diagnostics::verify()
{
    run([this](Connection &connection) -> Result<void> {
        const auto report = audit(connection);
        if (!report)
            return report.error();
        Q_EMIT verified(outcomeOf(*report));
        if (report->found[0] > 0)
            Q_EMIT damageFound({ErrorKind::StoreCorrupt, report->findings.first().detail});
        return {};
    });
}

void Diagnostics::saveReport(const Subject &subject, const QString &path)
{
    run([this, subject, path](Connection &connection) -> Result<void> {
        const auto text =
            reportText(connection, subject.account, subject.clockDifference, SystemClock().now());
        if (!text)
            return text.error();
        if (const auto written = write(path, *text); !written)
            return written;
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
