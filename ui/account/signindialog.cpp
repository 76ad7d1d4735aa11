#include "ui/account/signindialog.h"

#include "sync/core/serveraddress.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/widgetutils.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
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
      m_kept(new QWidget),
      m_export(createWrappingLabel()),
      m_server(new QLineEdit(account.serverOrigin)),
      m_serverWarning(new QLabel),
      m_signUp(new QCheckBox(tr("&Create a new account on this server"))),
      m_username(new QLineEdit(account.username)),
      m_displayName(new QLineEdit),
      m_password(new QLineEdit),
      m_keepInFile(new QCheckBox(tr("&Keep me signed in where this system has no keychain"))),
      m_error(new InlineMessage)
{
    setWindowTitle(tr("Sign in"));
    m_export->setObjectName(QStringLiteral("exportHintLabel"));
    m_server->setObjectName(QStringLiteral("serverEdit"));
    m_signUp->setObjectName(QStringLiteral("signUpCheckBox"));
    m_username->setObjectName(QStringLiteral("usernameEdit"));
    m_displayName->setObjectName(QStringLiteral("displayNameEdit"));
    m_password->setObjectName(QStringLiteral("passwordEdit"));
    m_keepInFile->setObjectName(QStringLiteral("keepInFileCheckBox"));
    m_server->setPlaceholderText(QStringLiteral("https://daybook.example.org"));
    m_serverWarning->setWordWrap(true);
    m_serverWarning->setText(
        tr("Without https:// everybody on the way to the server can read the password and the entries."));
    m_password->setEchoMode(QLineEdit::Password);
    m_export->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setupUi(hasLocalEntries);
    connect(m_signUp, &QCheckBox::toggled, this, &SignInDialog::updateMode);
    connect(m_server, &QLineEdit::textChanged, this, &SignInDialog::updatePlainHttpWarning);
    updateMode();
    updatePlainHttpWarning();
    (account.isLocalOnly() ? m_server : m_password)->setFocus();
}

void SignInDialog::setupUi(bool hasLocalEntries)
{
    const auto hint = [](const QString &text) {
        auto *label = new QLabel(text);
        label->setWordWrap(true);
        label->setForegroundRole(QPalette::PlaceholderText);
        return label;
    };
    // In a QFormLayout, a hidden word-wrapped label takes the height of another row.
    auto *grid = new QGridLayout(this);
    const auto addRow = [grid](QWidget *field, const QString &text) {
        auto *caption = new QLabel(text);
        caption->setBuddy(field);
        grid->addWidget(caption, grid->rowCount(), 0);
        grid->addWidget(field, grid->rowCount() - 1, 1);
        return caption;
    };
    const auto addField = [this, addRow](const QString &label, QLineEdit *field, const QString &name) {
        field->setAccessibleName(name);
        connect(field, &QLineEdit::textEdited, m_error, &InlineMessage::clear);
        return addRow(field, label);
    };
    const auto addAlone = [grid](QWidget *widget) { grid->addWidget(widget, grid->rowCount(), 1); };
    m_keptCaption = addRow(m_kept, tr("Waiting here"));
    m_keptCaption->setMinimumHeight(m_server->sizeHint().height()); // Align with the first button.
    grid->setAlignment(m_keptCaption, Qt::AlignTop);
    m_keptCaption->hide();
    m_kept->hide();
    addAlone(m_export);
    m_export->hide();
    addField(tr("&Server address"), m_server, tr("Server address"));
    addAlone(m_serverWarning);
    addAlone(m_signUp);
    addField(tr("&User name"), m_username, tr("User name"));
    m_displayNameCaption = addField(tr("&Display name"), m_displayName, tr("Display name"));
    addField(tr("&Password"), m_password, tr("Password"));
    addAlone(m_keepInFile);
    addAlone(hint(tr("The session is then kept in a file only you can read. Otherwise you sign in again at "
                     "the next start.")));
    if (hasLocalEntries) {
        QLabel *label = hint(tr("What you recorded without an account is not lost: it can move into this one "
                                "afterwards."));
        label->setObjectName(QStringLiteral("localEntriesHintLabel"));
        addAlone(label);
    }
    grid->addWidget(m_error, grid->rowCount(), 0, 1, 2);
    grid->setRowStretch(grid->rowCount(), 1); // Keep the buttons at the bottom.
    auto *buttons = new QDialogButtonBox;
    m_submit = buttons->addButton(tr("Sign in"), QDialogButtonBox::AcceptRole);
    m_submit->setObjectName(QStringLiteral("signInButton"));
    buttons->addButton(QDialogButtonBox::Cancel); // Add it last, or Tab skips it.
    grid->addWidget(buttons, grid->rowCount(), 0, 1, 2);
    connect(buttons, &QDialogButtonBox::accepted, this, &SignInDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void SignInDialog::updateMode()
{
    const bool signUp = m_signUp->isChecked();
    m_submit->setText(signUp ? tr("Create account") : tr("Sign in"));
    m_displayName->setVisible(signUp);
    m_displayNameCaption->setVisible(signUp);
    m_error->clear();
    growToFit(*this);
}

void SignInDialog::updatePlainHttpWarning()
{
    const QUrl url(serverOriginFromText(m_server->text()));
    m_serverWarning->setVisible(requiresPlainHttpConsent(url));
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
    box->setInformativeText(m_serverWarning->text());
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
    m_error->showError(text);
    growToFit(*this);
}

void SignInDialog::setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &summaries)
{
    delete m_kept->layout();
    qDeleteAll(m_kept->findChildren<QWidget *>());
    auto *column = new QVBoxLayout(m_kept);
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
        const QString owner = accountName(summary, summaries);
        auto *button =
            addButton(summary.unsyncedCount == 1
                          ? tr("1 entry of %1").arg(owner)
                          : tr("%1 entries of %2").arg(locale().toString(summary.unsyncedCount), owner));
        button->setObjectName(QStringLiteral("keptWorkButton"));
        if (summary.isReplaced) {
            connect(button, &QPushButton::clicked, this, &SignInDialog::showExportHint);
        } else {
            button->setToolTip(plainToolTip(
                tr("Sign in as %1 at %2 to sync them").arg(account.username, account.serverOrigin)));
            connect(button, &QPushButton::clicked, this, [this, account] { selectAccount(account); });
        }
        commands += summary.exportCommand;
    }
    m_cannotSignIn = addButton(tr("Cannot sign in any more?"));
    m_cannotSignIn->setObjectName(QStringLiteral("cannotSignInButton"));
    m_cannotSignIn->setFlat(true);
    connect(m_cannotSignIn, &QPushButton::clicked, this, &SignInDialog::showExportHint);
    m_export->setText(
        tr("If an account or its server is no more, a terminal can still write its entries to a "
           "file, which you can import into another account:") +
        QLatin1Char('\n') + commands.join(QLatin1Char('\n')));
    m_export->hide();
    m_keptCaption->setVisible(!summaries.isEmpty());
    m_kept->setVisible(!summaries.isEmpty());
    growToFit(*this);
}

