#include "app/controllers/backupcontroller.h"

#include "app/controllers/accountsession.h"
#include "app/controllers/backupscheduler.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/restore.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/backup/backupbanners.h"
#include "ui/backup/restoredialog.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/progressdialog.h"

#include <DaybookSync/Backup>
#include <DaybookSync/LostRecords>

#include <QAction>
#include <QDir>

#include <QFileInfo>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

BackupController::BackupController(ProfilePaths paths, AccountSession &session,
                                   const MainWindowActions &actions, BackupBanners &banners,
                                   ResultMessage &message, QWidget &window, BackupScheduler &scheduler,
                                   QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_session(session),
      m_banners(banners),
      m_message(message),
      m_window(window),
      m_scheduler(scheduler)
{
    connect(actions.backUp, &QAction::triggered, this, &BackupController::chooseBackupFile);
    connect(actions.restore, &QAction::triggered, this, &BackupController::openRestoreDialog);
    connect(&banners, &BackupBanners::restoreRequested, this, &BackupController::restoreLost);
    scheduler.setAccount(session.account());
}

/// Returns true while the job of a dialog runs. The progress dialog of a backup appears with a delay, so
/// it does not block the actions.
bool BackupController::isBusy() const { return m_jobs.isBusy() && (m_progressDialog || m_restoreDialog); }

/// Shows the result of a restore, which may have been incomplete.
void BackupController::reload()
{
    m_scheduler.updateLostRecords();
    m_session.database().reloadRecords();
}

void BackupController::restoreLost()
{
    m_banners.setLostRecords(0);
    m_message.showSuccess(tr("Restoring entries…"));
    m_jobs.run(
        [paths = m_paths, account = m_scheduler.lostRecordsOwner()](const Progress &progress) {
            return restoreLostRecords(paths.database(), account, AutomaticBackup(paths, account).ownFolder(),
                                      progress);
        },
        [this, isLocalOnly = m_scheduler.lostRecordsOwner().isLocalOnly()](const Result<qint64> &count,
                                                                           bool) {
            reload();
            if (isLocalOnly)
                Q_EMIT localRecordsRestored();
            if (count)
                m_message.showSuccess(
                    RestoreDialog::tr("%Ln record(s) restored.", nullptr, static_cast<int>(*count)));
            else
                m_message.showError(count.error());
        });
}

void BackupController::chooseBackupFile()
{
    if (isBusy())
        return;
    QStringList name = {
        u"daybook"_s, m_session.account().username,
        toUtcDateTime(m_session.store().handle().clock->now()).toLocalTime().date().toString(Qt::ISODate)};
    name.removeAll(QString());
    openSaveFileDialog(&m_window, tr("Back Up Entries"), {tr("Daybook backups (*.daybook)")}, name.join(u'-'),
                       [this](const QString &path) { backUp(path); });
}

void BackupController::backUp(const QString &path)
{
    auto *dialog = new ProgressDialog(tr("Back Up Entries"), tr("Backing up…"), &m_window);
    m_progressDialog.reset(dialog);
    dialog->setWindowModality(Qt::WindowModal);
    m_jobs.run([database = m_session.store().handle(),
                path](const Progress &progress) { return writeBackup(database, path, progress); },
               [this, path](const Result<qint64> &count, bool) {
                   m_progressDialog.reset();
                   if (count)
                       m_message.showSaved(
                           tr("%Ln record(s) backed up to %1.", nullptr, static_cast<int>(*count))
                               .arg(QDir::toNativeSeparators(path)),
                           QFileInfo(path).path());
                   else if (count.error().kind != ErrorKind::Canceled)
                       m_message.showWarning(errorText(count.error()));
               },
               [this](const Progress::Value &progress) {
                   if (m_progressDialog)
                       m_progressDialog->setFraction(progress.fraction);
               });
    connect(dialog, &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
}

void BackupController::openRestoreDialog()
{
    if (isBusy())
        return;
    auto *dialog = new RestoreDialog(
        listCopies(m_paths.databasePath(), AutomaticBackup(m_paths, m_session.account()).ownFolder()),
        &m_window);
    m_restoreDialog.reset(dialog);
    if (const auto trackers = m_session.store().trackers())
        dialog->setTrackers(*trackers);
    connect(dialog, &RestoreDialog::restoreRequested, this,
            [this, dialog](const RestoreRequest &request) { restore(request, dialog); });
    connect(dialog, &RestoreDialog::stopRequested, &m_jobs, &JobQueue::cancelAll);
    dialog->open();
}

void BackupController::restore(const RestoreRequest &request, RestoreDialog *dialog)
{
    m_jobs.cancelAll(); // Only an outdated preview can be running.
    const QPointer<RestoreDialog> receiver(dialog);
    m_jobs.run([database = m_session.store().handle(),
                request](const Progress &progress) { return restoreAccount(database, request, progress); },
               [this, receiver, isPreview = request.isPreview,
                path = request.path](const Result<RestoreReport> &report, bool isCanceled) {
                   if (!isPreview)
                       reload();
                   if (!receiver || (isPreview && isCanceled))
                       return;
                   if (!report && report.error().code == storecode::tooOld) {
                       m_restoreDialog.reset();
                       Q_EMIT conversionRequested(path);
                   } else {
                       receiver->setResult(report);
                   }
               },
               [receiver](const Progress::Value &progress) {
                   if (receiver)
                       receiver->setProgress(progress.fraction);
               });
}

} // namespace daybook
