#pragma once

#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/DatabaseHandle>

namespace daybook {

class CorrelationDialog;
class MainWindow;
class ReportController;

/// Opens the Compare dialog for one account, and loads its results in the background. Lives on the GUI
/// thread.
class CorrelationController final : public QObject
{
    Q_OBJECT

public:
    /// \p window and \p reports must outlive the controller.
    CorrelationController(DatabaseHandle database, MainWindow &window, ReportController &reports,
                          QObject *parent = nullptr);

private:
    void openDialog();
    void load();

    DatabaseHandle m_database;
    MainWindow &m_window;
    ReportController &m_reports;
    DialogPointer<CorrelationDialog> m_dialog;
    JobQueue m_jobs;
};

} // namespace daybook
