#pragma once

#include <DaybookSync/AccountError>

class QDialog;
class QLineEdit;

namespace daybook {

class InlineMessage;

/// A translated error message for an account dialog, and the input field that caused the error.
struct FormError
{
    using Field = AccountError::Field;

    QString text;
    Field field = Field::None;
};

/// Shows the error \p text in \p message below \p field, and focuses the field. If \p field is null, the
/// message appears above the buttons.
///
/// \p dialog must have a grid layout with an empty row below each field and above the last row.
void showFormError(QDialog &dialog, InlineMessage &message, const QString &text, QLineEdit *field = nullptr);

/// The minimum length applies only to a new password.
enum class PasswordKind { Existing, New };

/// Returns an error message if the server would reject the length of \p password, otherwise an empty string.
QString passwordLengthError(const QString &password, PasswordKind kind);
/// Returns an error message if \p confirmation differs from \p password, otherwise an empty string.
QString passwordConfirmationError(const QString &password, const QString &confirmation);

} // namespace daybook
