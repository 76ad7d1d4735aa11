#pragma once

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
class SignInDialog;
class SignOutDialog;
struct ViewState;

/// Opens the dialogs of the main window with QDialog::open(), at most one of each kind.
///
/// The window is the parent of this object and of the dialogs.
class DialogController final : public QObject
{
    Q_OBJECT

public:
    explicit DialogController(QWidget *window);

    // These functions return null if the dialog is not open.
    EntryEditDialog *editor() const;
    ConflictDialog *conflictDialog() const;
    SignInDialog *signInDialog() const;
    SignOutDialog *signOutDialog() const;
    void openEditor(const Entry &entry, const QStringList &categories, const Clock &clock);
    void openConflict(const EntryConflict &conflict);
    /// Opens the sign-in dialog with the server and user name of \p account.
    void openSignIn(const Account &account, bool hasLocalEntries);
    /// Opens a confirmation with the buttons \p acceptText and Cancel, and returns it. Calls \p onAccepted if
    /// the user accepts.
    QDialog *confirm(const QString &question, const QString &details, const QString &acceptText,
                     const std::function<void()> &onAccepted);
    /// Asks whether to trust \p certificate. If the user agrees while the sign-in dialog is open, the sign-in
    /// is retried.
    void askAboutCertificate(const ServerCertificate &certificate);
    void openSignOut(const ViewState &viewState);
    /// Asks whether to move \p count local entries to \p account. Moving is the default button only if \p
    /// isUserInitiated is true.
    void askAboutLocalEntries(const Account &account, qint64 count, bool isUserInitiated);
    void showInformation(const QString &title, const QString &text);
    /// Closes all dialogs except the sign-in dialog, without emitting their requests.
    void dismissAll();

Q_SIGNALS:
    void editEntryRequested(const daybook::EntryEdit &edit);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    void signInCancelled();
    void unsyncedAccountsRequested(); ///< Emitted before the sign-in dialog is shown.
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void signOutRequested();
    void discardUnsyncedRequested(const QString &exportPath);
    void moveLocalEntriesRequested();
    void keepLocalEntriesRequested();

private:
    void openMessageBox(QMessageBox *box);

    QWidget *m_window;
    QPointer<EntryEditDialog> m_editor;
    QPointer<ConflictDialog> m_conflictDialog;
    QPointer<QMessageBox> m_messageBox;
    QPointer<SignInDialog> m_signInDialog;
    QPointer<SignOutDialog> m_signOutDialog;
};

} // namespace daybook
