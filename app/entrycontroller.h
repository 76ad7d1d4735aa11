#pragma once

#include "app/jobs/bulkeditjob.h"
#include "app/jobs/importexportjob.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace daybook {

class AccountSession;
class MainWindow;

/// Carries out the main window's entry commands on the current session: editing, undo, retry, conflict
/// resolution, import and export. Also keeps the window's entry model, categories and sync details current.
///
/// Large edits and file transfers run in the background. Lives on the GUI thread.
class EntryController final : public QObject
{
    Q_OBJECT

public:
    /// \p window must outlive the controller.
    EntryController(const ProfilePaths &paths, MainWindow &window, QObject *parent = nullptr);

    /// Shows the entries of \p session in the window and abandons the jobs of the previous session.
    ///
    /// Pass null before the session is destroyed.
    void setSession(AccountSession *session);
    /// Reloads the entries, categories and sync details after another connection has changed the database,
    /// and wakes the sync service with \p trigger.
    void reload(AttemptTrigger trigger);
    bool isBulkEditRunning() const { return m_bulkEdit.isBusy(); }

Q_SIGNALS:
    /// Emitted when a bulk edit starts or finishes.
    void bulkEditStateChanged();
    /// Emitted if a command fails.
    void failed(const daybook::Error &error);

private:
    void connectCommands();
    void connectBulkEdit();
    void connectImportExport();

    void addEntry(const EntryFields &fields);
    void editEntry(const RecordEdit &edit);
    void resolveConflict(const ConflictResolution &resolution);
    void deleteEntries(const QList<RecordId> &ids);
    void retryEntry(const RecordId &id);
    void retryRejectedChanges(const QString &errorCode);
    void discardRejectedChanges(const QString &errorCode);
    void applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit);
    void startImport(const ImportRequest &request);
    void finishImport(const ImportReport &report);

    void handleEntriesChanged(const QList<RecordId> &ids);
    void reloadAfterJob();
    void updateCategories();
    void updateDetails();
    bool reportIfFailed(const Result<void> &result);
    EntryStore &store() const;

    MainWindow &m_window;
    AccountSession *m_session = nullptr;
    std::optional<RecordId> m_detailsId; ///< The entry that the Sync Details panel shows.
    QTimer m_categoryTimer;
    /// The undo history from before the running import. Keeping it apart lets finishImport() record the
    /// import before any edit that the user made in the meantime.
    UndoHistory m_historyBeforeImport;
    ImportExportJob m_importExport;
    BulkEditJob m_bulkEdit;
};

} // namespace daybook
