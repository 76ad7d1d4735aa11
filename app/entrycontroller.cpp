#include "app/entrycontroller.h"

#include "app/accountsession.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/mainwindow.h"

#include <utility>

namespace daybook {

namespace {

constexpr int maxCategorySuggestions = 200;
/// Limits how often categories are reloaded while entries arrive from the server.
constexpr std::chrono::seconds categoryUpdateInterval(1);

} // namespace

EntryController::EntryController(const ProfilePaths &paths, MainWindow &window, QObject *parent)
    : QObject(parent),
      m_window(window),
      m_importExport(paths),
      m_bulkEdit(paths.databasePath())
{
    m_categoryTimer.setSingleShot(true);
    m_categoryTimer.setInterval(categoryUpdateInterval);
    connect(&m_categoryTimer, &QTimer::timeout, this, &EntryController::updateCategories);
    connectCommands();
    connectBulkEdit();
    connectImportExport();
}

void EntryController::setSession(AccountSession *session)
{
    if (m_session) {
        m_window.setCategories({});
        m_window.setEntryModel(nullptr);
        m_session->disconnect(this);
    }
    m_importExport.abandon();
    m_bulkEdit.abandon();
    m_historyBeforeImport = {};
    m_categoryTimer.stop();
    m_detailsId.reset();

    m_session = session;
    if (!session)
        return;
    connect(session, &AccountSession::recordsChanged, this, &EntryController::handleEntriesChanged);
    m_window.setEntryModel(&session->model());
    updateCategories();
}

void EntryController::reload(AttemptTrigger trigger)
{
    if (!m_session)
        return;
    m_session->reload(trigger);
    updateCategories();
    updateDetails();
}

void EntryController::connectCommands()
{
    connect(&m_window, &MainWindow::addEntryRequested, this, &EntryController::addEntry);
    connect(&m_window, &MainWindow::editEntryRequested, this, &EntryController::editEntry);
    connect(&m_window, &MainWindow::resolveRequested, this, &EntryController::resolveConflict);
    connect(&m_window, &MainWindow::deleteEntriesRequested, this, &EntryController::deleteEntries);
    connect(&m_window, &MainWindow::retryRequested, this, &EntryController::retryEntry);
    connect(&m_window, &MainWindow::retryCauseRequested, this, &EntryController::retryRejectedChanges);
    connect(&m_window, &MainWindow::discardCauseRequested, this, &EntryController::discardRejectedChanges);
    connect(&m_window, &MainWindow::undoDeletionRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().undoDeletion(id)); });
    connect(&m_window, &MainWindow::sendAsNewRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().sendAsNew(id)); });
    connect(&m_window, &MainWindow::discardRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().discardChange(id)); });
    connect(&m_window, &MainWindow::undoRequested, this,
            [this] { applyEdit(store().undoState().undoRecordCount, &EntryStore::undo); });
    connect(&m_window, &MainWindow::redoRequested, this,
            [this] { applyEdit(store().undoState().redoRecordCount, &EntryStore::redo); });
    connect(&m_window, &MainWindow::detailsRequested, this, [this](const std::optional<RecordId> &id) {
        m_detailsId = id;
        updateDetails();
    });
}

void EntryController::connectBulkEdit()
{
    connect(&m_bulkEdit, &BulkEditJob::recordsChanged, this, &EntryController::reloadAfterJob);
    connect(&m_bulkEdit, &BulkEditJob::finished, this,
            [this](const Result<void> &result, const UndoHistory &history) {
                Q_EMIT bulkEditStateChanged();
                store().restoreUndoHistory(history);
                reloadAfterJob();
                reportIfFailed(result);
            });
}

void EntryController::connectImportExport()
{
    using Dialogs = ImportExportController;
    Dialogs *dialogs = &m_window.importExport();
    connect(dialogs, &Dialogs::importRequested, this, &EntryController::startImport);
    connect(dialogs, &Dialogs::exportRequested, this,
            [this](const QString &path) { m_importExport.startExport(m_session->account().id, path); });
    connect(dialogs, &Dialogs::stopRequested, &m_importExport, &ImportExportJob::cancel);
    connect(&m_importExport, &ImportExportJob::importProgressed, dialogs, &Dialogs::setImportProgress);
    connect(&m_importExport, &ImportExportJob::imported, dialogs, &Dialogs::setImportReport);
    connect(&m_importExport, &ImportExportJob::imported, this, &EntryController::finishImport);
    connect(&m_importExport, &ImportExportJob::exportProgressed, dialogs, &Dialogs::setExportProgress);
    connect(&m_importExport, &ImportExportJob::exported, dialogs, &Dialogs::handleExportFinished);
    connect(&m_importExport, &ImportExportJob::exportFailed, dialogs, &Dialogs::handleExportFailed);
    connect(&m_importExport, &ImportExportJob::recordsChanged, this, &EntryController::reloadAfterJob);
}

