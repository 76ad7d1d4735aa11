#pragma once

#include "sync/internal/widgets/jobqueue.h"
#include "ui/inspector/diagnosticsview.h"

#include <DaybookSync/Clock>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Ids>

#include <QObject>

#include <optional>

namespace daybook {

/// Loads the metrics, checks the database and writes the support report for the DiagnosticsView.
///
/// These jobs scan whole tables, so they run in the background. The destructor waits for running jobs. Lives
/// on the GUI thread.
class Diagnostics final : public QObject
{
    Q_OBJECT

public:
    /// The session state that the metrics and the report describe.
    struct Context
    {
        AccountId account;
        std::optional<Milliseconds> clockOffset; ///< See ServiceStatus::clockOffset.
    };

    explicit Diagnostics(DatabaseHandle database, QObject *parent = nullptr);

    /// Emits metricsLoaded() or failed().
    void loadMetrics(const Context &context);
    /// Checks the integrity of the whole database. Emits verified() or failed().
    void verify();
    /// Writes the support report to \p path. Emits reportSaved() or failed().
    void saveReport(const Context &context, const QString &path);
    /// Abandons verify() and saveReport() without waiting, and emits canceled().
    void cancel();
    /// Abandons loadMetrics() and saveReport(). verify() continues, because it does not belong to an account.
    void abandonAccountJobs();

Q_SIGNALS:
    void metricsLoaded(const QList<daybook::DiagnosticMetric> &rows);
    void progressChanged(double fraction); ///< Emitted during verify() and saveReport().
    void canceled();                       ///< Emitted instead of the result of verify() or saveReport().
    void verified(const daybook::VerificationResult &result);
    /// Emitted after verified() if the database file itself is corrupt.
    void corruptionDetected(const daybook::Error &error);
    void reportSaved(const QString &path);
    /// The error kind is InvalidArgument if the report cannot be written.
    void failed(const daybook::Error &error);

private:
    DatabaseHandle m_database;
    // Separate queues, so that the metrics do not wait for an integrity check.
    JobQueue m_metricsQueue;
    JobQueue m_reportQueue;
    JobQueue m_verifyQueue;
};

} // namespace daybook