QString SignInDialog::accountName(const UnsyncedAccountSummary &summary,
                                  const QList<UnsyncedAccountSummary> &summaries) const
{
    const Account &account = summary.account;
    if (summary.isReplaced)
        return tr("%1, an account that is no more").arg(account.username);
    const auto sameNameCount =
        std::count_if(summaries.begin(), summaries.end(), [&account](const UnsyncedAccountSummary &other) {
            return other.account.username == account.username;
        });
    return sameNameCount > 1 ? tr("%1 at %2").arg(account.username, account.serverOrigin) : account.username;
}

void SignInDialog::showExportHint()
{
    m_export->show();
    m_export->setFocus();
    m_cannotSignIn->hide();
    growToFit(*this);
}

void SignInDialog::setLastAccount(const Account &account)
{
    if (account.isLocalOnly() || !m_server->text().isEmpty())
        return;
    m_server->setText(account.serverOrigin);
    m_username->setText(account.signedIn ? QString() : account.username);
    (account.signedIn ? m_username : m_password)->setFocus();
}

void SignInDialog::selectAccount(const Account &account)
{
    m_signUp->setChecked(false);
    m_server->setText(account.serverOrigin);
    m_username->setText(account.username);
    m_password->setFocus();
}

void SignInDialog::setBusy(bool busy)
{
    m_submit->setEnabled(!busy);
    if (busy)
        m_submit->setText(m_signUp->isChecked() ? tr("Creating account…") : tr("Signing in…"));
    else
        updateMode();
}

void SignInDialog::submit()
{
    const auto showFieldError = [this](QLineEdit *field, const QString &text) {
        showError(text);
        field->setFocus();
    };
    const QString origin = serverOriginFromText(m_server->text());
    if (origin.isEmpty())
        return showFieldError(m_server,
                              tr("Type the address of a server, such as https://daybook.example.org."));
    const QString username = m_username->text().trimmed();
    if (username.isEmpty())
        return showFieldError(m_username, tr("Type your user name."));
    if (m_password->text().isEmpty())
        return showFieldError(m_password, tr("Type your password."));
    const qsizetype length = m_password->text().toUcs4().size();
    if (length > maximumPasswordCodePoints || (m_signUp->isChecked() && length < minimumPasswordCodePoints))
        return showFieldError(m_password, tr("A password has %1 to %2 characters.")
                                              .arg(locale().toString(minimumPasswordCodePoints),
                                                   locale().toString(maximumPasswordCodePoints)));
    m_error->clear();
    if (requiresPlainHttpConsent(QUrl(origin)) && origin != m_allowedPlainHttpOrigin)
        return confirmPlainHttp(origin);
    setBusy(true);
    if (m_signUp->isChecked()) {
        const QString displayName = m_displayName->text().trimmed();
        Q_EMIT signUpRequested(origin, username, m_password->text(),
                               displayName.isEmpty() ? username : displayName, m_keepInFile->isChecked());
    } else {
        Q_EMIT signInRequested(origin, username, m_password->text(), m_keepInFile->isChecked());
    }
}

} // namespace daybook
