#include "app/recoveryflow.h"

#include "app/profile/profilepaths.h"
#include "app/workthread.h"
#include "sync/store/integrity/recovery.h"
#include "ui/diagnostics/databaseerrordialog.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QProgressDialog>

#include <optional>

namespace daybook {

namespace {

/// The translation context of this file.
struct StoreHelp
{
    Q_DECLARE_TR_FUNCTIONS(StoreHelp)
};

/// Nothing where the program is told to end meanwhile.
std::optional<Result<Rescued>> rescueWhileShown(const QString &path)
{
    std::optional<Result<Rescued>> rescued;
    QProgressDialog progress(StoreHelp::tr("Rescuing your entries…"), {}, 0, 0);
    progress.setMinimumDuration(0);
    progress.show();
    QEventLoop loop;
    WorkThread thread(QStringLiteral("rescue"));
    thread.run([&] {
        SystemClock clock;
        SystemRandom random;
        const auto outcome = rescue(path, clock, random);
        QMetaObject::invokeMethod(
            &loop,
            [&, outcome] {
                rescued = outcome;
                loop.quit();
            },
            Qt::QueuedConnection);
    });
    loop.exec();
    return rescued;
}

} // namespace

bool helpWithStore(const Error &error, const DataFolder &folder)
{
    StoreProblem problem(error, folder.path());
    problem.exec();
    return problem.remedy() == StoreProblem::Remedy::Rescue
               ? rescueStore(folder)
               : problem.remedy() == StoreProblem::Remedy::TryAgain;
}

bool rescueStore(const DataFolder &folder)
{
    const auto rescued = rescueWhileShown(folder.databasePath());
    if (!rescued)
        return false;
    if (!*rescued)
        return helpWithStore(rescued->error(), folder);
    QMessageBox box(QMessageBox::Information, {}, rescuedText(**rescued), QMessageBox::Ok);
    box.setTextFormat(Qt::PlainText);
    box.exec();
    return true;
}

} // namespace daybook
