#pragma once

#include "models/tracker/trackerlist.h"
#include "sync/core/account.h"
#include "sync/core/servercertificate.h"
#include "sync/record/conflict.h"

#include <QMessageBox>
#include <QObject>
#include <QPointer>

#include <functional>

namespace daybook {

class ConflictDialog;
class EntryEditDialog;
class EntryLookup;
class SignInDialog;
class SignOutDialog;
struct ViewState;

/// Creates and tracks the window-modal dialogs of the main window, at most one of each kind.
///
/// The window is the parent of this object and of the dialogs.
class DialogController final : public QObject
{
    Q_OBJECT

public:
    explicit DialogController(QWidget *window);

    /// Sets the trackers for the dialogs that open later.
    void setTrackers(const TrackerList &trackers) { m_trackers = trackers; }
    /// Sets the source of suggestions for the editor. \p lookup may be null and is not owned.
    void setLookup(const EntryLookup *lookup) { m_lookup = lookup; }

    // These functions return null if the dialog is not open.
    EntryEditDialog *editor() const;
    ConflictDialog *conflictDialog() const;
    SignInDialog *signInDialog() const;
    SignOutDialog *signOutDialog() const;

    // These functions return the new dialog, so that the window can connect to its signals. A dialog of the
    // same kind must not be open.
    EntryEditDialog *openEditor(const Entry &entry, const Clock &clock);
    ConflictDialog *openConflict(const RecordConflict &conflict);
    SignOutDialog *openSignOut(const ViewState &viewState);
    /// Creates the sign-in dialog with the server and username of \p account. The caller opens it.
    SignInDialog *createSignIn(const Account &account, bool hasLocalEntries);

    /// Opens a confirmation with the buttons \p acceptText and Cancel, and returns it. Calls \p onAccepted if
    /// the user accepts.
    QDialog *confirm(const QString &question, const QString &details, const QString &acceptText,
                     const std::function<void()> &onAccepted);
    /// Asks whether to trust \p certificate. If the user agrees while the sign-in dialog is open, the sign-in
    /// is retried.
    void askAboutCertificate(const ServerCertificate &certificate);
    /// Asks whether to move \p count local entries to \p account. Moving is the default button only if
    /// \p movesByDefault is true.
    void askAboutLocalEntries(const Account &account, qint64 count, bool movesByDefault,
                              bool hasReplacedEntries = false);
    /// Closes all dialogs except the sign-in dialog, without emitting their requests.
    void dismissAll();

Q_SIGNALS:
    void trustRequested(const daybook::ServerCertificate &certificate);
    void moveLocalEntriesRequested();
    void keepLocalEntriesRequested();

private:
    void openMessageBox(QMessageBox *box);

    QWidget *m_window;
    TrackerList m_trackers;
    const EntryLookup *m_lookup = nullptr;
    QPointer<EntryEditDialog> m_editor;
    QPointer<ConflictDialog> m_conflictDialog;
    QPointer<QMessageBox> m_messageBox;
    QPointer<SignInDialog> m_signInDialog;
    QPointer<SignOutDialog> m_signOutDialog;
};

} // namespace daybook
