#pragma once

#include "models/checks/checkedentry.h"

namespace daybook {

/// The most characters of an invalid input that an error message quotes.
constexpr qsizetype maxQuotedInputLength = 40;

/// Explains how to correct an invalid input.
struct FieldError
{
    QString text;
    QStringList suggestions{}; ///< Values that the user may have meant, formatted for the locale.
    QString field = QStringLiteral("values"); ///< The name in entryCollection().
};

/// Returns an error that suggests the two \p meanings of \p text.
FieldError ambiguousValueError(const QString &text, const QStringList &meanings);

/// Converts \p text to a value of \p field. The \p following fields of the tracker determine whether
/// slashDivides().
Result<Quantity, FieldError> validateValue(const TrackerField &field, const QString &text,
                                           const QLocale &locale, const QList<TrackerField> &following = {});

/// Returns \p entry with the optional fields in \p texts replaced, or the first error. The keys of \p texts
/// are names in entryCollection().
///
/// Characters that cannot be stored are removed. Text that is too long is rejected, not truncated. The limit
/// of the note depends on \p tracker, and also applies to an unchanged note.
Result<EntryFields, FieldError> validateTexts(const EntryFields &entry, const QMap<QString, QString> &texts,
                                              const QLocale &locale, const Tracker &tracker = {});

/// Explains why \p name is too long for a tracker. Returns an empty string if it is not.
QString trackerNameProblem(const QString &name);

/// Explains \p error, which is a result of checkEntry().
QString entryErrorText(const Error &error);

} // namespace daybook
