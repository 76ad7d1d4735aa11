#include "app/controllers/backupscheduler.h"

#include "app/profile/automaticbackup.h"
#include "sync/internal/logging.h"
#include "ui/backup/backupbanners.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/DailySnapshot>
#include <DaybookSync/LostRecords>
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
    connect(&m_banners, &BackupBanners::restoreDeclined, this, &BackupScheduler::declineLost);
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
    m_banners.setLostRecords(0);
    m_banners.setBackupStatus({});
    if (isStarted())
        startAccountJobs();
}

void BackupScheduler::startAccountJobs()
{
    updateLostRecords();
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

void BackupScheduler::updateLostRecords()
{
    using Offer = std::pair<Account, QList<LostRecords>>;
    m_snapshotJobs.run(
        [paths = m_paths, current = m_account](const Progress &) -> Result<Offer> {
            TRY_ASSIGN(const Account localOnly, AccountManager(paths.database()).localOnly());
            // The user may have signed in before restoring the entries that were recorded without an account.
            QList<Account> owners{current};
            if (!current.isLocalOnly())
                owners += localOnly;
            for (const Account &owner : std::as_const(owners)) {
                TRY_ASSIGN(const auto lost, findLostRecords(paths.database(), owner,
                                                            AutomaticBackup(paths, owner).ownFolder()));
                if (!lost.isEmpty())
                    return Offer(owner, lost);
            }
            return Offer();
        },
        [this, account = m_account.id](const Result<Offer> &offer, bool) {
            if (!offer) {
                qCWarning(lcStore) << "cannot search the snapshots:" << offer.error().detail;
            } else if (account == m_account.id) {
                const auto &[owner, lost] = *offer;
                m_lostRecordsOwner = owner;
                m_banners.setLostRecords(lostRecordCount(lost), lost.value(0).snapshot.createdAt);
            }
        });
}

void BackupScheduler::declineLost()
{
    m_snapshotJobs.run([database = m_database, account = m_lostRecordsOwner.id](
                           const Progress &) { return closeLostRecordsOffer(database.withAccount(account)); },
                       [this](const Result<void> &result, bool) {
                           if (!result)
                               m_message.showWarning(errorText(result.error()));
                       });
    updateLostRecords();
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
