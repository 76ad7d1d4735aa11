#include "app/controllers/backupscheduler.h"

#include "app/profile/automaticbackup.h"
#include "app/profile/restore.h"
#include "sync/internal/logging.h"
#include "ui/backup/backupbanners.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/DailySnapshot>
#include <DaybookSync/SnapshotFolder>

#include <QDir>

#include <utility>

namespace daybook {

namespace {

constexpr std::chrono::hours snapshotCheckInterval(1);

} // namespace

BackupScheduler::BackupScheduler(ProfilePaths paths, const Clock &clock, BackupBanners &banners,
                                 ResultMessage &message, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_database(m_paths.database()),
      m_clock(clock),
      m_banners(banners),
      m_message(message)
{
    connect(&m_snapshotTimer, &QTimer::timeout, this, &BackupScheduler::updateSnapshot);
    connect(&m_snapshotTimer, &QTimer::timeout, this, &BackupScheduler::updateAutomaticBackup);
    connect(&m_banners, &BackupBanners::retryRequested, this, &BackupScheduler::updateAutomaticBackup);
    connect(&m_banners, &BackupBanners::backupDeclined, this, [this] { setFolder({}); });
}

void BackupScheduler::start()
{
    m_snapshotTimer.start(snapshotCheckInterval);
    startAccountJobs();
    updateSnapshot();
}

void BackupScheduler::finish()
{
    updateSnapshot();
    updateAutomaticBackup();
    m_snapshotJobs.waitAndFinishAll();
    m_automaticJobs.waitAndFinishAll();
}

void BackupScheduler::setAccount(const Account &account)
{
    m_account = account;
    m_banners.setBackupStatus({});
    if (isStarted())
        startAccountJobs();
}

void BackupScheduler::startAccountJobs()
{
    restoreLost(m_account);
    // The user may have signed in before the entries that have no account were restored.
    if (!m_account.isLocalOnly()) {
        if (const auto localOnly = AccountManager(m_database).localOnly())
            restoreLost(*localOnly);
    }
    updateAutomaticBackup();
}

void BackupScheduler::updateAutomaticBackup()
{
    m_automaticJobs.run([backup = AutomaticBackup(m_paths, m_account),
                         now = m_clock.now()](const Progress &) { return backup.update(now); },
                        [this](const Result<void> &result, bool) {
                            if (!result)
                                qCWarning(lcStore)
                                    << "cannot write the automatic backup:" << result.error().detail;
                            m_banners.setBackupStatus(status());
                        });
}

AutomaticBackupStatus BackupScheduler::status() const { return AutomaticBackup(m_paths, m_account).status(); }

void BackupScheduler::setFolder(const QString &folder)
{
    // A running backup must store its status before the folder changes.
    m_automaticJobs.run([backup = AutomaticBackup(m_paths, m_account),
                         folder](const Progress &) { return backup.setFolder(folder); },
                        [this](const Result<void> &result, bool) {
                            if (!result)
                                m_message.showWarning(errorText(result.error()));
                        });
    updateAutomaticBackup();
}

void BackupScheduler::restoreLost(const Account &owner)
{
    m_snapshotJobs.run([paths = m_paths,
                        owner](const Progress &progress) { return restoreLostData(paths, owner, progress); },
                       [this, owner](const Result<std::optional<RestoredData>> &result, bool) {
                           if (result && !result->has_value())
                               return;
                           if (!result)
                               m_message.showWarning(errorText(result.error()));
                           else if (owner.id == m_account.id || owner.isLocalOnly())
                               m_message.showSuccess(
                                   restoredEntriesText((*result)->entryCount, (*result)->copyTime));
                           Q_EMIT recordsRestored(owner); // A failed restore may have written some records.
                       });
}

void BackupScheduler::updateSnapshot()
{
    m_snapshotJobs.run(
        [database = m_database, now = m_clock.now()](const Progress &) {
            return createDailySnapshot(database, now);
        },
        [this](const Result<void> &result, bool) {
            const bool wasReported = std::exchange(m_isSnapshotFailureReported, !result);
            if (result || wasReported)
                return;
            qCWarning(lcStore) << "cannot write the daily snapshot:" << result.error().detail;
            if (result.error().kind == ErrorKind::StoreCorrupt)
                m_message.showWarning(
                    tr("The daily snapshot was not saved because the database is damaged. Press "
                       "Ctrl+Shift+L, open Diagnostics and click Verify."));
            else
                m_message.showWarning(
                    tr("The daily snapshot was not saved. Check the free space and the permissions of %1.")
                        .arg(QDir::toNativeSeparators(snapshotFolder(m_database.path))));
        });
}

} // namespace daybook
