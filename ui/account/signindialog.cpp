#include "ui/account/signindialog.h"

#include "sync/core/serveraddress.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/widgetutils.h"
#include "ui_signindialog.h"

#include <QMessageBox>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

QString serverOriginFromText(const QString &text)
{
    QString address = text.trimmed();
    if (!address.contains(QLatin1String("://")))
        address.prepend(hasLoopbackHost(QUrl(QLatin1String("http://") + address))
                            ? QLatin1String("http://")
                            : QLatin1String("https://"));
    const QUrl url(address, QUrl::StrictMode);
    const bool isHttp = url.scheme() == QLatin1String("http") || url.scheme() == QLatin1String("https");
    const bool isOrigin = url.path().isEmpty() || url.path() == QLatin1String("/");
    if (!url.isValid() || !isHttp || !isOrigin || url.host().isEmpty() || !url.userInfo().isEmpty() ||
        url.hasQuery() || url.hasFragment())
        return {};
    return url.adjusted(QUrl::RemovePath).toString(QUrl::FullyEncoded);
}

SignInDialog::SignInDialog(const Account &account, bool hasLocalEntries, QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::SignInDialog>())
{
    ui->setupUi(this);
    m_submitButton = ui->buttonBox->button(QDialogButtonBox::Ok);
    m_submitButton->setObjectName(QStringLiteral("signInButton"));
    ui->serverEdit->setText(account.serverOrigin);
    ui->usernameEdit->setText(account.username);
    // Align the label with the first button.
    ui->unsyncedLabel->setMinimumHeight(ui->serverEdit->sizeHint().height());
    ui->unsyncedLabel->hide();
    ui->unsyncedAccounts->hide();
    ui->exportHintLabel->hide();
    ui->localEntriesHintLabel->setVisible(hasLocalEntries);
    for (QLabel *hint : {ui->keepInFileHintLabel, ui->localEntriesHintLabel})
        hint->setForegroundRole(QPalette::PlaceholderText);

    for (QLineEdit *field : {ui->serverEdit, ui->usernameEdit, ui->displayNameEdit, ui->passwordEdit})
        connect(field, &QLineEdit::textEdited, ui->errorMessage, &InlineMessage::clear);
    connect(ui->signUpCheckBox, &QCheckBox::toggled, this, &SignInDialog::updateMode);
    connect(ui->serverEdit, &QLineEdit::textChanged, this, &SignInDialog::updatePlainHttpWarning);
    connect(ui->buttonBox, &QDialogButtonBox::accepted, this, &SignInDialog::submit);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);

    updateMode();
    updatePlainHttpWarning();
    (account.isLocalOnly() ? ui->serverEdit : ui->passwordEdit)->setFocus();
}

SignInDialog::~SignInDialog() = default;

void SignInDialog::updateMode()
{
    const bool signUp = ui->signUpCheckBox->isChecked();
    m_submitButton->setText(signUp ? tr("Create Account") : tr("Sign In"));
    ui->displayNameEdit->setVisible(signUp);
    ui->displayNameLabel->setVisible(signUp);
    ui->errorMessage->clear();
    growToFit(*this);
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
    allow->setObjectName(QStringLiteral("allowPlainHttpButton"));
    connect(allow, &QPushButton::clicked, this, [this, origin] {
        m_allowedPlainHttpOrigin = origin;
        submit();
    });
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

void SignInDialog::showError(const QString &text)
{
    setBusy(false);
    ui->errorMessage->showError(text);
    growToFit(*this);
}

void SignInDialog::setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &summaries)
{
    delete ui->unsyncedAccounts->layout();
    qDeleteAll(ui->unsyncedAccounts->findChildren<QWidget *>());
    auto *column = new QVBoxLayout(ui->unsyncedAccounts);
    column->setContentsMargins(0, 0, 0, 0);
    const auto addButton = [column](const QString &text) {
        auto *button = new QPushButton(text);
        button->setAutoDefault(false);
        column->addWidget(button);
        button->show(); // growToFit() counts only visible widgets.
        return button;
    };
    QStringList commands;
    for (const UnsyncedAccountSummary &summary : summaries) {
        const Account &account = summary.account;
        auto *button = addButton(unsyncedAccountText(summary, summaries));
        button->setObjectName(QStringLiteral("unsyncedAccountButton"));
        if (summary.isReplaced) {
            connect(button, &QPushButton::clicked, this, &SignInDialog::showExportHint);
        } else {
            button->setToolTip(plainToolTip(
                tr("Sign in as %1 at %2 to sync these entries").arg(account.username, account.serverOrigin)));
            connect(button, &QPushButton::clicked, this, [this, account] { selectAccount(account); });
        }
        commands += summary.exportCommand;
    }
    m_cannotSignInButton = addButton(tr("Cannot Sign In?"));
    m_cannotSignInButton->setObjectName(QStringLiteral("cannotSignInButton"));
    m_cannotSignInButton->setFlat(true);
    connect(m_cannotSignInButton, &QPushButton::clicked, this, &SignInDialog::showExportHint);
    ui->exportHintLabel->setText(
        tr("If an account or its server no longer exists, export its entries with this command "
           "and import the file into another account:\n%1")
            .arg(commands.join(QLatin1Char('\n'))));
    ui->exportHintLabel->hide();
    ui->unsyncedLabel->setVisible(!summaries.isEmpty());
    ui->unsyncedAccounts->setVisible(!summaries.isEmpty());
    growToFit(*this);
}

