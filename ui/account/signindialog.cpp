#include "ui/account/signindialog.h"

#include "sync/internal/filesystem.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/widgets/dialogsize.h"
#include "ui_signindialog.h"

#include <DaybookSync/Account>
#include <DaybookSync/ServerAddress>

#include <QMessageBox>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

QString serverOriginFromText(const QString &text)
{
    QString address = text.trimmed();
    if (!address.contains("://"_L1)) {
        const bool isLoopback = hasLoopbackHost(QUrl("http://"_L1 + address));
        address.prepend(isLoopback ? "http://"_L1 : "https://"_L1);
    }
    return canonicalServerAddress(address);
}

SignInDialog::SignInDialog(const Account &account, bool hasLocalEntries, QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::SignInDialog>())
{
    ui->setupUi(this);
    setMinimumWidth(std::min(fontMetrics().averageCharWidth() * 90, 600)); // A wide dialog wraps fewer hints.
    m_submitButton = ui->buttonBox->button(QDialogButtonBox::Ok);
    m_submitButton->setObjectName(u"signInButton"_s);
    ui->serverEdit->setText(account.serverOrigin);
    ui->usernameEdit->setText(account.username);
    // Align the label with the first button.
    ui->signedOutLabel->setMinimumHeight(ui->serverEdit->sizeHint().height());
    ui->signedOutLabel->hide();
    ui->signedOutAccounts->hide();
    ui->exportHintLabel->hide();
    ui->keepInFileCheckBox->setHidden(isWindows); // Windows always has a keychain.
    ui->keepInFileHintLabel->setHidden(isWindows);
    ui->serverHintLabel->setVisible(account.isLocalOnly());
    ui->localEntriesHintLabel->setVisible(hasLocalEntries);
    for (QLabel *hint :
         {ui->serverHintLabel, ui->passwordHintLabel, ui->keepInFileHintLabel, ui->localEntriesHintLabel})
        hint->setForegroundRole(QPalette::PlaceholderText);

    for (QLineEdit *field :
         {ui->serverEdit, ui->usernameEdit, ui->displayNameEdit, ui->passwordEdit, ui->confirmationEdit}) {
        connect(field, &QLineEdit::textEdited, ui->errorMessage, &InlineMessage::clear);
        watchForLinks(field);
    }
    connect(ui->serverEdit, &QLineEdit::textChanged, this, [this] {
        // Another server must not receive the code, and has another key.
        if (serverOriginFromText(ui->serverEdit->text()) != m_invitation.server &&
            !std::exchange(m_invitation, {}).code.isEmpty())
            ui->signUpCheckBox->setChecked(false);
    });
    connect(ui->signUpCheckBox, &QCheckBox::toggled, this, &SignInDialog::updateMode);
    connect(ui->serverEdit, &QLineEdit::textChanged, this, &SignInDialog::updatePlainHttpWarning);
    connect(ui->buttonBox, &QDialogButtonBox::accepted, this, &SignInDialog::submit);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);

    updateMode();
    updatePlainHttpWarning();
    QLineEdit *firstEdit = account.isLocalOnly() ? ui->serverEdit : ui->passwordEdit;
    firstEdit->setFocus();
}

SignInDialog::~SignInDialog()
{
    // ~QDialog() hides the window, which makes the focused field emit editingFinished().
    for (const auto fields = findChildren<QLineEdit *>(); const QLineEdit *field : fields)
        field->disconnect(this);
}

void SignInDialog::showSwitchHint(const QString &username)
{
    ui->localEntriesHintLabel->setText(
        tr("The data of “%1” stays on this device, where it can be read without a password. To remove it, "
           "cancel and choose Account > Sign Out.")
            .arg(username));
    ui->localEntriesHintLabel->show();
    growToFit(*this);
}

void SignInDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    resize(width(), layout()->totalHeightForWidth(width())); // The size hint of wrapped labels is too tall.
}

