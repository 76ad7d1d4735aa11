#pragma once

#include "sync/core/account.h"
#include "sync/core/servercertificate.h"

#include <QMessageBox>
#include <QObject>
#include <QPointer>

namespace daybook {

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

    // These functions return null if the dialog is not open.
    SignInDialog *signInDialog() const;
    SignOutDialog *signOutDialog() const;

    // These functions return the new dialog, so that the window can connect to its signals. A dialog of the
    // same kind must not be open.
    SignOutDialog *openSignOut(const ViewState &viewState);
    /// Creates the sign-in dialog with the server and username of \p account. The caller opens it.
    SignInDialog *createSignIn(const Account &account, bool hasLocalEntries);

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
    QWidget *m_window;
    QPointer<SignInDialog> m_signInDialog;
    QPointer<SignOutDialog> m_signOutDialog;
};

} // namespace daybook
