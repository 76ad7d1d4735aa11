#pragma once

#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/DatabaseHandle>

namespace daybook {

class AccountState;
class FieldComparisonDialog;
class PageArea;
class ReportController;
struct MainWindowActions;

/// Opens the Compare dialog for one account, and loads its results in the background. Lives on the GUI
/// thread.
class FieldComparisonController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    FieldComparisonController(DatabaseHandle database, const MainWindowActions &actions,
                              const AccountState &state, const PageArea &pages, QWidget &window,
                              ReportController &reports, QObject *parent = nullptr);

private:
    void openDialog();
    void load();

    DatabaseHandle m_database;
    const AccountState &m_state;
    const PageArea &m_pages;
    QWidget &m_window;
    ReportController &m_reports;
    DialogPointer<FieldComparisonDialog> m_dialog;
    JobQueue m_jobs;
};

} // namespace daybook