void SignInDialog::updateMode()
{
    const bool signUp = ui->signUpCheckBox->isChecked();
    if (!signUp)
        m_invitation.code.clear();
    const bool isReset = m_invitation.isPasswordReset();
    if (!m_movedAccountId.isEmpty())
        setWindowTitle(tr("Change Server Address"));
    else if (isReset)
        setWindowTitle(tr("Set Password"));
    else
        setWindowTitle(tr("Sign In"));
    ui->signUpCheckBox->setVisible(m_movedAccountId.isEmpty() && !isReset);
    ui->usernameEdit->setReadOnly(isReset);
    ui->passwordLabel->setText(isReset ? tr("&New password:") : tr("&Password:"));
    if (isReset)
        m_submitButton->setText(tr("Set Password"));
    else if (m_movedAccountId.isEmpty())
        m_submitButton->setText(signUp ? tr("Create Account") : tr("Sign In"));
    else
        m_submitButton->setText(tr("Change Address"));
    ui->displayNameEdit->setVisible(signUp && !isReset);
    ui->displayNameLabel->setVisible(signUp && !isReset);
    ui->confirmationEdit->setVisible(signUp);
    ui->confirmationLabel->setVisible(signUp);
    ui->passwordHintLabel->setVisible(!signUp);
    ui->errorMessage->clear();
    growToFit(*this);
}

/// Applies a pasted link at once. A typed link could still continue, so it applies when the user leaves \p
/// field.
void SignInDialog::watchForLinks(QLineEdit *field)
{
    const auto previousLength = std::make_shared<qsizetype>(field->text().size());
    connect(field, &QLineEdit::textEdited, this, [this, previousLength](const QString &text) {
        if (std::abs(text.size() - *previousLength) != 1)
            applyPastedLink(text);
    });
    connect(field, &QLineEdit::textChanged, this,
            [field, previousLength] { *previousLength = field->text().size(); });
    connect(field, &QLineEdit::editingFinished, this, [this, field] { applyPastedLink(field->text()); });
}

void SignInDialog::applyPastedLink(const QString &text)
{
    const std::optional<Invitation> pasted = Invitation::fromLink(text);
    if (!pasted)
        return;
    for (QLineEdit *field : {ui->displayNameEdit, ui->passwordEdit, ui->confirmationEdit})
        field->setText({});
    ui->serverEdit->setText(pasted->server);
    if (!pasted->username.isEmpty() || Invitation::fromLink(ui->usernameEdit->text()))
        ui->usernameEdit->setText(pasted->username);
    ui->serverHintLabel->hide();
    ui->signUpCheckBox->setChecked(!pasted->code.isEmpty());
    m_invitation = *pasted;
    // The link decides, because only the same key moves an account without a confirmation.
    if (!m_movedAccountId.isEmpty())
        ui->localEntriesHintLabel->hide();
    m_movedAccountId.clear();
    updateMode();
    // After the server has lost its database, only the same username can take over the entries.
    const bool needsUsername =
        ui->usernameEdit->text().isEmpty() || (pasted->username.isEmpty() && !pasted->code.isEmpty());
    if (needsUsername)
        ui->usernameEdit->selectAll();
    (needsUsername ? ui->usernameEdit : ui->passwordEdit)->setFocus();
}

void SignInDialog::updatePlainHttpWarning()
{
    const QUrl url(serverOriginFromText(ui->serverEdit->text()));
    ui->plainHttpWarningLabel->setVisible(requiresPlainHttpConsent(url));
    growToFit(*this);
}

