#pragma once

#include "models/entry/entry.h"

#include <variant>

namespace daybook {

/// Identifies an invalid form field and explains how to correct it.
struct FieldError
{
    QString field; ///< The name in entryCollection().
    QString text;
    QStringList suggestions{}; ///< Values that the user may have meant, formatted for the locale.
};

/// The unvalidated contents of an entry form.
struct EntryInput
{
    QString value;
    Result<OffsetDateTime> recordedAt;
    QMap<QString, QString> optionalFields; ///< The text of the other input fields, by field name.
};

/// Converts \p input to entry fields, or returns the first error.
///
/// Characters that cannot be stored are removed. Text that is too long is rejected, not truncated.
std::variant<EntryFields, FieldError> validateEntry(const EntryInput &input, const QLocale &locale);

} // namespace daybook
