#include "app/controllers/diagnostics/diagnostics.h"

#include "app/controllers/diagnostics/diagnosticrows.h"
#include "app/profile/supportreport.h"
#include "models/store/daybookschema.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/IntegrityCheck>
#include <DaybookSync/RecordStore>

#include <QDir>
#include <QLocale>
#include <QSaveFile>

namespace daybook {

namespace {

VerificationResult toVerificationResult(const IntegrityReport &report)
{
    const QLocale locale;
    const auto problemCount = static_cast<int>(countViolations(report));
    const QString verdict = report.isClean()
                                ? Diagnostics::tr("No problems were found.")
                                : Diagnostics::tr("%Ln problem(s) were found.", nullptr, problemCount);
    const QString totals = Diagnostics::tr("Records: %1, operations: %2, attempts: %3")
                               .arg(locale.toString(report.records), locale.toString(report.operations),
                                    locale.toString(report.attempts));
    VerificationResult result;
    result.isClean = report.isClean();
    result.summary = verdict + u'\n' + totals;
    for (const Violation &violation : report.violations)
        result.violations +=
            Diagnostics::tr("Invariant %1: %2").arg(violation.invariant).arg(violation.detail);
    return result;
}

Result<void> writeReportFile(const QString &path, const QString &text)
{
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) >= 0 && file.commit())
        return {};
    return Error{ErrorKind::InvalidArgument, Diagnostics::tr("cannot save the report to “%1”: %2")
                                                 .arg(QDir::toNativeSeparators(path), file.errorString())};
}

} // namespace

Diagnostics::Diagnostics(DatabaseHandle database, QObject *parent)
    : QObject(parent),
      m_database(std::move(database))
{
}

void Diagnostics::setView(DiagnosticsView &view)
{
    m_view = &view;
    connect(m_view, &DiagnosticsView::verifyRequested, this, &Diagnostics::verify);
    connect(m_view, &DiagnosticsView::cancelRequested, this, [this] {
        m_verifyQueue.abandonAll();
        m_reportQueue.abandonAll();
        m_view->endVerification();
    });
}

void Diagnostics::loadMetrics(const Context &context)
{
    using Metrics = std::pair<QueueMetrics, QList<InvalidRecord>>;
    m_metricsQueue.run(
        [database = m_database, account = context.account](const Progress &) -> Result<Metrics> {
            TRY_ASSIGN(const auto store, RecordStore::open(database.withAccount(account)));
            TRY_ASSIGN(const auto queue, store->metrics());
            TRY_ASSIGN(const auto invalidRecords, store->invalidRecords());
            return Metrics{queue, invalidRecords};
        },
        [this, context](const Result<Metrics> &metrics, bool) {
            if (metrics)
                m_view->setMetrics(
                    invalidRecordRows(metrics->second) +
                    diagnosticRows(listMetrics(metrics->first, context.clockOffset), SystemClock().now()));
            else
                m_view->showError(diagnosticsErrorText(metrics.error()));
        });
}

void Diagnostics::verify()
{
    m_verifyQueue.run(
        [database = m_database](const Progress &progress) { return checkIntegrity(database, progress); },
        [this](const Result<IntegrityReport> &report, bool) {
            if (!report)
                return m_view->showError(diagnosticsErrorText(report.error()));
            m_view->setVerificationResult(toVerificationResult(*report));
            if (report->violationCounts[0] > 0) // Invariant 0 covers damage to the file itself.
                Q_EMIT corruptionDetected({ErrorKind::StoreCorrupt, report->violations.first().detail});
        },
        [this](const Progress::Value &progress) { m_view->setProgress(progress.fraction); });
}

void Diagnostics::saveReport(const Context &context, const QString &path)
{
    m_reportQueue.run(
        [database = m_database, context, path](const Progress &progress) -> Result<void> {
            TRY_ASSIGN(const auto store, RecordStore::open(database.withAccount(context.account)));
            TRY_ASSIGN(const auto text, supportReport(*store, context.clockOffset, progress));
            return writeReportFile(path, text);
        },
        [this, path](const Result<void> &result, bool) {
            if (result)
                m_view->showReportSaved(path);
            else
                m_view->showError(diagnosticsErrorText(result.error()));
        },
        [this](const Progress::Value &progress) { m_view->setProgress(progress.fraction); });
}

void Diagnostics::abandonAccountJobs()
{
    m_metricsQueue.abandonAll();
    if (m_reportQueue.isBusy())
        m_view->endVerification();
    m_reportQueue.abandonAll();
}

} // namespace daybook
