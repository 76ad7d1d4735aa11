#include "app/controllers/backupcontroller.h"

#include "app/profile/automaticbackup.h"
#include "app/profile/oldfiles.h"
#include "app/profile/restore.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/backup/restoredialog.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/progressdialog.h"

#include <DaybookSync/Backup>
#include <DaybookSync/LostRecords>
#include <DaybookSync/SnapshotFolder>

#include <QAction>
#include <QDir>

#include <QFileInfo>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

BackupController::BackupController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.backUp, &QAction::triggered, this, &BackupController::chooseBackupFile);
    connect(context.actions.restore, &QAction::triggered, this, [this] {
        if (!isBusy())
            m_context.download.runAfterDownload([this] { openRestoreDialog(); });
    });
}

/// Returns true while the job of a dialog runs. The progress dialog of a backup appears with a delay, so
/// it does not block the actions.
bool BackupController::isBusy() const { return m_jobs.isBusy() && (m_progressDialog || m_restoreDialog); }

void BackupController::chooseBackupFile()
{
    if (isBusy())
        return;
    QStringList name = {
        u"daybook"_s, m_context.session.account().username,
        toUtcDateTime(m_context.store.handle().clock->now()).toLocalTime().date().toString(Qt::ISODate)};
    name.removeAll(QString());
    openSaveFileDialog(&m_context.window, tr("Back Up Entries"), {tr("Daybook backups (*.daybook)")},
                       name.join(u'-'), [this](const QString &path) { backUp(path); });
}

void BackupController::backUp(const QString &path)
{
    auto *dialog = new ProgressDialog(tr("Back Up Entries"), tr("Backing up…"), &m_context.window);
    m_progressDialog.reset(dialog);
    dialog->setWindowModality(Qt::WindowModal);
    m_jobs.run([database = m_context.store.handle(),
                path](const Progress &progress) { return writeBackup(database, path, progress); },
               [this, path](const Result<qint64> &count, bool) {
                   m_progressDialog.reset();
                   if (count)
                       m_context.message.showSaved(
                           tr("%Ln record(s) backed up to %1.", nullptr, static_cast<int>(*count))
                               .arg(QDir::toNativeSeparators(path)),
                           QFileInfo(path).path());
                   else if (count.error().kind != ErrorKind::Canceled)
                       m_context.message.showWarning(errorText(count.error()));
               },
               [this](const Progress::Value &progress) {
                   if (m_progressDialog)
                       m_progressDialog->setFraction(progress.fraction);
               });
    connect(dialog, &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
}

void BackupController::openRestoreDialog()
{
    auto *dialog = new RestoreDialog(
        listCopies(m_context.paths.databasePath(),
                   AutomaticBackup(m_context.paths, m_context.session.account()).ownFolder()) +
            listSnapshots(oldDatabasePath(m_context.paths)),
        &m_context.window);
    m_restoreDialog.reset(dialog);
    if (const auto trackers = m_context.store.trackers())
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
    m_jobs.run([database = m_context.store.handle(),
                request](const Progress &progress) { return restoreAccount(database, request, progress); },
               [this, receiver, isPreview = request.isPreview](const Result<RestoreReport> &report,
                                                               bool isCanceled) {
                   if (!isPreview) // A failed restore may have written some records.
                       m_context.database.internals().reloadRecords();
                   if (receiver && !(isPreview && isCanceled))
                       receiver->setResult(report);
               },
               [receiver](const Progress::Value &progress) {
                   if (receiver)
                       receiver->setProgress(progress.fraction);
               });
}

} // namespace daybook
