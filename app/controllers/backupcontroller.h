#pragma once

#include "app/controllers/controllercontext.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/RestoreReport>

namespace daybook {

class ProgressDialog;
class RestoreDialog;

/// Carries out Back Up and Restore for one account.
///
/// All work runs in the background. Lives on the GUI thread.
class BackupController final : public QObject
{
    Q_OBJECT

public:
    explicit BackupController(const ControllerContext &context);

private:
    bool isBusy() const;
    void chooseBackupFile();
    void backUp(const QString &path);
    void openRestoreDialog();
    void restore(const RestoreRequest &request, RestoreDialog *dialog);

    const ControllerContext &m_context;
    DialogPointer<ProgressDialog> m_progressDialog;
    DialogPointer<RestoreDialog> m_restoreDialog;
    JobQueue m_jobs;
};

} // namespace daybook
