#include "app/desktop/recoveryflow.h"

#include "app/profile/conversion.h"
#include "app/profile/restore.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/widgets/progressdialog.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/Recovery>

#include <QCoreApplication>
#include <QEventLoop>

#include <optional>

namespace daybook {

namespace {

/// Provides the translation context.
struct RecoveryFlow
{
    Q_DECLARE_TR_FUNCTIONS(RecoveryFlow)
};

/// Recovers the database, restores the records that the current account still lacks, and returns the summary
/// for the user.
Result<QString> recoverAndRestore(const ProfilePaths &paths, const Progress &progress)
{
    TRY_ASSIGN(const RecoveryReport report, recoverDatabase(paths.database(), progress));
    QString restoredText;
    // If the restore fails, BackupScheduler repeats it and reports the error.
    if (const auto account = AccountManager(paths.database()).current()) {
        if (const auto restored = restoreLostData(paths, *account, progress);
            restored && restored->has_value())
            restoredText = restoredEntriesText((*restored)->entryCount, (*restored)->copyTime);
    }
    return recoveryReportText(report, restoredText);
}

/// Runs \p job in the background while \p dialog shows its progress. Returns nothing if the application is
/// asked to exit in the meantime.
template<typename T>
std::optional<Result<T>> runWithDialog(ProgressDialog &dialog,
                                       const std::function<Result<T>(const Progress &)> &job)
{
    std::optional<Result<T>> outcome;
    QEventLoop loop;
    JobQueue queue;
    QObject::connect(&dialog, &QProgressDialog::canceled, &queue, &JobQueue::cancelAll);
    queue.run(
        job,
        [&](const Result<T> &result, bool) {
            outcome = result;
            loop.quit();
        },
        [&dialog](const Progress::Value &progress) { dialog.setFraction(progress.fraction); });
    loop.exec();
    return outcome;
}

std::optional<Result<QString>> recoverWithProgress(const ProfilePaths &paths)
{
    ProgressDialog dialog({}, RecoveryFlow::tr("Recovering entries…"), nullptr);
    dialog.show();
    return runWithDialog<QString>(dialog, std::bind_front(recoverAndRestore, paths));
}

} // namespace

Result<void> upgradeWithDialog(const ProfilePaths &paths)
{
    if (!needsUpgrade(paths))
        return {};
    ProgressDialog dialog({}, RecoveryFlow::tr("Upgrading your data…"), nullptr);
    return runWithDialog<void>(dialog, std::bind_front(upgradeDataFolder, paths))
        .value_or(Progress::canceledError());
}

bool handleDatabaseError(const Error &error, const ProfilePaths &paths)
{
    DatabaseErrorDialog dialog(error, paths.path());
    dialog.exec();
    if (dialog.selectedAction() == DatabaseErrorDialog::Action::Recover)
        return runRecovery(paths);
    return dialog.selectedAction() == DatabaseErrorDialog::Action::Retry;
}

bool runRecovery(const ProfilePaths &paths)
{
    const auto report = recoverWithProgress(paths);
    if (!report)
        return false;
    if (!*report) // After a cancellation, the caller opens the unchanged database again.
        return report->error().kind == ErrorKind::Canceled || handleDatabaseError(report->error(), paths);
    QMessageBox box(QMessageBox::Information, {}, **report, QMessageBox::Ok);
    box.setTextFormat(Qt::PlainText);
    box.exec();
    return true;
}

} // namespace daybook
