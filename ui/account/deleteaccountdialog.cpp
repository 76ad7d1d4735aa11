#include "ui/account/deleteaccountdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/account/formutils.h"
#include "ui/widgets/controls.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

DeleteAccountDialog::DeleteAccountDialog(const Account &account, QWidget *parent)
    : QDialog(parent),
      m_passwordEdit(new QLineEdit(this)),
      m_message(new InlineMessage(this))
{
    setWindowTitle(tr("Delete Account"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    auto *grid = new QGridLayout(this);
    QLabel *explanation = createWrappingLabel(
        tr("This permanently deletes the account “%1” and all of its entries from %2. It cannot be undone.")
            .arg(account.username, account.serverOrigin) +
        "\n\n"_L1 +
        tr("All devices are signed out. Each computer keeps its copy, including unsynced changes, until you "
           "remove it. To keep using your entries, export them first."));
    grid->addWidget(explanation, 0, 0, 1, 2);

    m_passwordEdit->setObjectName(u"passwordEdit"_s);
    m_passwordEdit->setEchoMode(QLineEdit::Password);
    grid->addWidget(createBuddyLabel(tr("&Password:"), m_passwordEdit), 1, 0);
    grid->addWidget(m_passwordEdit, 1, 1);
    grid->setRowStretch(3, 1);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    m_deleteButton = buttons->button(QDialogButtonBox::Ok);
    m_deleteButton->setText(tr("Delete Account"));
    m_deleteButton->setObjectName(u"deleteAccountButton"_s);
    grid->addWidget(buttons, 4, 0, 1, 2);
    connect(m_passwordEdit, &QLineEdit::textEdited, m_message, &InlineMessage::clear);
    connect(buttons, &QDialogButtonBox::accepted, this, &DeleteAccountDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void DeleteAccountDialog::showError(const QString &text)
{
    m_deleteButton->setEnabled(true);
    showFormError(*this, *m_message, text, m_passwordEdit);
}

void DeleteAccountDialog::submit()
{
    if (m_passwordEdit->text().isEmpty())
        return showError(tr("Enter your password."));
    m_message->clear();
    m_deleteButton->setEnabled(false);
    Q_EMIT deletionRequested(m_passwordEdit->text());
}

} // namespace daybook
