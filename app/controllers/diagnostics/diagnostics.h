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

    /// Connects \p view, which must outlive this object and shows all results. Call this before starting a
    /// job.
    void setView(DiagnosticsView &view);

    void loadMetrics(const Context &context);
    /// Writes the support report to \p path.
    void saveReport(const Context &context, const QString &path);
    /// Abandons loadMetrics() and saveReport(). verify() continues, because it does not belong to an account.
    void abandonAccountJobs();

Q_SIGNALS:
    /// Emitted after the view shows the result of verify() if the database file itself is corrupt.
    void corruptionDetected(const daybook::Error &error);

private:
    void verify(); ///< Checks the integrity of the whole database.

    DatabaseHandle m_database;
    DiagnosticsView *m_view = nullptr;
    // Separate queues, so that the metrics do not wait for an integrity check.
    JobQueue m_metricsQueue;
    JobQueue m_reportQueue;
    JobQueue m_verifyQueue;
};

} // namespace daybook
