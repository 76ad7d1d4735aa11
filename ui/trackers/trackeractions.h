#pragma once

#include "models/tracker/trackermapping.h"
#include "ui/presentation/accountstate.h"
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
    QList<QAction *> currentTrackerActions() const;

    /// Selects the tracker to which the actions apply. Without \p key, only newAction() is enabled.
    void setCurrentTracker(const std::optional<QString> &key);

    /// Opens the editor for a new tracker from the template \p templateId.
    void createFromTemplate(const QString &templateId);
    void edit();       ///< opens the editor for the current tracker
    void editPrices(); ///< opens the dialog for the tariffs of the current tracker
    /// Sets the function that returns the number of entries of a tracker. It may be empty.
    void setEntryCounter(const std::function<std::optional<qint64>(const QString &key)> &counter)
    {
        m_countEntries = counter;
    }
    /// Opens the dialog that merges the current tracker, with the tracker \p targetKey selected.
    void mergeInto(const std::optional<QString> &targetKey);
    /// Requests to save \p edited. If it changes a unit, first asks what that means for the existing entries.
    void saveEdited(const Tracker &edited, QDate targetStart);
    void saveAnswer(const Tracker &tracker) { save(tracker, {}); } ///< requests to save without a dialog

    /// Returns true if the editor is open and has input that has not been saved.
    bool hasUnsavedChanges() const;
    /// Closes the open dialog without a request. Also called when the AccountState is reset.
    void closeDialogs();

public Q_SLOTS:
    /// Closes the dialog that made the request, and emits showTrackerRequested() and succeeded() as needed.
    /// Update AccountState::trackers() first. \p keyToShow replaces the tracker that the request has named.
    void requestSucceeded(const std::optional<QString> &keyToShow = {});
    /// Shows \p error in the dialog that made the request. Emits failed() if no dialog is open.
    void requestFailed(const daybook::Error &error);

Q_SIGNALS:
    /// Requests EntryStore::saveTracker(). A new tracker already has its key.
    void saveRequested(const daybook::Tracker &tracker, QDate targetStart);
    void unitCorrectionRequested(const daybook::Tracker &edited); ///< requests EntryStore::correctUnits()
    void mergeRequested(const daybook::TrackerMapping &mapping);
    /// Requests EntryStore::saveTrackerSettings().
    void settingsSaveRequested(const daybook::Tracker &original, const daybook::Tracker &edited);
    void deleteRequested(const daybook::Tracker &tracker); ///< already confirmed by the user

    /// Emitted after the tracker \p key was created, or another tracker was merged into it.
    void showTrackerRequested(const QString &key);
    void succeeded(const QString &text); ///< confirms a change that the user can undo
    void failed(const QString &text);    ///< an error to show in the window

private:
    /// Describes the result of the pending request.
    struct Completion
    {
        QString text = {};
        std::optional<QString> keyToShow = {};
    };

    Tracker currentTracker() const;
    void updateActions();
    void openDialog(QDialog *dialog);
    void chooseTemplate();
    void editTemplate(const QString &templateId, Tracker definition);
    void moveUp() { move(-1); }
    void moveDown() { move(1); }
    void move(int step);
    void rename();
    void merge() { mergeInto({}); }
    void toggleArchived();
    void confirmDeletion();
    void create(const Tracker &definition);
    void save(const Tracker &tracker, const Completion &completion, QDate targetStart = {});

    QWidget *m_window;
    QAction *m_newAction = nullptr;
    QAction *m_editAction = nullptr;
    QAction *m_renameAction = nullptr;
    QAction *m_moveUpAction = nullptr;
    QAction *m_moveDownAction = nullptr;
    QAction *m_mergeAction = nullptr;
    QAction *m_archiveAction = nullptr;
    QAction *m_deleteAction = nullptr;
    QAction *m_separator;

    const Clock &m_clock;
    const AccountState &m_state;
    std::optional<QString> m_currentKey;
    std::function<std::optional<qint64>(const QString &)> m_countEntries;
    DialogPointer<QDialog> m_dialog;
    std::optional<Completion> m_completion; ///< set while a request is pending
};

} // namespace daybook
