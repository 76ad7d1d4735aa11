#pragma once

#include "models/tracker/editing/trackermerge.h"
#include "models/tracker/labelrename.h"
#include "ui/presentation/accountstate.h"
#include "ui/trackers/unitcorrectiondialog.h"
#include "ui/widgets/dialogpointer.h"

#include <QObject>

class QAction;

namespace daybook {

/// Provides the actions of the Tracker menu and opens their window-modal dialogs.
///
/// The receiver of a signal that requests a change must complete each request with
/// requestSucceeded() or requestFailed(). Until then, the dialog stays open.
class TrackerActions final : public QObject
{
    Q_OBJECT

public:
    /// \p window becomes the parent of this object and of the dialogs. \p clock and \p state must outlive
    /// this object.
    TrackerActions(const Clock &clock, const AccountState &state, QWidget *window);

    QAction *newAction() const { return m_newAction; }
    /// Returns the actions that apply to the current tracker, in menu order and with separators.
    QList<QAction *> currentTrackerActions() const { return m_trackerActions; }

    /// Selects the tracker to which the actions apply. Without \p id, only newAction() is enabled.
    void setCurrentTracker(const std::optional<RecordId> &id);

    /// Requests to create a tracker from the template \p templateId. The custom template opens the editor
    /// first.
    void createFromTemplate(const QString &templateId);
    void edit();        ///< opens the editor for the current tracker
    void editPrices();  ///< opens the dialog for the tariffs of the current tracker
    void editAdvance(); ///< opens the dialog for the Billing of the current tracker
    /// Opens the dialog for the budgets by label of the current tracker. It suggests \p labels.
    void editLabelBudgets(const QStringList &labels);
    /// Opens the dialog that renames a label of the current tracker, initially \p label. It suggests \p
    /// labels.
    void renameLabel(const QString &label, const QStringList &labels);
    /// Sets the function that returns the number of entries of a tracker. It may be empty.
    void setEntryCounter(const std::function<std::optional<qint64>(const RecordId &id)> &counter)
    {
        m_countEntries = counter;
    }
    /// Opens the dialog that merges the tracker \p sourceId. It suggests \p targetId, or the oldest namesake
    /// if that id is null.
    void mergeInto(const RecordId &sourceId, const RecordId &targetId);
    /// Opens the dialog that proposes \p corrections for all entries of the current tracker.
    void correctUnits(const QList<UnitCorrection> &corrections);
    /// Opens the dialog that corrects the unit of \p entries, which belong to the current tracker.
    void correctUnitsOf(const QList<Entry> &entries);
    void chooseCurrency(); ///< opens the CurrencyDialog for the current tracker
    /// Requests to move the values of the current tracker's field \p fromKey to \p toKey.
    void combineFields(const QString &fromKey, const QString &toKey);
    /// Requests to save \p edited. If it changes a unit, first asks whether to convert or correct the
    /// existing
    /// entries.
    void saveEdited(const Tracker &edited, QDate targetStart);
    void restore(); ///< requests to make the current tracker active after its deletion or merge
    void saveAnswer(const Tracker &tracker) { save(tracker, {}); } ///< requests to save without a dialog

    /// Returns true if the editor is open and has input that has not been saved.
    bool hasUnsavedChanges() const;
    /// Closes the open dialog without a request. Also called when the AccountState is reset.
    void closeDialogs();

public Q_SLOTS:
    /// Closes the dialog that made the request, and emits showTrackerRequested() and succeeded() as needed.
    /// Update AccountState::trackers() first.
    void requestSucceeded();
    /// Shows \p error in the dialog that made the request. Emits failed() if no dialog is open.
    void requestFailed(const daybook::Error &error);

    /// Completes unitCountsRequested().
    void setUnitCounts(const daybook::UnitCorrectionDialog::Counts &counts);

Q_SIGNALS:
    /// Requests EntryStore::saveTracker(). A new tracker already has its id.
    void saveRequested(const daybook::Tracker &tracker, QDate targetStart);
    /// Requests setUnitCounts() or requestFailed(). See EntryStore::unitCounts().
    void unitCountsRequested(const daybook::RecordId &trackerId, const QStringList &fieldKeys);
    /// Requests BulkEditor::correctUnits().
    void unitCorrectionRequested(const daybook::Tracker &edited,
                                 const QList<daybook::UnitCorrection> &corrections,
                                 const std::optional<QList<daybook::RecordId>> &ids, QDate targetStart);
    void combineRequested(const daybook::Tracker &tracker, const QString &fromKey, const QString &toKey);
    void labelRenameRequested(const daybook::Tracker &tracker, const daybook::LabelRename &rename);
    void mergeRequested(const daybook::TrackerMapping &mapping, const daybook::MergeAnswers &answers);
    void archiveRequested(const daybook::Tracker &tracker);
    void restoreRequested(const daybook::Tracker &tracker); ///< also for an archived tracker
    void deleteRequested(const daybook::Tracker &tracker);  ///< already confirmed by the user

    /// Emitted after the tracker \p id was created, or another tracker was merged into it.
    void showTrackerRequested(const daybook::RecordId &id);
    void saved();                        ///< Emitted after each successful request.
    void succeeded(const QString &text); ///< confirms a change that the user can undo
    void failed(const QString &text);    ///< an error to show in the window

private:
    /// Describes the result of the pending request.
    struct Completion
    {
        QString text = {};
        std::optional<RecordId> idToShow = {};
    };

    using CountsHandler = std::function<void(const UnitCorrectionDialog::Counts &)>;

    QDate today() const;
    Tracker currentTracker() const;
    void updateActions();
    void openDialog(QDialog *dialog);
    void chooseTemplate();
    void editCustomTracker(Tracker definition);
    void move(int step);
    void rename();
    void toggleArchived();
    void confirmDeletion();

    void countUnits(const RecordId &trackerId, const QList<UnitCorrection> &corrections,
                    const CountsHandler &onCounted);
    void askAboutChangedUnits(const Tracker &edited, QList<UnitCorrection> changes,
                              const UnitCorrectionDialog::Counts &counts, QDate targetStart);
    void correct(const Tracker &edited, const QList<UnitCorrection> &corrections,
                 const std::optional<QList<RecordId>> &ids = {}, QDate targetStart = {});
    void save(const Tracker &tracker, const Completion &completion, QDate targetStart = {});

    QWidget *m_window;
    QAction *m_newAction = nullptr;
    QAction *m_archiveAction = nullptr;
    QList<QAction *> m_trackerActions;

    const Clock &m_clock;
    const AccountState &m_state;
    std::optional<RecordId> m_currentId;
    std::function<std::optional<qint64>(const RecordId &)> m_countEntries;
    DialogPointer<QDialog> m_dialog;
    DialogPointer<UnitCorrectionDialog> m_unitQuestion; ///< on top of the editor
    CountsHandler m_onCounted;                          ///< set while unitCountsRequested() is pending
    std::optional<Completion> m_completion;             ///< set while a request is pending
};

} // namespace daybook