void EntryController::addEntry(const EntryFields &fields)
{
    const auto id = store().addEntry(fields);
    if (!id) {
        Q_EMIT failed(id.error());
        return;
    }
    m_window.entryAdded(*id);
    updateCategories();
}

void EntryController::editEntry(const RecordEdit &edit)
{
    if (!reportIfFailed(store().update(edit)))
        return;
    m_window.entryEdited(edit.id);
    updateCategories();
}

void EntryController::resolveConflict(const ConflictResolution &resolution)
{
    if (!reportIfFailed(store().resolveConflict(resolution))) {
        updateDetails(); // Another process may have changed the entry.
        return;
    }
    m_window.conflictResolved(resolution.id);
    updateCategories();
}

void EntryController::deleteEntries(const QList<RecordId> &ids)
{
    applyEdit(ids.size(), [ids](EntryStore &target) { return target.remove(ids); });
}

/// Requeues the entry's change if it was rejected, then syncs immediately, ignoring any backoff.
void EntryController::retryEntry(const RecordId &id)
{
    const auto entry = store().entry(id);
    const bool isQueued =
        entry && isUnsynced(entry->sync.state) && entry->sync.state != SyncState::NeedsAttention;
    if (!isQueued)
        reportIfFailed(store().retryChange(id));
    if (SyncService *service = m_session->service())
        service->syncNow();
}

void EntryController::retryRejectedChanges(const QString &errorCode)
{
    applyEdit(m_session->viewState().entryCounts.needAttention,
              [errorCode](EntryStore &target) -> Result<void> {
                  TRY(target.retryRejectedChanges(errorCode));
                  return {};
              });
}

void EntryController::discardRejectedChanges(const QString &errorCode)
{
    applyEdit(m_session->viewState().entryCounts.needAttention,
              [errorCode](EntryStore &target) -> Result<void> {
                  TRY(target.discardRejectedChanges(errorCode));
                  return {};
              });
}

/// Runs \p edit immediately, or in the background if it affects many entries.
void EntryController::applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit)
{
    if (entryCount <= BulkEditJob::maxSynchronousEntries) {
        reportIfFailed(edit(store()));
        return;
    }
    m_bulkEdit.start(store(), edit);
    Q_EMIT bulkEditStateChanged();
}

void EntryController::startImport(const ImportRequest &request)
{
    if (request.writeEntries)
        m_historyBeforeImport = store().takeUndoHistory();
    m_importExport.startImport(m_session->account().id, request);
}

void EntryController::finishImport(const ImportReport &report)
{
    if (!report.isWriteRequested)
        return;
    UndoHistory history = std::exchange(m_historyBeforeImport, {});
    if (!report.changes.isEmpty())
        history.record(MutationKind::Import, report.changes);
    store().restoreUndoHistory(history);
}

void EntryController::handleEntriesChanged(const QList<RecordId> &ids)
{
    if (m_detailsId && ids.contains(*m_detailsId))
        updateDetails();
    if (!m_categoryTimer.isActive())
        m_categoryTimer.start();
}

/// Reloads the entries. A job writes through its own connection, so the session's store emits no signals for
/// its changes.
void EntryController::reloadAfterJob() { reload(AttemptTrigger::NewOperation); }

void EntryController::updateCategories()
{
    if (const auto categories = store().categories(maxCategorySuggestions))
        m_window.setCategories(*categories);
}

void EntryController::updateDetails()
{
    if (!m_detailsId) {
        m_window.setDetails(std::nullopt);
        return;
    }
    if (const auto details = store().details(*m_detailsId))
        m_window.setDetails(*details);
    else if (details.error().kind == ErrorKind::NotFound)
        m_window.setDetails(std::nullopt);
}

/// Returns true on success. Otherwise emits failed() and returns false.
bool EntryController::reportIfFailed(const Result<void> &result)
{
    if (!result)
        Q_EMIT failed(result.error());
    return result.has_value();
}

EntryStore &EntryController::store() const { return m_session->store(); }

} // namespace daybook
