#include "app/backupcontroller.h"

#include "app/profile/automaticbackup.h"
#include "models/store/daybookschema.h"
#include "sync/client/accountmanager.h"
#include "sync/core/logging.h"
#include "sync/store/maintenance/backup.h"
#include "sync/store/maintenance/lostrecords.h"
#include "sync/store/maintenance/snapshots.h"
#include "sync/store/opendatabase.h"
#include "ui/backup/backupbanners.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/backup/restoredialog.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/savefiledialog.h"

#include <QDir>
#include <QProgressDialog>

#include <utility>

namespace daybook {

namespace {

constexpr std::chrono::hours snapshotCheckInterval(1);
constexpr int backupProgressDelayMs = 500; // Shorter backups show no progress dialog.

} // namespace

BackupController::BackupController(ProfilePaths paths, const Clock &clock, MainWindow &window,
                                   QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_database(m_paths.database()),
      m_clock(clock),
      m_window(window)
{
    connect(&window, &MainWindow::backupRequested, this, &BackupController::chooseBackupFile);
    connect(&window, &MainWindow::restoreRequested, this, &BackupController::openRestoreDialog);
    connect(&m_snapshotTimer, &QTimer::timeout, this, &BackupController::updateSnapshot);
    connect(&m_snapshotTimer, &QTimer::timeout, this, &BackupController::updateAutomaticBackup);
    connect(&window, &MainWindow::settingsAboutToOpen, this, &BackupController::setupSettings);
    const BackupBanners *banners = &window.backupBanners();
    connect(banners, &BackupBanners::retryRequested, this, &BackupController::updateAutomaticBackup);
    connect(banners, &BackupBanners::backupDeclined, this, [this] { setBackupFolder({}); });
    connect(banners, &BackupBanners::restoreRequested, this, &BackupController::restoreLost);
    connect(banners, &BackupBanners::restoreDeclined, this, &BackupController::declineLost);
    connect(this, &BackupController::recordsChanged, this, &BackupController::updateLostRecords);
}

void BackupController::start()
{
    m_snapshotTimer.start(snapshotCheckInterval);
    startAccountJobs();
    updateSnapshot();
}

void BackupController::finish()
{
    updateSnapshot();
    updateAutomaticBackup();
    m_snapshotJobs.waitAndFinishAll();
    m_automaticJobs.waitAndFinishAll();
}

void BackupController::setAccount(const Account &account)
{
    m_account = account;
    m_jobs.abandonAll();
    if (m_dialog) {
        m_dialog->hide();
        m_dialog->deleteLater();
        m_dialog.clear();
    }
    m_window.backupBanners().setLostRecords(0);
    m_window.backupBanners().setBackupStatus({});
    if (m_snapshotTimer.isActive() && account != Account())
        startAccountJobs();
}

void BackupController::startAccountJobs()
{
    updateLostRecords();
    updateAutomaticBackup();
}

void BackupController::updateAutomaticBackup()
{
    m_automaticJobs.run(
        [backup = AutomaticBackup(m_paths, m_account), now = m_clock.now()](const Progress &) {
            return backup.update(now);
        },
        [this](const Result<void> &result, bool) {
            if (!result)
                qCWarning(lcStore) << "cannot write the automatic backup:" << result.error().detail;
            m_window.backupBanners().setBackupStatus(AutomaticBackup(m_paths, m_account).status());
        });
}

void BackupController::setupSettings(SettingsDialog *dialog)
{
    BackupFolderEdit *edit = &dialog->backupFolderEdit();
    edit->setEnabled(m_snapshotTimer.isActive()); // A temporary profile has no backups.
    edit->setStatus(AutomaticBackup(m_paths, m_account).status());
    connect(dialog, &QDialog::accepted, this, [this, edit] {
        if (const auto folder = edit->selectedFolder())
            setBackupFolder(*folder);
    });
}

void BackupController::setBackupFolder(const QString &folder)
{
    // A running backup must store its status before the folder changes.
    m_automaticJobs.run([backup = AutomaticBackup(m_paths, m_account),
                         folder](const Progress &) { return backup.setFolder(folder); },
                        [this](const Result<void> &result, bool) {
                            if (!result)
                                m_window.showWarning(errorText(result.error()));
                        });
    updateAutomaticBackup();
}

void BackupController::updateLostRecords()
{
    using Offer = std::pair<Account, QList<LostRecords>>;
    m_snapshotJobs.run(
        [paths = m_paths, current = m_account](const Progress &) -> Result<Offer> {
            TRY_ASSIGN(const Account localOnly, AccountManager(paths.database()).localOnly());
            // The user may have signed in before restoring the entries that were recorded without an account.
            for (const Account &owner : current.isLocalOnly() ? QList{current} : QList{current, localOnly}) {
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
                m_window.backupBanners().setLostRecords(lostRecordCount(lost),
                                                        lost.value(0).snapshot.createdAt);
            }
        });
}

void BackupController::restoreLost()
{
    m_window.backupBanners().setLostRecords(0);
    m_window.showSuccess(tr("Restoring entries…"));
    m_jobs.run(
        [paths = m_paths, account = m_lostRecordsOwner](const Progress &progress) {
            return restoreLostRecords(paths.database(), account, AutomaticBackup(paths, account).ownFolder(),
                                      progress);
        },
        [this, isLocalOnly = m_lostRecordsOwner.isLocalOnly()](const Result<qint64> &count, bool) {
            Q_EMIT recordsChanged();
            if (isLocalOnly)
                Q_EMIT localRecordsRestored();
            if (count)
                m_window.showSuccess(
                    RestoreDialog::tr("%Ln record(s) restored.", nullptr, static_cast<int>(*count)));
            else
                m_window.requestFailed(count.error());
        });
}

void BackupController::declineLost()
{
    m_snapshotJobs.run([database = m_database, account = m_lostRecordsOwner.id](
                           const Progress &) { return closeLostRecordsOffer(database.withAccount(account)); },
                       [this](const Result<void> &result, bool) {
                           if (!result)
                               m_window.showWarning(errorText(result.error()));
                       });
    updateLostRecords();
}

void BackupController::updateSnapshot()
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
            m_window.showWarning(
                result.error().kind == ErrorKind::StoreCorrupt
                    ? tr("The daily snapshot was not saved because the database is damaged. Choose Sync > "
                         "Sync Inspector, open Diagnostics and click Verify.")
                    : tr("The daily snapshot was not saved. Check the free space and the permissions of %1.")
                          .arg(QDir::toNativeSeparators(snapshotFolder(m_database.path))));
        });
}

