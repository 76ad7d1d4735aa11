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

/// The dialogs of the main window, opened and never executed, at most one of each kind. **Owner:** the
/// window, which is their parent.
class DialogController final : public QObject
{
    Q_OBJECT

public:
    explicit DialogController(QWidget *window);

    EntryEditDialog *editor() const;
    ConflictDialog *conflictDialog() const;
    SignInDialog *signInDialog() const;
    SignOutDialog *signOutDialog() const;
    void openEditor(const Entry &entry, const QStringList &categories, const Clock &clock);
    void openConflict(const EntryConflict &conflict);
    void openSignIn(const Account &account, bool hasLocalEntries);
    /// \p then follows where the person agrees, with the button \p yes. What is returned is the question.
    QDialog *confirm(const QString &question, const QString &details, const QString &acceptText,
                     const std::function<void()> &onAccepted);
    /// Whether to trust it; where it is shown to somebody who signs in, that goes on then.
    void askAboutCertificate(const ServerCertificate &certificate);
    void openSignOut(const ViewState &viewState);
    /// What becomes of entries that belong to no account, now that \p account has signed in; \p
    /// isUserInitiated: somebody wants them moved.
    void askAboutLocalEntries(const Account &account, qint64 count, bool isUserInitiated);
    void showInformation(const QString &title, const QString &text);
    /// All that is about entries of the account goes, unanswered.
    void dismissAll();

Q_SIGNALS:
    void editEntryRequested(const daybook::EntryEdit &edit);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    void signInCancelled();
    void unsyncedAccountsRequested(); ///< the answer is there when the person sees the dialog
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
