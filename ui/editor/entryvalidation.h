#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"

#include <variant>

namespace daybook {

/// Which field of a form cannot be taken, and the sentence that says why and what to do.
struct FieldError
{
    EntryField field;
    QString text;
    QStringList suggestions{}; ///< what the value may be meant to be, as it is to be written
};

/// What stands in a form, as it was typed or pasted.
struct EntryInput
{
    QString value;
    Result<OffsetDateTime> recordedAt;
    QString category;
    QString note;
};

/// The fields of an entry out of a form. Characters that can never be stored are left out; a text that is too
/// long is refused, not cut.
std::variant<EntryFields, FieldError> validateEntry(const EntryInput &input, const QLocale &locale);

} // namespace daybook
