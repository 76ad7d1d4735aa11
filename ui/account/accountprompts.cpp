#include "ui/account/accountprompts.h"

#include "sync/internal/widgets/savefiledialog.h"
#include "ui/widgets/prompts.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct AccountPrompts
{
    Q_DECLARE_TR_FUNCTIONS(AccountPrompts)
};

} // namespace

void openCertificatePrompt(QWidget *parent, const ServerCertificate &certificate,
                           const std::function<void()> &onTrusted,
                           const std::function<void(const QString &)> &onAuthorityChosen)
{
    const QString fingerprint = QString::fromLatin1(certificate.fingerprint.toHex(':').toUpper());
    QString text = AccountPrompts::tr("The certificate of %1 is not trusted.");
    if (certificate.hasChanged)
        text = AccountPrompts::tr("The key of %1 differs from the one you trusted.");
    const QWidget *owner = parent->parentWidget() ? parent->parentWidget() : parent;
    auto *box =
        new QMessageBox(QMessageBox::Warning, owner->windowTitle(), text.arg(certificate.server), {}, parent);
    box->setInformativeText(
        AccountPrompts::tr(
            "Someone may be impersonating the server, so no data was sent. If you have a link from the "
            "server, sign in with it. "
            "If the server has an authority of its own, such as Caddy’s, trust its root certificate, because "
            "the key changes with each renewal."
            "\n\nTrust the key only if the server administrator confirms this SHA-256 fingerprint:\n%1")
            .arg(fingerprint));
    QObject::connect(box->addButton(AccountPrompts::tr("Trust Key"), QMessageBox::AcceptRole),
                     &QPushButton::clicked, box, onTrusted);
    const auto chooseAuthority = [parent, onAuthorityChosen] {
        auto *dialog = new QFileDialog(
            parent, AccountPrompts::tr("Choose the Root Certificate for This Server"),
            defaultFileDialogFolder(), AccountPrompts::tr("Certificates (*.crt *.pem *.cer);;All files (*)"));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::ExistingFile);
        QObject::connect(dialog, &QFileDialog::fileSelected, dialog, onAuthorityChosen);
        dialog->open();
    };
    QObject::connect(box->addButton(AccountPrompts::tr("Trust an Authority…"), QMessageBox::ActionRole),
                     &QPushButton::clicked, box, chooseAuthority);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    openPrompt(box);
}

void openLocalEntriesPrompt(QWidget *parent, const LocalEntriesOffer &offer,
                            const std::function<void()> &onMove, const std::function<void()> &onKeepSeparate)
{
    QString text = AccountPrompts::tr("Move %Ln local entry(s) to the account “%1”?", nullptr,
                                      static_cast<int>(offer.count));
    if (offer.count == 0)
        text = AccountPrompts::tr("Move the local trackers and settings to the account “%1”?");
    auto *box =
        new QMessageBox(QMessageBox::Question, parent->windowTitle(), text.arg(offer.username), {}, parent);
    QString explanation =
        AccountPrompts::tr("Local entries stay on this device and are not synced. You can also move them "
                           "later from the Account menu.");
    if (offer.hasReplacedEntries)
        explanation.prepend(
            AccountPrompts::tr(
                "The server has a new account with this username, possibly because it lost its "
                "database. This device still has the entries of the earlier account. Move them only "
                "if they are yours.") +
            "\n\n"_L1);
    box->setInformativeText(explanation);
    auto *moveButton = box->addButton(AccountPrompts::tr("Move to Account"), QMessageBox::AcceptRole);
    auto *keepButton = box->addButton(AccountPrompts::tr("Keep Separate"), QMessageBox::DestructiveRole);
    auto *laterButton = box->addButton(AccountPrompts::tr("Decide Later"), QMessageBox::RejectRole);
    QObject::connect(moveButton, &QPushButton::clicked, box, onMove);
    QObject::connect(keepButton, &QPushButton::clicked, box, onKeepSeparate);
    const bool suggestsMove = offer.movesByDefault && !offer.hasReplacedEntries;
    box->setDefaultButton(suggestsMove ? moveButton : laterButton);
    box->setEscapeButton(laterButton);
    box->setObjectName(u"localEntriesMessageBox"_s);
    openPrompt(box);
}

} // namespace daybook
