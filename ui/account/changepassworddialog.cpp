#include "ui/account/changepassworddialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

ChangePasswordDialog::ChangePasswordDialog(QWidget *parent)
    : QDialog(parent),
      m_revocationNotice(createWrappingLabel()),
      m_message(new InlineMessage(this))
{
    setWindowTitle(tr("Change Password"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    auto *grid = new QGridLayout(this);
    const auto addField = [this, grid](int row, const QString &text, const char *name) {
        auto *edit = new QLineEdit;
        edit->setObjectName(QLatin1StringView(name));
        edit->setEchoMode(QLineEdit::Password);
        grid->addWidget(createBuddyLabel(text, edit), row, 0);
        grid->addWidget(edit, row, 1);
        connect(edit, &QLineEdit::textEdited, m_message, &InlineMessage::clear);
        return edit;
    };
    m_currentEdit = addField(0, tr("C&urrent password:"), "currentPasswordEdit");
    m_newEdit = addField(2, tr("&New password:"), "newPasswordEdit");
    m_confirmationEdit = addField(4, tr("Con&firm password:"), "confirmationEdit");

    QLabel *hint = createHintLabel(
        tr("Your other devices will be signed out. They keep their unsynced changes until you sign "
           "in again. Read-only API tokens from other devices will be revoked."));
    grid->addWidget(hint, 6, 0, 1, 2);
    m_revocationNotice->setObjectName(u"revocationNotice"_s);
    grid->addWidget(m_revocationNotice, 7, 0, 1, 2);
    grid->setRowStretch(7, 1);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    m_submitButton = buttons->button(QDialogButtonBox::Ok);
    m_submitButton->setObjectName(u"changePasswordButton"_s);
    grid->addWidget(buttons, 9, 0, 1, 2);
    connect(buttons, &QDialogButtonBox::accepted, this, &ChangePasswordDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    setBusy(false);
}

void ChangePasswordDialog::showError(const FormError &error)
{
    setBusy(false);
    QLineEdit *edit = nullptr;
    if (error.field == FormError::Field::CurrentPassword)
        edit = m_currentEdit;
    else if (error.field == FormError::Field::Password)
        edit = m_newEdit;
    showFormError(*this, *m_message, error.text, edit);
    if (edit)
        edit->selectAll();
}

void ChangePasswordDialog::setRevocationNotice(const QString &text)
{
    m_revocationNotice->setText(text);
    growToFit(*this);
}

void ChangePasswordDialog::submit()
{
    const QString password = m_newEdit->text();
    if (m_currentEdit->text().isEmpty())
        return showError({tr("Enter your current password."), FormError::Field::CurrentPassword});
    if (const QString error = passwordLengthError(password, PasswordKind::New); !error.isEmpty())
        return showError({error, FormError::Field::Password});
    if (const QString error = passwordConfirmationError(password, m_confirmationEdit->text());
        !error.isEmpty())
        return showFormError(*this, *m_message, error, m_confirmationEdit);
    m_message->clear();
    setBusy(true);
    Q_EMIT changeRequested(m_currentEdit->text(), password);
}

void ChangePasswordDialog::setBusy(bool busy)
{
    m_submitButton->setEnabled(!busy);
    m_submitButton->setText(busy ? tr("Changing Password…") : tr("Change Password"));
}

} // namespace daybook
