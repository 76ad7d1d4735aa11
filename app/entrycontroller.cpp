#include "app/entrycontroller.h"

#include "app/accountsession.h"
#include "ui/entries/recentlydeleteddialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"

#include <utility>

namespace daybook {

namespace {

constexpr int maxLabelSuggestions = 50;

} // namespace

EntryController::EntryController(const ProfilePaths &paths, MainWindow &window, QObject *parent)
    : QObject(parent),
      m_window(window),
      m_importExport(paths),
      m_bulkEdit(paths.database()),
      m_database(paths.database())
{
    connectCommands();
    connectBulkEdit();
    connectImportExport();
}

void EntryController::setSession(AccountSession *session)
{
    if (m_session) {
        m_window.setEntryLookup(nullptr);
        m_window.setEntryModel(nullptr);
        m_session->disconnect(this);
    }
    m_importExport.abandon();
    m_bulkEdit.abandon();
    m_historyBeforeImport = {};
    m_bulkEditHandlers.clear();
    m_detailsId.reset();
    m_deletedEntryJobs.abandonAll();
    delete m_deletedDialog;

    m_session = session;
    if (!session)
        return;
    connect(session, &AccountSession::recordsChanged, this, &EntryController::handleEntriesChanged);
    connect(&session->database(), &Database::reloaded, session, [this] {
        updateDetails();
        Q_EMIT reloaded();
    });
    m_window.setEntryModel(&session->model());
    m_window.setEntryLookup(this);
}

void EntryController::connectCommands()
{
    connect(&m_window, &MainWindow::addEntryRequested, this, &EntryController::addEntry);
    connect(&m_window, &MainWindow::editEntryRequested, this, &EntryController::editEntry);
    connect(&m_window, &MainWindow::resolveRequested, this, &EntryController::resolveConflict);
    connect(&m_window, &MainWindow::resolveAllRequested, this, &EntryController::resolveAllConflicts);
    connect(&m_window, &MainWindow::deleteEntriesRequested, this, &EntryController::deleteEntries);
    connect(&m_window, &MainWindow::moveEntriesRequested, this, &EntryController::moveEntries);
    connect(&m_window, &MainWindow::labelChangeRequested, this,
            [this](const QList<RecordId> &ids, const QString &label) {
                applyEdit(ids.size(),
                          [ids, label](EntryStore &target) { return target.setLabel(ids, label); });
            });
    connect(&m_window, &MainWindow::retryRequested, this, &EntryController::retryEntry);
    connect(&m_window, &MainWindow::retryCauseRequested, this, &EntryController::retryRejectedChanges);
    connect(&m_window, &MainWindow::discardCauseRequested, this, &EntryController::discardRejectedChanges);
    connect(&m_window, &MainWindow::undoDeletionRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().undoDeletion(id)); });
    connect(&m_window, &MainWindow::sendAsNewRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().sendAsNew(id)); });
    connect(&m_window, &MainWindow::discardRequested, this,
            [this](const RecordId &id) { reportIfFailed(store().discardChange(id)); });
    connect(&m_window, &MainWindow::undoRequested, this, [this] { revert(UndoHistory::Direction::Undo); });
    connect(&m_window, &MainWindow::redoRequested, this, [this] { revert(UndoHistory::Direction::Redo); });
    connect(&m_window, &MainWindow::recentlyDeletedRequested, this, &EntryController::openRecentlyDeleted);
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
                m_bulkEditHandlers.takeFirst()(result);
            });
}

void EntryController::connectImportExport()
{
    using Dialogs = ImportExportController;
    Dialogs *dialogs = &m_window.importExport();
    connect(dialogs, &Dialogs::importRequested, this, &EntryController::startImport);
    connect(dialogs, &Dialogs::exportRequested, this, [this](const QString &path, const ExportScope &scope) {
        m_importExport.startExport(m_session->account().id, path, scope);
    });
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
}

void EntryController::editEntry(const RecordEdit &edit)
{
    if (reportIfFailed(store().update(edit)))
        m_window.entryEdited(edit.id);
}

void EntryController::resolveConflict(const ConflictResolution &resolution)
{
    if (!reportIfFailed(store().resolveConflict(resolution))) {
        updateDetails(); // Another process may have changed the entry.
        return;
    }
    m_window.conflictResolved(resolution.id);
}

void EntryController::resolveAllConflicts(KeptVersion kept)
{
    applyEdit(m_session->viewState().entryCounts.conflicts, [kept](EntryStore &target) -> Result<void> {
        TRY(target.resolveAllConflicts(kept));
        return {};
    });
}

void EntryController::deleteEntries(const QList<RecordId> &ids)
{
    applyEdit(ids.size(), [ids](EntryStore &target) { return target.remove(ids); });
}

