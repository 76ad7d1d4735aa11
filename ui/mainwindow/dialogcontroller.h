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
class EntryEditor;
class SignInDialog;
class SignOutDialog;
struct WindowFacts;

/// The dialogs of the main window, opened and never executed, at most one of each kind. **Owner:** the
/// window, which is their parent.
class WindowDialogs final : public QObject
{
    Q_OBJECT

public:
    explicit WindowDialogs(QWidget *window);

    EntryEditor *editor() const;
    ConflictDialog *conflict() const;
    SignInDialog *signIn() const;
    SignOutDialog *signOut() const;
    void openEditor(const Entry &entry, const QStringList &categories, const Clock &clock);
    void openConflict(const EntryConflict &conflict);
    void openSignIn(const Account &known, bool leavesEntries);
    /// \p then follows where the person agrees, with the button \p yes. What is returned is the question.
    QDialog *confirm(const QString &question, const QString &details, const QString &yes,
                     const std::function<void()> &then);
    /// Whether to trust it; where it is shown to somebody who signs in, that goes on then.
    void askAboutCertificate(const ServerCertificate &certificate);
    void openSignOut(const WindowFacts &facts);
    /// What becomes of entries that belong to no account, now that \p account has signed in; \p isWished:
    /// somebody wants them moved.
    void askAboutLocalEntries(const Account &account, qint64 count, bool isWished);
    void tell(const QString &title, const QString &text);
    /// All that is about entries of the account goes, unanswered.
    void dismissAll();

Q_SIGNALS:
    void editEntryRequested(const daybook::EntryEdit &edit);
    void decisionRequested(const daybook::ConflictDecision &decision);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    void signInCancelled();
    void keptWorkRequested(); ///< the answer is there when the person sees the dialog
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void signOutRequested();
    void removeUnsyncedRequested(const QString &exportPath);
    void adoptLocalEntriesRequested();
    void keepLocalEntriesApartRequested();

private:
    void openQuestion(QMessageBox *question);

    QWidget *m_window;
    QPointer<EntryEditor> m_editor;
    QPointer<ConflictDialog> m_conflict;
    QPointer<QMessageBox> m_question;
    QPointer<SignInDialog> m_signIn;
    QPointer<SignOutDialog> m_signOut;
};

} // namespace daybook
