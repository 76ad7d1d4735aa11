#pragma once

#include "app/jobs/bulkeditjob.h"
#include "app/jobs/importexportjob.h"
#include "sync/store/databasehandle.h"
#include "ui/editor/entrylookup.h"

#include <QObject>
#include <QPointer>

#include <optional>

namespace daybook {

class AccountSession;
class MainWindow;
class RecentlyDeletedDialog;

/// Carries out the main window's entry commands on the current session: editing, undo, retry, conflict
/// resolution, import and export. Also keeps the window's entry model and sync details current, and supplies
/// the editors with suggestions.
///
/// Large edits and file transfers run in the background. Lives on the GUI thread.
class EntryController final : public QObject, public EntryLookup
{
    Q_OBJECT

public:
    using ResultHandler = std::function<void(const Result<void> &)>;

    /// \p window must outlive the controller.
    EntryController(const ProfilePaths &paths, MainWindow &window, QObject *parent = nullptr);

    /// Shows the entries of \p session in the window and abandons the jobs of the previous session.
    ///
    /// Pass null before the session is destroyed.
    void setSession(AccountSession *session);
    bool isBulkEditRunning() const { return m_bulkEdit.isBusy(); }
    /// Runs \p edit immediately, or in the background if \p entryCount exceeds
    /// BulkEditJob::maxSynchronousEntries. Requires a session.
    ///
    /// Afterwards calls \p onFinished on the GUI thread, unless the session has changed. Without \p
    /// onFinished, a failure is reported through failed().
    void applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit, ResultHandler onFinished = {});

    QStringList labels(const QString &key) const override;
    AdjacentEntries adjacentEntries(const Tracker &tracker, const OffsetDateTime &time,
                                    const RecordId &excludedId) const override;

Q_SIGNALS:
    /// Emitted when a bulk edit starts or finishes.
    void bulkEditStateChanged();
    /// Emitted after a job or another process has changed the database. The session emits no signals for
    /// these changes.
    void reloaded();
    /// Emitted if a command fails.
    void failed(const daybook::Error &error);

private:
    void connectCommands();
    void connectBulkEdit();
    void connectImportExport();

    void addEntry(const EntryFields &fields);
    void editEntry(const RecordEdit &edit);
    void resolveConflict(const ConflictResolution &resolution);
    void resolveAllConflicts(KeptVersion kept);
    void deleteEntries(const QList<RecordId> &ids);
    void moveEntries(const QList<RecordId> &ids, const Tracker &target);
    void revert(UndoHistory::Direction direction);
    void openRecentlyDeleted();
    void loadDeletedEntries();
    void restoreEntries(const QList<RecordId> &ids);
    void retryEntry(const RecordId &id);
    void retryRejectedChanges(const QString &errorCode);
    void discardRejectedChanges(const QString &errorCode);
    void startImport(const ImportRequest &request);
    void finishImport(const ImportReport &report);

    void handleEntriesChanged(const QList<RecordId> &ids);
    void reloadAfterJob();
    void updateDetails();
    bool reportIfFailed(const Result<void> &result);
    EntryStore &store() const;

    MainWindow &m_window;
    AccountSession *m_session = nullptr;
    std::optional<RecordId> m_detailsId;     ///< The record that the Sync Details panel shows.
    QList<ResultHandler> m_bulkEditHandlers; ///< One for each queued bulk edit, oldest first.
    /// The undo history from before the running import. Keeping it apart lets finishImport() record the
    /// import before any edit that the user made in the meantime.
    UndoHistory m_historyBeforeImport;
    ImportExportJob m_importExport;
    BulkEditJob m_bulkEdit;
    DatabaseHandle m_database;
    QPointer<RecentlyDeletedDialog> m_deletedDialog;
    JobQueue m_deletedEntryJobs;
};

} // namespace daybook
