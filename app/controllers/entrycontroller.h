#pragma once

#include "app/controllers/controllercontext.h"
#include "app/jobs/bulkeditjob.h"
#include "models/subjects/money/payment.h"
#include "ui/editor/entrylookup.h"
#include "ui/entries/entryactions.h"
#include "ui/presentation/largelist.h"
#include "ui/widgets/dialogpointer.h"

#include <optional>

namespace daybook {

class ConflictDialog;
class EntryBrowser;
class EntryEditDialog;
class ProgressDialog;
class RecentlyDeletedDialog;
struct ViewState;

/// Carries out the commands for the entries of one account: adding, editing, undo, retry and conflict
/// resolution. Also keeps the sync details current, and supplies the editors with suggestions.
///
/// Large edits run in the background. Lives on the GUI thread.
class EntryController final : public QObject, public EntryLookup
{
    Q_OBJECT

public:
    using ResultHandler = std::function<void(const Result<void> &)>;

    explicit EntryController(const ControllerContext &context);
    ~EntryController() override;

    /// Returns true if the editor or a row of the table has unsaved input.
    bool hasUnsavedEdit() const;
    bool isBulkEditRunning() const { return m_bulkEdit.isBusy(); }
    /// Runs \p edit immediately, or in the background if \p entryCount exceeds
    /// BulkEditJob::maxSynchronousEntries.
    ///
    /// Afterwards calls \p onFinished on the GUI thread, unless the controller has been destroyed. Without
    /// \p onFinished, the window shows a failure. If the user stops the edit, the window reports that, and
    /// the result is ErrorKind::Canceled.
    void applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit, ResultHandler onFinished = {});

    /// Asks whether to discard the unsynced changes of the record \p id, and then discards them.
    void confirmDiscard(const RecordId &id);
    /// Records that the user keeps the unlikely values of the entries \p ids, and offers to undo that.
    void confirmEntries(const QList<RecordId> &ids);
    /// Runs \p edit like applyEdit(), and then confirms it with \p text and an Undo button.
    void applyUndoable(qsizetype entryCount, const BulkEditJob::Edit &edit, const QString &text);

    QStringList labels(const RecordId &trackerId) const override;
    AdjacentEntries adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                    const RecordId &excludedId) const override;

private:
    void connectForms();
    void connectEntryActions();
    void connectWindowActions();
    void connectBulkEdit();

    void addFromForm(const CheckedEntry &entry);
    void addFromToday(const CheckedEntry &entry);
    void openEditor(const Entry &entry);
    void openEditorWithTrackers(const Entry &entry, const TrackerList &trackers);
    void saveRowEdit(const EntryFields &draft);
    bool moveRowEditToDialog();
    void openEditorForMeterReplacement(const Entry &entry);
    void openConflictDialog(const RecordConflict &conflict);
    void resolveConflict(const ConflictResolution &resolution);
    void resolveAllConflicts(KeptVersion kept);
    void deleteEntries(const QList<RecordId> &ids);
    void changeLabel(const QList<RecordId> &ids, const QString &label);
    void findPaymentsToLabel(const EntryFields &labeled);
    void offerLabel(const QList<RecordId> &ids, const EntryFields &labeled);
    void withdrawLabelOffer();
    void setPaymentKind(PaymentKind kind);
    void moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings);
    void revert(UndoHistory::Direction direction);
    void showReverted(const QString &text, UndoHistory::Direction direction);
    void showStopped();
    void openRecentlyDeleted();
    void loadDeletedEntries();
    void restoreEntries(const QList<RecordId> &ids);
    void showPeriodOf(const QList<RecordId> &ids);
    void retryRejectedChanges(const QString &errorCode);
    void discardRejectedChanges(const QString &errorCode);

    void handleEntriesChanged(const QList<RecordId> &ids);
    void handleStatus(const ViewState &status);
    void updateDetails();
    void showDetails(const std::optional<RecordDetails> &details);
    template<typename Value, typename View>
    bool reportIfFailed(const Result<Value> &result, View &view);
    bool reportIfFailed(const Result<void> &result);

    const ControllerContext &m_context;
    EntryBrowser &m_browser;
    EntryActions m_entryActions;
    std::optional<RecordId> m_detailsId;     ///< The record that the Sync Details panel shows.
    QList<ResultHandler> m_bulkEditHandlers; ///< One for each queued bulk edit, oldest first.
    QString m_revertedText;                  ///< The last message of showReverted().
    UndoState m_undoState;                   ///< The state to which that message refers.
    QString m_labelOfferText;                ///< The last message of offerLabel().
    bool m_isResolving = false;              ///< The resolution from the conflict dialog is being stored.
    DialogPointer<EntryEditDialog> m_editor;
    DialogPointer<ConflictDialog> m_conflictDialog;
    DialogPointer<RecentlyDeletedDialog> m_deletedDialog;
    DialogPointer<ProgressDialog> m_bulkEditProgress;
    UndoState m_undoStateBeforeBulkEdit;
    /// Shares the next undo and redo steps, so that the store does not destroy a large step on the GUI
    /// thread.
    QList<LargeList<RecordChange>> m_nextSteps;
    BulkEditJob m_bulkEdit;
    JobQueue m_deletedEntryJobs;
    JobQueue m_payeeJobs; ///< See findPaymentsToLabel().
};

} // namespace daybook
