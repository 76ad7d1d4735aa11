#include "app/controllers/account/dataremovalcontroller.h"

#include "app/profile/accountregistry.h"
#include "app/profile/journaldrafts.h"
#include "ui/account/removedatadialog.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/DatabaseInternals>

namespace daybook {

DataRemovalController::DataRemovalController(ProfilePaths paths, Database &database, QWidget &window,
                                             QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_database(database),
      m_window(window)
{
}

DataRemovalController::~DataRemovalController()
{
    m_comparison.cancel();
    m_queue.waitForDone();
}

void DataRemovalController::remove(const Account &account)
{
    if (m_dialog)
        return;
    openDialog(account.username);
    if (!JournalDrafts(m_paths, account.id).isEmpty())
        m_dialog->addJournalDraftNote();
    connect(m_dialog, &RemoveDataDialog::removalConfirmed, this,
            [this, account] { scheduleRemoval(account, Loss::Confirmed); });
    // If another process has just signed in to the account, the user has not chosen to sign out.
    if (!account.signedIn || account.id != m_database.internals().account().id)
        m_dialog->warnAboutSignedOutAccount();
    else if (m_database.isWorkingOffline())
        m_dialog->warnAboutOfflineMode();
    else
        compare(account);
}

void DataRemovalController::resume()
{
    m_queue.run([paths = m_paths](const Progress &) { return resumeRemovals(paths); },
                [this](const Result<QStringList> &damagedFiles, bool) {
                    if ((damagedFiles && damagedFiles->isEmpty()) || m_dialog)
                        return;
                    openDialog({});
                    showResult(damagedFiles);
                });
}

void DataRemovalController::openDialog(const QString &username)
{
    m_dialog = new RemoveDataDialog(username, &m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &RemoveDataDialog::deletionConfirmed, this, &DataRemovalController::deleteFiles);
    connect(m_dialog, &RemoveDataDialog::retryRequested, this, &DataRemovalController::finishRemoval);
    connect(m_dialog, &RemoveDataDialog::finished, this, [this] {
        m_comparison.cancel();
        m_dialog.clear();
    });
    m_dialog->open();
}

void DataRemovalController::compare(const Account &account)
{
    m_comparison =
        m_queue.run([&accounts = m_database.internals().accounts(), id = account.id](
                        const Progress &progress) { return accounts.compareWithServer(id, progress); },
                    [this, account](const Result<ServerComparison> &comparison, bool isCanceled) {
                        if (isCanceled || !m_dialog)
                            return;
                        switch (removalRisk(m_paths, account.id, comparison)) {
                        case RemovalRisk::FailedComparison:
                            return m_dialog->warnAboutFailedComparison(comparison.error());
                        case RemovalRisk::UnconfirmedRecords:
                            return m_dialog->warnAboutUnconfirmedEntries(comparison->unconfirmedCount());
                        case RemovalRisk::JournalDraft: return m_dialog->warnAboutJournalDraft();
                        case RemovalRisk::None: return scheduleRemoval(account, Loss::Unconfirmed);
                        }
                    },
                    [this](const Progress::Value &progress) {
                        if (m_dialog)
                            m_dialog->setComparedCount(progress.count);
                    });
}

void DataRemovalController::scheduleRemoval(const Account &account, Loss loss)
{
    const auto scheduled =
        m_database.internals().accounts().scheduleRemoval(account.id, loss == Loss::Confirmed);
    if (scheduled)
        finishRemoval();
    else if (scheduled.error().kind != ErrorKind::Stale)
        m_dialog->showNotRemoved(scheduled.error());
    else if (const auto queue =
                 m_database.internals().store().queueSummary()) // A change was saved during the comparison.
        m_dialog->warnAboutUnconfirmedEntries(queue->unfinished());
    else
        m_dialog->showNotRemoved(queue.error());
}

void DataRemovalController::finishRemoval()
{
    m_dialog->showRemoving();
    m_queue.run([paths = m_paths](const Progress &) { return finishRemovals(paths); },
                [this](const Result<QStringList> &damagedFiles, bool) {
                    Q_EMIT removalEnded();
                    if (m_dialog)
                        showResult(damagedFiles);
                });
}

void DataRemovalController::showResult(const Result<QStringList> &damagedFiles)
{
    if (!damagedFiles)
        m_dialog->showIncomplete(damagedFiles.error());
    else if (damagedFiles->isEmpty())
        m_dialog->showRemoved();
    else
        m_dialog->offerToDeleteDamagedFiles(*damagedFiles);
}

void DataRemovalController::deleteFiles(const QStringList &damagedFiles)
{
    m_dialog->showRemoving();
    m_queue.run([damagedFiles](const Progress &) { return deleteDamagedFiles(damagedFiles); },
                [this, damagedFiles](const Result<void> &result, bool) {
                    if (m_dialog && result)
                        m_dialog->showRemoved();
                    else if (m_dialog)
                        m_dialog->offerToDeleteDamagedFiles(damagedFiles, errorText(result.error()));
                });
}

} // namespace daybook
