#include "ui/account/tokensecretdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

TokenSecretDialog::TokenSecretDialog(const NewApiToken &token, const QString &command, QWidget *parent)
    : QDialog(parent)
{
    setWindowTitle(tr("API Token Created"));
    const QFont fixedFont = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    QLabel *warning = createWrappingLabel(
        tr("Copy the token “%1” now, because it cannot be shown again. Keep it as secret as a "
           "password.")
            .arg(token.credential.name));
    auto *secretEdit = new QLineEdit(token.secret);
    secretEdit->setObjectName(u"secretEdit"_s);
    secretEdit->setAccessibleName(tr("API token"));
    secretEdit->setReadOnly(true);
    secretEdit->setFont(fixedFont);
    secretEdit->setCursorPosition(0);

    QLabel *explanation = createWrappingLabel();
    if (token.credential.scope == AccessScope::AddOnly)
        explanation->setText(
            tr("This command adds a reading to the tracker Weight. Repeating it adds nothing, so use a new "
               "Idempotency-Key for each reading."));
    else
        explanation->setText(tr("This command downloads the first page of your data."));
    auto *commandEdit = new QPlainTextEdit(command);
    commandEdit->setObjectName(u"commandEdit"_s);
    commandEdit->setAccessibleName(tr("Example command"));
    commandEdit->setTextInteractionFlags(Qt::TextSelectableByKeyboard | Qt::TextSelectableByMouse);
    commandEdit->setTabChangesFocus(true);
    commandEdit->setFont(fixedFont);
    commandEdit->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The default hint is too tall.

    auto *message = new InlineMessage;
    const auto createCopyButton = [this, message](const char *name, const QString &label, const QString &text,
                                                  const QString &confirmation) {
        auto *button = new QPushButton(label);
        button->setObjectName(QLatin1StringView(name));
        connect(button, &QPushButton::clicked, this, [this, message, text, confirmation] {
            QGuiApplication::clipboard()->setText(text);
            message->showSuccess(confirmation);
            growToFit(*this);
        });
        return button;
    };
    QPushButton *copySecretButton =
        createCopyButton("copySecretButton", tr("Copy &Token"), token.secret, tr("The token was copied."));
    QPushButton *copyCommandButton =
        createCopyButton("copyCommandButton", tr("Copy Co&mmand"), command, tr("The command was copied."));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *grid = new QGridLayout(this);
    grid->addWidget(warning, 0, 0, 1, 2);
    grid->addWidget(secretEdit, 1, 0);
    grid->addWidget(copySecretButton, 1, 1);
    grid->setRowMinimumHeight(2, fontMetrics().height() / 2);
    grid->addWidget(explanation, 3, 0, 1, 2);
    grid->addWidget(commandEdit, 4, 0);
    grid->addWidget(copyCommandButton, 4, 1, Qt::AlignTop);
    grid->setRowStretch(4, 1);
    grid->addWidget(message, 5, 0, 1, 2);
    grid->addWidget(buttons, 6, 0, 1, 2);

    copySecretButton->setDefault(true); // A repeated Enter must not close the dialog and lose the token.
    copySecretButton->setFocus();
    resizeInCharacters(*this, 130, 18);
}

} // namespace daybook