void EntryController::moveEntries(const QList<RecordId> &ids, const Tracker &target)
{
    applyEdit(
        ids.size(), [ids, target](EntryStore &entries) { return entries.moveEntries(ids, target); },
        [this, count = static_cast<int>(ids.size()), title = target.title()](const Result<void> &result) {
            if (reportIfFailed(result))
                m_window.showSuccess(tr("%Ln entry(s) moved to “%1”.", nullptr, count).arg(title));
        });
}

void EntryController::revert(UndoHistory::Direction direction)
{
    const bool isUndo = direction == UndoHistory::Direction::Undo;
    const UndoState state = store().undoState();
    applyEdit(isUndo ? state.undoRecordCount : state.redoRecordCount,
              isUndo ? &EntryStore::undo : &EntryStore::redo,
              [this, isUndo, changes = store().changesToRevert(direction)](const Result<void> &result) {
                  if (reportIfFailed(result))
                      m_window.showReverted(changes, isUndo);
              });
}

void EntryController::openRecentlyDeleted()
{
    delete m_deletedDialog;
    m_deletedDialog = new RecentlyDeletedDialog(&m_window);
    m_deletedDialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_deletedDialog, &RecentlyDeletedDialog::restoreRequested, this,
            &EntryController::restoreEntries);
    m_deletedDialog->open();
    loadDeletedEntries();
}

void EntryController::loadDeletedEntries()
{
    using Contents = std::pair<QList<DeletedRecord>, TrackerList>;
    m_deletedEntryJobs.abandonAll();
    m_deletedEntryJobs.run(
        [database = m_database, account = store().account().id](const Progress &) -> Result<Contents> {
            TRY_ASSIGN(const auto reader, EntryStore::open(database.withAccount(account)));
            TRY_ASSIGN(const auto entries, reader->deletedRecords(entryCollection().name));
            TRY_ASSIGN(const auto trackers, reader->trackers());
            return Contents(entries, trackers);
        },
        [this](const Result<Contents> &contents, bool) {
            if (m_deletedDialog && contents)
                m_deletedDialog->setEntries(contents->first, contents->second);
            else if (m_deletedDialog)
                m_deletedDialog->showError(readErrorText(contents.error()));
        });
}

void EntryController::restoreEntries(const QList<RecordId> &ids)
{
    applyEdit(
        ids.size(), [ids](EntryStore &target) { return target.undoDeletions(ids); },
        [this, count = ids.size()](const Result<void> &result) {
            if (!m_deletedDialog) {
                reportIfFailed(result);
                return;
            }
            if (result)
                m_deletedDialog->showRestored(count);
            else
                m_deletedDialog->showError(errorText(result.error()));
            loadDeletedEntries();
        });
}

/// Requeues the record's change if it was rejected, then syncs immediately, ignoring any backoff.
void EntryController::retryEntry(const RecordId &id)
{
    const auto record = store().record(id);
    const bool isQueued =
        record && isUnsynced(record->sync.state) && record->sync.state != SyncState::NeedsAttention;
    if (!isQueued)
        reportIfFailed(store().retryChange(id));
    m_session->database().syncNow();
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

void EntryController::applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit, ResultHandler onFinished)
{
    if (!onFinished)
        onFinished = [this](const Result<void> &result) { reportIfFailed(result); };
    if (entryCount <= BulkEditJob::maxSynchronousEntries) {
        onFinished(edit(store()));
        return;
    }
    m_bulkEditHandlers += onFinished;
    m_bulkEdit.start(store(), edit);
    Q_EMIT bulkEditStateChanged();
}

QStringList EntryController::labels(const QString &key) const
{
    const auto found = m_session ? store().labels(key, maxLabelSuggestions) : QStringList();
    return found ? *found : QStringList();
}

AdjacentEntries EntryController::adjacentEntries(const Tracker &tracker, const OffsetDateTime &time,
                                                 const RecordId &excludedId) const
{
    const auto found = m_session ? store().adjacentEntries(tracker, time, excludedId) : AdjacentEntries();
    return found ? *found : AdjacentEntries();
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
    if (report.changes.size() > UndoHistory::maxChanges) // The list is incomplete.
        history = {};
    else if (!report.changes.isEmpty())
        history.record(MutationKind::Import, report.changes);
    store().restoreUndoHistory(history);
}

void EntryController::handleEntriesChanged(const QList<RecordId> &ids)
{
    if (m_detailsId && ids.contains(*m_detailsId))
        updateDetails();
}

/// Reloads the entries. A job writes through its own connection, so the session's store emits no signals for
/// its changes.
void EntryController::reloadAfterJob()
{
    if (m_session)
        m_session->database().reloadRecords();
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