/// Asks for consent to use \p origin without encryption, and submits the form if the user agrees.
void SignInDialog::confirmPlainHttp(const QString &origin)
{
    auto *box =
        new QMessageBox(QMessageBox::Warning, windowTitle(),
                        tr("Connect to %1 without encryption?").arg(origin), QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(ui->plainHttpWarningLabel->text());
    QPushButton *allow = box->addButton(tr("Connect Without Encryption"), QMessageBox::AcceptRole);
    allow->setObjectName(u"allowPlainHttpButton"_s);
    connect(allow, &QPushButton::clicked, this, [this, origin] {
        m_allowedPlainHttpOrigin = origin;
        submit();
    });
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

void SignInDialog::startServerChange(const Account &account)
{
    m_movedAccountId = account.serverAccountId;
    ui->localEntriesHintLabel->setText(tr(
        "Your entries and unsynced changes are kept, and will be synced with the server at this address."));
    ui->localEntriesHintLabel->show();
    ui->serverEdit->setFocus();
    ui->serverEdit->selectAll();
    updateMode();
}

void SignInDialog::offerServerChange(const Account &account)
{
    setBusy(false);
    const QString origin = m_submittedOrigin; // The user may have edited the form since.
    QString question = tr("Has the server moved from %1 to %2?").arg(account.serverOrigin, origin);
    if (!m_invitation.key.isEmpty())
        question = tr("The link has another key than your server at %1. Has that server been replaced by %2?")
                       .arg(account.serverOrigin, origin);
    auto *box = new QMessageBox(QMessageBox::Question, windowTitle(), question, QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(tr("The server claims to have your account “%1”. Change the address only if you "
                               "trust this server, because it will receive the entries on this device.")
                                .arg(account.username));
    disableRichText(*box);
    connect(box->addButton(tr("Change Address"), QMessageBox::AcceptRole), &QPushButton::clicked, this,
            [this, account, origin] {
                setBusy(true);
                Q_EMIT serverChangeRequested(account.serverAccountId, origin,
                                             ui->usernameEdit->text().trimmed(), ui->passwordEdit->text(),
                                             ui->keepInFileCheckBox->isChecked());
            });
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

void SignInDialog::showError(const QString &text, FormError::Field field)
{
    setBusy(false);
    QLineEdit *edit = nullptr;
    switch (field) {
    case FormError::Field::Username: edit = ui->usernameEdit; break;
    case FormError::Field::DisplayName: edit = ui->displayNameEdit; break;
    case FormError::Field::Password: edit = ui->passwordEdit; break;
    default: break;
    }
    showFormError(*this, *ui->errorMessage, text, edit);
}

void SignInDialog::setSignedOutAccounts(const QList<SignedOutAccount> &summaries)
{
    delete ui->signedOutAccounts->layout();
    qDeleteAll(ui->signedOutAccounts->findChildren<QWidget *>());
    auto *grid = new QGridLayout(ui->signedOutAccounts);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setColumnStretch(0, 1);
    const auto addButton = [grid](const QString &text, int column = 0) {
        auto *button = new QPushButton(text);
        button->setAutoDefault(false);
        grid->addWidget(button, grid->count() / 2, column);
        button->show(); // growToFit() counts only visible widgets.
        return button;
    };
    QStringList commands;
    QStringList transferCommands;
    for (const SignedOutAccount &summary : summaries) {
        const Account &account = summary.account;
        QString text = signedOutAccountText(summary, summaries);
        if (summary.unsyncedCount > 0) //: %1 is an account and its number of entries.
            text = tr("%1, %Ln not synced", nullptr, static_cast<int>(summary.unsyncedCount)).arg(text);
        auto *button = addButton(text);
        button->setObjectName(u"signedOutAccountButton"_s);
        if (summary.isReplaced) {
            connect(button, &QPushButton::clicked, this, &SignInDialog::showExportHint);
        } else {
            button->setToolTip(plainToolTip(
                tr("Sign in as %1 at %2 to open these entries").arg(account.username, account.serverOrigin)));
            connect(button, &QPushButton::clicked, this, [this, account] { selectAccount(account); });
        }
        auto *removeButton = addButton(tr("Remove…"), 1);
        removeButton->setObjectName(u"removeAccountButton"_s);
        removeButton->setAccessibleName(tr("Remove the data of %1 from this device").arg(account.username));
        connect(removeButton, &QPushButton::clicked, this, [this, account] {
            reject();
            Q_EMIT removeDataRequested(account);
        });
        commands += summary.exportCommand;
        if (!summary.transferCommand.isEmpty())
            transferCommands += summary.transferCommand;
    }
    m_cannotSignInButton = addButton(tr("Cannot Sign In?"));
    m_cannotSignInButton->setObjectName(u"cannotSignInButton"_s);
    m_cannotSignInButton->setFlat(true);
    connect(m_cannotSignInButton, &QPushButton::clicked, this, &SignInDialog::showExportHint);
    QString hint = tr("If an account or its server no longer exists, export its entries with this command "
                      "and import the file into another account:\n%1")
                       .arg(commands.join(QLatin1Char('\n')));
    if (!transferCommands.isEmpty())
        hint +=
            "\n\n"_L1 + tr("If the current account replaces it, upload its entries with this command:\n%1")
                            .arg(transferCommands.join(QLatin1Char('\n')));
    ui->exportHintLabel->setText(hint);
    ui->exportHintLabel->hide();
    ui->signedOutLabel->setVisible(!summaries.isEmpty());
    ui->signedOutAccounts->setVisible(!summaries.isEmpty());
    growToFit(*this);
}

/// Returns the button text for \p summary. It names the server only if the username is ambiguous.
QString SignInDialog::signedOutAccountText(const SignedOutAccount &summary,
                                           const QList<SignedOutAccount> &summaries) const
{
    const Account &account = summary.account;
    const int count = static_cast<int>(summary.entryCount);
    if (summary.isReplaced)
        return tr("%1 (deleted account): %Ln entry(s)", nullptr, count).arg(account.username);
    const auto sameNameCount =
        std::count_if(summaries.begin(), summaries.end(), [&account](const SignedOutAccount &other) {
            return other.account.username == account.username;
        });
    if (sameNameCount > 1)
        return tr("%1 at %2: %Ln entry(s)", nullptr, count).arg(account.username, account.serverOrigin);
    return tr("%1: %Ln entry(s)", nullptr, count).arg(account.username);
}

void SignInDialog::showExportHint()
{
    ui->exportHintLabel->show();
    ui->exportHintLabel->setFocus();
    m_cannotSignInButton->hide();
    growToFit(*this);
}

void SignInDialog::setLastAccount(const Account &account)
{
    if (account.isLocalOnly() || !ui->serverEdit->text().isEmpty())
        return;
    ui->serverHintLabel->hide(); // The user already has a server.
    ui->serverEdit->setText(account.serverOrigin);
    ui->usernameEdit->setText(account.signedIn ? QString() : account.username);
    QLineEdit *nextEdit = account.signedIn ? ui->usernameEdit : ui->passwordEdit;
    nextEdit->setFocus();
}

void SignInDialog::selectAccount(const Account &account)
{
    ui->signUpCheckBox->setChecked(false);
    ui->serverEdit->setText(account.serverOrigin);
    ui->usernameEdit->setText(account.username);
    ui->passwordEdit->setFocus();
}

void SignInDialog::setBusy(bool busy)
{
    m_submitButton->setEnabled(!busy);
    const bool createsAccount = ui->signUpCheckBox->isChecked() && !m_invitation.isPasswordReset();
    if (busy)
        m_submitButton->setText(createsAccount ? tr("Creating Account…") : tr("Signing In…"));
    else
        updateMode();
}

void SignInDialog::submit()
{
    const auto showFieldError = [this](QLineEdit *field, const QString &text) {
        showFormError(*this, *ui->errorMessage, text, field);
    };
    applyPastedLink(ui->serverEdit->text());
    const QString origin = serverOriginFromText(ui->serverEdit->text());
    if (origin.isEmpty() && ui->serverEdit->text().contains(u'#'))
        return showFieldError(ui->serverEdit,
                              tr("The link is incomplete. Copy all of it and paste it again."));
    if (origin.isEmpty())
        return showFieldError(ui->serverEdit,
                              tr("Enter a server address, for example https://daybook.example.org."));
    const QString username = ui->usernameEdit->text().trimmed();
    if (username.isEmpty())
        return showFieldError(ui->usernameEdit, tr("Enter your username."));
    if (ui->passwordEdit->text().isEmpty())
        return showFieldError(ui->passwordEdit, tr("Enter your password."));
    const bool isSignUp = ui->signUpCheckBox->isChecked();
    const PasswordKind kind = isSignUp ? PasswordKind::New : PasswordKind::Existing;
    if (const QString error = passwordLengthError(ui->passwordEdit->text(), kind); !error.isEmpty())
        return showFieldError(ui->passwordEdit, error);
    if (const QString error =
            passwordConfirmationError(ui->passwordEdit->text(), ui->confirmationEdit->text());
        isSignUp && !error.isEmpty())
        return showFieldError(ui->confirmationEdit, error);
    ui->errorMessage->clear();
    if (requiresPlainHttpConsent(QUrl(origin)) && origin != m_allowedPlainHttpOrigin)
        return confirmPlainHttp(origin);
    setBusy(true);
    m_submittedOrigin = origin;
    if (!m_movedAccountId.isEmpty()) {
        Q_EMIT serverChangeRequested(m_movedAccountId, origin, username, ui->passwordEdit->text(),
                                     ui->keepInFileCheckBox->isChecked());
    } else if (isSignUp) {
        QString displayName = ui->displayNameEdit->text().trimmed();
        if (displayName.isEmpty())
            displayName = username;
        Q_EMIT signUpRequested(origin, username, ui->passwordEdit->text(), displayName,
                               ui->keepInFileCheckBox->isChecked());
    } else {
        Q_EMIT signInRequested(origin, username, ui->passwordEdit->text(),
                               ui->keepInFileCheckBox->isChecked());
    }
}

} // namespace daybook
