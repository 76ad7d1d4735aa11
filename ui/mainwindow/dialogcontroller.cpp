#include "ui/mainwindow/dialogcontroller.h"

#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/widgets/dialogpointer.h"
#include "ui/widgets/prompts.h"

#include <QPushButton>

namespace daybook {

DialogController::DialogController(QWidget *window) : QObject(window), m_window(window) {}

SignInDialog *DialogController::signInDialog() const { return m_signInDialog; }

SignOutDialog *DialogController::signOutDialog() const { return m_signOutDialog; }

SignOutDialog *DialogController::openSignOut(const ViewState &viewState)
{
    m_signOutDialog = new SignOutDialog(viewState, m_window);
    m_signOutDialog->setAttribute(Qt::WA_DeleteOnClose);
    m_signOutDialog->open();
    return m_signOutDialog;
}

SignInDialog *DialogController::createSignIn(const Account &account, bool hasLocalEntries)
{
    m_signInDialog = new SignInDialog(account, hasLocalEntries, m_window);
    m_signInDialog->setAttribute(Qt::WA_DeleteOnClose);
    return m_signInDialog;
}

void DialogController::askAboutCertificate(const ServerCertificate &certificate)
{
    const QString fingerprint = QString::fromLatin1(certificate.fingerprint.toHex(':').toUpper());
    const QString text =
        certificate.hasChanged
            ? tr("The certificate of %1 differs from the one you trusted.").arg(certificate.server)
            : tr("The certificate of %1 is not trusted.").arg(certificate.server);
    auto *box = new QMessageBox(QMessageBox::Warning, m_window->windowTitle(), text, {},
                                m_signInDialog ? static_cast<QWidget *>(m_signInDialog) : m_window);
    box->setInformativeText(
        tr("Someone may be impersonating the server, so no data was sent. Trust the certificate only if the "
           "server administrator confirms this SHA-256 fingerprint:\n\n%1")
            .arg(fingerprint));
    // The box can open while the user is typing, so the button has no mnemonic.
    connect(box->addButton(tr("Trust Certificate"), QMessageBox::AcceptRole), &QPushButton::clicked, this,
            [this, certificate] {
                Q_EMIT trustRequested(certificate);
                if (m_signInDialog)
                    m_signInDialog->submit();
            });
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    openPrompt(box);
}

void DialogController::askAboutLocalEntries(const Account &account, qint64 count, bool movesByDefault,
                                            bool hasReplacedEntries)
{
    const QString text = tr("Move %Ln local entry(s) to the account “%1”?", nullptr, static_cast<int>(count))
                             .arg(account.username);
    auto *box = new QMessageBox(QMessageBox::Question, m_window->windowTitle(), text, {}, m_window);
    QString explanation = tr("Local entries stay on this device and are not synced. You can also move them "
                             "later from the Account menu.");
    if (hasReplacedEntries)
        explanation.prepend(
            tr("The server has a new account with this username, possibly because it lost its "
               "database. This device still has the entries of the earlier account. Moving them uploads them "
               "again.") +
            QLatin1String("\n\n"));
    box->setInformativeText(explanation);
    // The box can open while the user is typing, so the buttons have no mnemonics.
    auto *moveButton = box->addButton(tr("Move to Account"), QMessageBox::AcceptRole);
    auto *keepButton = box->addButton(tr("Keep Separate"), QMessageBox::DestructiveRole);
    auto *laterButton = box->addButton(tr("Decide Later"), QMessageBox::RejectRole);
    connect(moveButton, &QPushButton::clicked, this, &DialogController::moveLocalEntriesRequested);
    connect(keepButton, &QPushButton::clicked, this, &DialogController::keepLocalEntriesRequested);
    box->setDefaultButton(movesByDefault ? moveButton : laterButton);
    box->setEscapeButton(laterButton);
    box->setObjectName(QStringLiteral("localEntriesMessageBox"));
    openPrompt(box);
}

void DialogController::dismissAll()
{
    if (m_signOutDialog)
        dismissDialog(*m_signOutDialog);
    m_signOutDialog.clear();
}

} // namespace daybook
