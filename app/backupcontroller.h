#pragma once

#include "app/jobs/jobqueue.h"
#include "sync/record/backuptypes.h"

#include <QDialog>
#include <QPointer>
#include <QTimer>

namespace daybook {

class MainWindow;
class RestoreDialog;

/// Writes the daily snapshot, and carries out the main window's Back Up and Restore commands.
///
/// All work runs in the background. Lives on the GUI thread.
class BackupController final : public QObject
{
    Q_OBJECT

public:
    /// \p clock and \p window must outlive the controller.
    BackupController(QString databasePath, const Clock &clock, MainWindow &window, QObject *parent = nullptr);

    /// Writes the daily snapshot if it is due, now and at regular intervals.
    void startSnapshots();
    /// Sets the account for backups and restores. Abandons the job and the dialog of the previous account.
    void setAccount(const Account &account);

Q_SIGNALS:
    /// Emitted after a restore, which may have been incomplete.
    void recordsChanged();

private:
    void updateSnapshot();
    void chooseBackupFile();
    void backUp(const QString &path);
    void openRestoreDialog();
    void restore(const RestoreRequest &request, RestoreDialog *dialog);

    QString m_databasePath;
    const Clock &m_clock;
    MainWindow &m_window;
    Account m_account;
    QPointer<QDialog> m_dialog; ///< the progress of a backup, or the RestoreDialog
    QTimer m_snapshotTimer;
    bool m_isSnapshotFailureReported = false;
    JobQueue m_snapshotJobs;
    JobQueue m_jobs;
};

} // namespace daybook
