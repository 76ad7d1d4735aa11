#include "ui/account/formutils.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/screenfitter.h"

#include <DaybookSync/Account>

#include <QCoreApplication>
#include <QDialog>
#include <QGridLayout>
#include <QLineEdit>

namespace daybook {

void showFormError(QDialog &dialog, InlineMessage &message, const QString &text, QLineEdit *field)
{
    auto *grid = qobject_cast<QGridLayout *>(contentsLayout(dialog));
    grid->removeWidget(&message);
    if (field) {
        int row = 0;
        int column = 0;
        int span = 0;
        grid->getItemPosition(grid->indexOf(field), &row, &column, &span, &span);
        grid->addWidget(&message, row + 1, column);
        field->setFocus();
    } else {
        grid->addWidget(&message, grid->rowCount() - 2, 0, 1, grid->columnCount());
    }
    message.showError(text);
    growToFit(dialog);
}

QString passwordLengthError(const QString &password, PasswordKind kind)
{
    const qsizetype length = password.normalized(QString::NormalizationForm_C).toUcs4().size();
    const bool isTooShort = kind == PasswordKind::New && length < minimumPasswordCodePoints;
    if (!isTooShort && length <= maximumPasswordCodePoints)
        return {};
    return QCoreApplication::translate("PasswordError",
                                       "The password must be between %L1 and %L2 characters long.")
        .arg(minimumPasswordCodePoints)
        .arg(maximumPasswordCodePoints);
}

QString passwordConfirmationError(const QString &password, const QString &confirmation)
{
    if (password == confirmation)
        return {};
    return QCoreApplication::translate("PasswordError",
                                       "The passwords do not match. Enter the same password in both fields.");
}

} // namespace daybook
