#pragma once

#include "app/jobs/jobqueue.h"
#include "app/profile/profilepaths.h"
#include "sync/record/backuptypes.h"
#include "sync/store/databasehandle.h"

#include <QDialog>
#include <QPointer>
#include <QTimer>

namespace daybook {

class MainWindow;
class RestoreDialog;
class SettingsDialog;

/// Writes the daily snapshot and the automatic backup, offers to restore lost records after a recovery, and
/// carries out the main window's Back Up and Restore commands.
///
/// All work runs in the background. Lives on the GUI thread.
class BackupController final : public QObject
{
    Q_OBJECT

public:
    /// \p clock and \p window must outlive the controller.
    BackupController(ProfilePaths paths, const Clock &clock, MainWindow &window, QObject *parent = nullptr);

    /// Writes the daily snapshot and the automatic backup if they are due, now and at regular intervals.
    void start();
    /// Writes them a last time if they are due, and blocks until they are complete.
    void finish();
    /// Sets the account for backups and restores. Abandons the job and the dialog of the previous account.
    void setAccount(const Account &account);

Q_SIGNALS:
    /// Emitted after a restore, which may have been incomplete.
    void recordsChanged();
    /// Emitted after lost records were restored into the local-only account, which may not be current.
    void localRecordsRestored();

private:
    void startAccountJobs();
    void updateSnapshot();
    void updateAutomaticBackup();
    void setupSettings(SettingsDialog *dialog);
    void setBackupFolder(const QString &folder);
    void updateLostRecords();
    void restoreLost();
    void declineLost();
    void chooseBackupFile();
    void backUp(const QString &path);
    void openRestoreDialog();
    void restore(const RestoreRequest &request, RestoreDialog *dialog);

    ProfilePaths m_paths;
    DatabaseHandle m_database;
    const Clock &m_clock;
    MainWindow &m_window;
    Account m_account;
    Account m_lostRecordsOwner; ///< m_account or the local-only account
    QPointer<QDialog> m_dialog; ///< the progress of a backup, or the RestoreDialog
    QTimer m_snapshotTimer;
    bool m_isSnapshotFailureReported = false;
    JobQueue m_snapshotJobs;
    JobQueue m_automaticJobs; ///< separate, because the chosen folder may be on a slow drive
    JobQueue m_jobs;
};

} // namespace daybook
