#pragma once

#include "app/profile/profilepaths.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/RestoreReport>

namespace daybook {

class AccountSession;
class DownloadWaiter;
class ProgressDialog;
class RestoreDialog;
class ResultMessage;
struct MainWindowActions;

/// Carries out Back Up and Restore for one account.
///
/// All work runs in the background. Lives on the GUI thread.
class BackupController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    BackupController(ProfilePaths paths, AccountSession &session, DownloadWaiter &download,
                     const MainWindowActions &actions, ResultMessage &message, QWidget &window,
                     QObject *parent = nullptr);

private:
    bool isBusy() const;
    void chooseBackupFile();
    void backUp(const QString &path);
    void openRestoreDialog();
    void restore(const RestoreRequest &request, RestoreDialog *dialog);

    ProfilePaths m_paths;
    AccountSession &m_session;
    DownloadWaiter &m_download;
    ResultMessage &m_message;
    QWidget &m_window;
    DialogPointer<ProgressDialog> m_progressDialog;
    DialogPointer<RestoreDialog> m_restoreDialog;
    JobQueue m_jobs;
};

} // namespace daybook
