#include "app/desktop/recoveryflow.h"

#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/widgets/progressdialog.h"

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

/// Returns nothing if the application is asked to exit during the recovery.
std::optional<Result<RecoveryReport>> recoverWithProgress(const DatabaseHandle &database)
{
    std::optional<Result<RecoveryReport>> report;
    ProgressDialog dialog({}, RecoveryFlow::tr("Recovering entries…"), nullptr);
    dialog.show();
    QEventLoop loop;
    JobQueue queue;
    QObject::connect(&dialog, &QProgressDialog::canceled, &queue, &JobQueue::cancelAll);
    queue.run([database](const Progress &progress) { return recoverDatabase(database, progress); },
              [&](const Result<RecoveryReport> &result, bool) {
                  report = result;
                  loop.quit();
              });
    loop.exec();
    return report;
}

} // namespace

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
    const auto report = recoverWithProgress(paths.database());
    if (!report)
        return false;
    if (!*report) // After a cancellation, the caller opens the unchanged database again.
        return report->error().kind == ErrorKind::Canceled || handleDatabaseError(report->error(), paths);
    if ((*report)->damagedFilePath.isEmpty()) // The file was missing. The main window offers the snapshots.
        return true;
    QMessageBox box(QMessageBox::Information, {}, recoveryReportText(**report), QMessageBox::Ok);
    box.setTextFormat(Qt::PlainText);
    box.exec();
    return true;
}

} // namespace daybook
