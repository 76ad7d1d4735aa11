#pragma once

#include "app/profile/profilepaths.h"
#include "sync/internal/widgets/jobqueue.h"

#include <DaybookSync/Account>
#include <DaybookSync/Snapshot>

#include <QTimer>

namespace daybook {

class BackupBanners;
class ResultMessage;

/// Writes the daily snapshot and the automatic backup, and restores the records that a recovery has lost but
/// could not restore, because the account was signed out or the backup drive was unplugged.
///
/// All work runs in the background, and continues when the account changes. Lives on the GUI thread.
class BackupScheduler final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the scheduler.
    BackupScheduler(ProfilePaths paths, const Clock &clock, BackupBanners &banners, ResultMessage &message,
                    QObject *parent = nullptr);

    /// Writes the daily snapshot and the automatic backup if they are due, now and at regular intervals.
    void start();
    bool isStarted() const { return m_snapshotTimer.isActive(); }
    /// Writes them a last time if they are due, and blocks until they are complete.
    void finish();
    /// Sets the account for the automatic backup and the restore, and hides the previous account's banners.
    void setAccount(const Account &account);

    AutomaticBackupStatus status() const;
    /// Sets the folder for the automatic backup of the account. An empty \p folder turns the backup off.
    void setFolder(const QString &folder);

Q_SIGNALS:
    /// Emitted after lost records may have been written to \p owner, which need not be the current account.
    void recordsRestored(const daybook::Account &owner);

private:
    void startAccountJobs();
    void updateSnapshot();
    void updateAutomaticBackup();
    void restoreLost(const Account &owner);

    ProfilePaths m_paths;
    DatabaseHandle m_database;
    const Clock &m_clock;
    BackupBanners &m_banners;
    ResultMessage &m_message;
    Account m_account;
    QTimer m_snapshotTimer;
    bool m_isSnapshotFailureReported = false;
    JobQueue m_snapshotJobs;
    JobQueue m_automaticJobs; ///< separate, because the chosen folder may be on a slow drive
};

} // namespace daybook