void BackupController::chooseBackupFile()
{
    if (m_jobs.isBusy() && m_dialog) // The progress dialog of a backup appears with a delay.
        return;
    QStringList name = {QStringLiteral("daybook"), m_account.username,
                        toUtcDateTime(m_clock.now()).toLocalTime().date().toString(Qt::ISODate)};
    name.removeAll(QString());
    openSaveFileDialog(&m_window, tr("Back Up Entries"), {tr("Daybook backups (*.daybook)")}, name.join(u'-'),
                       [this](const QString &path) { backUp(path); });
}

void BackupController::backUp(const QString &path)
{
    auto *dialog = new QProgressDialog(tr("Backing up…"), tr("Stop"), 0, 0, &m_window);
    m_dialog = dialog;
    dialog->setWindowTitle(tr("Back Up Entries"));
    dialog->setWindowModality(Qt::WindowModal);
    dialog->setMinimumDuration(backupProgressDelayMs);
    dialog->setValue(0); // Starts the minimum duration.
    m_jobs.run(
        [database = m_database, account = m_account.id, path](const Progress &progress) {
            return writeBackup(database.withAccount(account), path, progress);
        },
        [this, dialog, path](const Result<qint64> &count, bool) {
            dialog->deleteLater();
            if (count)
                m_window.showSuccess(
                    tr("%Ln record(s) backed up to %1.", nullptr, static_cast<int>(*count)).arg(path));
            else if (count.error().kind != ErrorKind::Canceled)
                m_window.showWarning(errorText(count.error()));
        });
    connect(dialog, &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
}

void BackupController::openRestoreDialog()
{
    if (m_jobs.isBusy() && m_dialog)
        return;
    auto *dialog = new RestoreDialog(
        listCopies(m_database.path, AutomaticBackup(m_paths, m_account).ownFolder()), &m_window);
    m_dialog = dialog;
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &RestoreDialog::restoreRequested, this,
            [this, dialog](const RestoreRequest &request) { restore(request, dialog); });
    connect(dialog, &RestoreDialog::stopRequested, &m_jobs, &JobQueue::cancelAll);
    dialog->open();
}

void BackupController::restore(const RestoreRequest &request, RestoreDialog *dialog)
{
    m_jobs.cancelAll(); // Only an outdated preview can be running.
    const QPointer<RestoreDialog> receiver(dialog);
    m_jobs.run(
        [database = m_database, account = m_account.id, request](const Progress &progress) {
            return restoreBackup(database.withAccount(account), request, progress);
        },
        [this, receiver, isPreview = request.isPreview](const Result<RestoreReport> &report,
                                                        bool isCanceled) {
            if (!isPreview)
                Q_EMIT recordsChanged();
            if (receiver && !(isPreview && isCanceled))
                receiver->setResult(report);
        },
        [receiver](const Progress::Value &progress) {
            if (receiver)
                receiver->setProgress(progress.fraction);
        });
}

} // namespace daybook
