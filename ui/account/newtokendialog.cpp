#include "ui/account/newtokendialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/controls.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>

namespace daybook {

using namespace Qt::StringLiterals;

NewTokenDialog::NewTokenDialog(QWidget *parent)
    : QDialog(parent),
      m_nameEdit(new QLineEdit(this)),
      m_addOnlyButton(new QRadioButton(tr("&Add-only: can add readings, but cannot read them"), this)),
      m_message(new InlineMessage(this))
{
    setWindowTitle(tr("New API Token"));
    m_nameEdit->setObjectName(u"nameEdit"_s);
    m_nameEdit->setPlaceholderText(tr("For example, Bathroom scale"));
    m_addOnlyButton->setChecked(true);
    auto *readOnlyButton =
        new QRadioButton(tr("&Read-only: can read all of your data, but cannot change it"));
    readOnlyButton->setObjectName(u"readOnlyButton"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    m_submitButton = buttons->button(QDialogButtonBox::Ok);
    m_submitButton->setObjectName(u"createButton"_s);

    auto *grid = new QGridLayout(this);
    grid->addWidget(createBuddyLabel(tr("&Name:"), m_nameEdit), 0, 0);
    grid->addWidget(m_nameEdit, 0, 1);
    grid->addWidget(new QLabel(tr("Access:")), 2, 0);
    grid->addWidget(m_addOnlyButton, 2, 1);
    grid->addWidget(readOnlyButton, 3, 1);
    grid->setRowStretch(4, 1);
    grid->addWidget(buttons, 6, 0, 1, 2);

    connect(m_nameEdit, &QLineEdit::textEdited, m_message, &InlineMessage::clear);
    connect(buttons, &QDialogButtonBox::accepted, this, &NewTokenDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    setBusy(false);
}

void NewTokenDialog::showError(const FormError &error)
{
    setBusy(false);
    QLineEdit *edit = error.field == FormError::Field::TokenName ? m_nameEdit : nullptr;
    showFormError(*this, *m_message, error.text, edit);
}

void NewTokenDialog::submit()
{
    const QString name = m_nameEdit->text().trimmed();
    if (name.isEmpty())
        return showError(
            {tr("Enter a name that identifies the sensor or script."), FormError::Field::TokenName});
    m_message->clear();
    setBusy(true);
    Q_EMIT createRequested(name, m_addOnlyButton->isChecked() ? AccessScope::AddOnly : AccessScope::ReadOnly);
}

void NewTokenDialog::setBusy(bool busy)
{
    m_submitButton->setEnabled(!busy);
    m_submitButton->setText(busy ? tr("Creating Token…") : tr("Create Token"));
}

} // namespace daybook
