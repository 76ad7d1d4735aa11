#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"

#include <variant>

namespace daybook {

/// Identifies an invalid form field and explains how to correct it.
struct FieldError
{
    EntryField field;
    QString text;
    QStringList suggestions{}; ///< Values that the user may have meant, formatted for the locale.
};

/// The unvalidated contents of an entry form.
struct EntryInput
{
    QString value;
    Result<OffsetDateTime> recordedAt;
    QString category;
    QString note;
};

/// Converts \p input to entry fields, or returns the first error.
///
/// Characters that cannot be stored are removed. Text that is too long is rejected, not truncated.
std::variant<EntryFields, FieldError> validateEntry(const EntryInput &input, const QLocale &locale);

} // namespace daybook
