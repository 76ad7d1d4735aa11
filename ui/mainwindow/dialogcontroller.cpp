#include "ui/mainwindow/dialogcontroller.h"

#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/widgetutils.h"

#include <QLocale>
#include <QPushButton>

namespace daybook {

namespace {

/// Takes a dialog away that may itself be in the middle of the signal that asked for it.
template<typename Dialog>
void dismiss(QPointer<Dialog> &dialog, const QObject *listener)
{
    if (!dialog)
        return;
    dialog->disconnect(listener); // and not from Qt, whose screen readers have to hear when it is gone
    dialog->hide();
    dialog->deleteLater();
    dialog.clear();
}

} // namespace

WindowDialogs::WindowDialogs(QWidget *window) : QObject(window), m_window(window) {}

EntryEditor *WindowDialogs::editor() const { return m_editor; }

ConflictDialog *WindowDialogs::conflict() const { return m_conflict; }

SignInDialog *WindowDialogs::signIn() const { return m_signIn; }

SignOutDialog *WindowDialogs::signOut() const { return m_signOut; }

void WindowDialogs::openEditor(const Entry &entry, const QStringList &categories, const Clock &clock)
{
    if (m_editor)
        return;
    m_editor = new EntryEditor(entry, categories, clock, m_window);
    m_editor->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_editor, &EntryEditor::saveRequested, this, &WindowDialogs::editEntryRequested);
    m_editor->open();
}

void WindowDialogs::openConflict(const EntryConflict &conflict)
{
    if (m_conflict)
        return;
    m_conflict = new ConflictDialog(conflict, m_window);
    m_conflict->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_conflict, &ConflictDialog::decisionRequested, this, &WindowDialogs::decisionRequested);
    m_conflict->open();
}

void WindowDialogs::openSignIn(const Account &known, bool leavesEntries)
{
    if (m_signIn)
        return;
    m_signIn = new SignInDialog(known, leavesEntries, m_window);
    m_signIn->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_signIn, &SignInDialog::signInRequested, this, &WindowDialogs::signInRequested);
    connect(m_signIn, &SignInDialog::signUpRequested, this, &WindowDialogs::signUpRequested);
    connect(m_signIn, &QDialog::rejected, this, &WindowDialogs::signInCancelled);
    Q_EMIT keptWorkRequested();
    m_signIn->open();
}

void WindowDialogs::openQuestion(QMessageBox *question)
{
    dismiss(m_question, this);
    m_question = question;
    question->setAttribute(Qt::WA_DeleteOnClose);
    disableRichText(*question);
    question->open();
}

QDialog *WindowDialogs::confirm(const QString &question, const QString &details, const QString &yes,
                                const std::function<void()> &then)
{
    // In one text: that for details is wrapped where there is room.
    const QString text = details.isEmpty() ? question : question + QStringLiteral("\n\n") + details;
    auto *box = new QMessageBox(QMessageBox::Question, m_window->windowTitle(), text, {}, m_window);
    connect(box->addButton(yes, QMessageBox::AcceptRole), &QPushButton::clicked, this, then);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    openQuestion(box);
    return box;
}

void WindowDialogs::askAboutCertificate(const ServerCertificate &certificate)
{
    const QString fingerprint = QString::fromLatin1(certificate.fingerprint.toHex(':').toUpper());
    const QString what =
        certificate.hasChanged
            ? tr("%1 shows another certificate than the one you trusted.").arg(certificate.server)
            : tr("This system does not trust the certificate of %1.").arg(certificate.server);
    auto *box = new QMessageBox(QMessageBox::Warning, m_window->windowTitle(), what, {},
                                m_signIn ? static_cast<QWidget *>(m_signIn) : m_window);
    box->setInformativeText(
        tr("Somebody on the way may pretend to be the server, so nothing was sent. Trust it only if whoever "
           "runs the server tells you the same fingerprint (SHA-256):\n\n%1")
            .arg(fingerprint));
    // It comes up while somebody may be typing: no letter trusts.
    connect(box->addButton(tr("Trust this certificate"), QMessageBox::AcceptRole), &QPushButton::clicked,
            this, [this, certificate] {
                Q_EMIT trustRequested(certificate);
                if (m_signIn)
                    m_signIn->submit();
            });
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    openQuestion(box);
}

void WindowDialogs::openSignOut(const WindowFacts &facts)
{
    if (m_signOut)
        return;
    m_signOut = new SignOutDialog(facts, m_window);
    m_signOut->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_signOut, &SignOutDialog::syncRequested, this, &WindowDialogs::syncNowRequested);
    connect(m_signOut, &SignOutDialog::keepRequested, this, &WindowDialogs::signOutRequested);
    connect(m_signOut, &SignOutDialog::removeRequested, this, &WindowDialogs::removeUnsyncedRequested);
    m_signOut->open();
}

void WindowDialogs::askAboutLocalEntries(const Account &account, qint64 count, bool isWished)
{
    const QString text = count == 1
                             ? tr("1 entry here belongs to no account.")
                             : tr("%1 entries here belong to no account.").arg(QLocale().toString(count));
    auto *box = new QMessageBox(QMessageBox::Question, m_window->windowTitle(), text, {}, m_window);
    box->setInformativeText(
        (count == 1 ? tr("Shall it move into the account of %1 and be synced? Otherwise it stays on this "
                         "computer, and the menu Account can move it later.")
                    : tr("Shall they move into the account of %1 and be synced? Otherwise they stay on this "
                         "computer, and the menu Account can move them later."))
            .arg(account.username));
    // Unasked it comes up while somebody may be typing: no letter decides, and Enter only puts it off.
    auto *move = box->addButton(tr("Move into the account"), QMessageBox::AcceptRole);
    auto *keep = box->addButton(tr("Keep apart"), QMessageBox::DestructiveRole);
    auto *later = box->addButton(tr("Decide later"), QMessageBox::RejectRole);
    connect(move, &QPushButton::clicked, this, &WindowDialogs::adoptLocalEntriesRequested);
    connect(keep, &QPushButton::clicked, this, &WindowDialogs::keepLocalEntriesApartRequested);
    box->setDefaultButton(isWished ? move : later);
    box->setEscapeButton(later);
    box->setObjectName(QStringLiteral("localEntriesMessageBox"));
    openQuestion(box);
}

void WindowDialogs::tell(const QString &title, const QString &text)
{
    auto *box =
        new QMessageBox(QMessageBox::NoIcon, m_window->windowTitle(), title, QMessageBox::Ok, m_window);
    box->setInformativeText(text);
    box->setIconPixmap(programIcon().pixmap(64));
    openQuestion(box);
}

void WindowDialogs::dismissAll()
{
    dismiss(m_editor, this);
    dismiss(m_conflict, this);
    dismiss(m_question, this);
    dismiss(m_signOut, this);
}

} // namespace daybook