/// Returns the button text for \p summary. It names the server only if the username is ambiguous.
QString SignInDialog::unsyncedAccountText(const UnsyncedAccountSummary &summary,
                                          const QList<UnsyncedAccountSummary> &summaries) const
{
    const Account &account = summary.account;
    const int count = static_cast<int>(summary.unsyncedCount);
    if (summary.isReplaced)
        return tr("%1 (deleted account): %Ln entry(s)", nullptr, count).arg(account.username);
    const auto sameNameCount =
        std::count_if(summaries.begin(), summaries.end(), [&account](const UnsyncedAccountSummary &other) {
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
    ui->serverEdit->setText(account.serverOrigin);
    ui->usernameEdit->setText(account.signedIn ? QString() : account.username);
    (account.signedIn ? ui->usernameEdit : ui->passwordEdit)->setFocus();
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
    if (busy)
        m_submitButton->setText(ui->signUpCheckBox->isChecked() ? tr("Creating Account…")
                                                                : tr("Signing In…"));
    else
        updateMode();
}

void SignInDialog::submit()
{
    const auto showFieldError = [this](QLineEdit *field, const QString &text) {
        showError(text);
        field->setFocus();
    };
    const QString origin = serverOriginFromText(ui->serverEdit->text());
    if (origin.isEmpty())
        return showFieldError(ui->serverEdit,
                              tr("Enter a server address, for example https://daybook.example.org."));
    const QString username = ui->usernameEdit->text().trimmed();
    if (username.isEmpty())
        return showFieldError(ui->usernameEdit, tr("Enter your username."));
    if (ui->passwordEdit->text().isEmpty())
        return showFieldError(ui->passwordEdit, tr("Enter your password."));
    const qsizetype length = ui->passwordEdit->text().toUcs4().size();
    if (length > maximumPasswordCodePoints ||
        (ui->signUpCheckBox->isChecked() && length < minimumPasswordCodePoints))
        return showFieldError(ui->passwordEdit, tr("The password must be between %1 and %2 characters long.")
                                                    .arg(locale().toString(minimumPasswordCodePoints),
                                                         locale().toString(maximumPasswordCodePoints)));
    ui->errorMessage->clear();
    if (requiresPlainHttpConsent(QUrl(origin)) && origin != m_allowedPlainHttpOrigin)
        return confirmPlainHttp(origin);
    setBusy(true);
    if (ui->signUpCheckBox->isChecked()) {
        const QString displayName = ui->displayNameEdit->text().trimmed();
        Q_EMIT signUpRequested(origin, username, ui->passwordEdit->text(),
                               displayName.isEmpty() ? username : displayName,
                               ui->keepInFileCheckBox->isChecked());
    } else {
        Q_EMIT signInRequested(origin, username, ui->passwordEdit->text(),
                               ui->keepInFileCheckBox->isChecked());
    }
}

} // namespace daybook
