#include "ui/account/addcomputerdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <DaybookSync/ServerAddress>

#include <QClipboard>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

AddComputerDialog::AddComputerDialog(const Invitation &link, QWidget *parent) : QDialog(parent)
{
    setWindowTitle(tr("Add Computer"));
    QLabel *instructions = createWrappingLabel(
        tr("On the other computer, choose Account > Sign In, paste this link, and enter your "
           "password. The link contains no password, so you can send it by email."));
    auto *linkEdit = new QPlainTextEdit(link.link());
    linkEdit->setObjectName(u"linkEdit"_s);
    linkEdit->setAccessibleName(tr("Link"));
    linkEdit->setTextInteractionFlags(Qt::TextSelectableByKeyboard | Qt::TextSelectableByMouse);
    linkEdit->setTabChangesFocus(true);
    linkEdit->setWordWrapMode(QTextOption::WrapAnywhere);
    linkEdit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    linkEdit->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The default hint is too tall.
    linkEdit->setMinimumHeight(linkEdit->fontMetrics().lineSpacing() * 4);

    auto *addressWarning = new InlineMessage(this);
    addressWarning->setObjectName(u"addressWarning"_s);
    if (hasLoopbackHost(QUrl(link.server)))
        addressWarning->showError(
            tr("This address works only on this computer. Start the server with “daybook-server "
               "serve --home”, and paste its link into Account > Change Server Address."));
    auto *message = new InlineMessage(this);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton *copyButton = buttons->addButton(tr("Copy &Link"), QDialogButtonBox::ActionRole);
    buttons->setFocusProxy(nullptr); // Otherwise, Tab skips Close.
    copyButton->setObjectName(u"copyLinkButton"_s);
    connect(copyButton, &QPushButton::clicked, this, [this, message, link] {
        QGuiApplication::clipboard()->setText(link.link());
        message->showSuccess(tr("The link was copied."));
        growToFit(*this);
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QVBoxLayout(this);
    layout->addWidget(instructions);
    layout->addWidget(linkEdit, 1);
    layout->addWidget(addressWarning);
    layout->addWidget(message);
    layout->addWidget(buttons);
    copyButton->setDefault(true);
    copyButton->setFocus();
    resizeInCharacters(*this, 95, 12);
    growToFit(*this);
}

} // namespace daybook
