#pragma once

#include "app/controllers/controllercontext.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class FieldComparisonDialog;
class ReportController;

/// Opens the Compare dialog for one account, and loads its results in the background. Lives on the GUI
/// thread.
class FieldComparisonController final : public QObject
{
    Q_OBJECT

public:
    FieldComparisonController(const ControllerContext &context, ReportController &reports);

private:
    void openDialog();
    void load();

    const ControllerContext &m_context;
    ReportController &m_reports;
    DialogPointer<FieldComparisonDialog> m_dialog;
    JobQueue m_jobs;
};

} // namespace daybook
