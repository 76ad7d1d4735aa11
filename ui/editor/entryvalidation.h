#pragma once

#include "models/tracker/tracker.h"

#include <variant>

namespace daybook {

/// Explains how to correct an invalid input.
struct FieldError
{
    QString field; ///< The name in entryCollection().
    QString text;
    QStringList suggestions{}; ///< Values that the user may have meant, formatted for the locale.
};

/// Returns an error that suggests the two \p meanings of \p text.
FieldError ambiguousValueError(const QString &text, const QStringList &meanings);

/// Converts \p text to a value of \p field.
std::variant<Decimal, FieldError> validateValue(const TrackerField &field, const QString &text,
                                                const QLocale &locale);

/// Returns \p entry with the optional fields in \p texts replaced, or the first error. The keys of \p texts
/// are names in entryCollection().
///
/// Characters that cannot be stored are removed. Text that is too long is rejected, not truncated.
std::variant<EntryFields, FieldError>
validateTexts(const EntryFields &entry, const QMap<QString, QString> &texts, const QLocale &locale);

/// Asks the user to confirm an unusual value.
struct ValueQuestion
{
    QString fieldKey; ///< Can be a TrackerField::replacedMeterKey().
    QString text;
    bool mayBeReplacement = false; ///< A meter reading has fallen.
};

/// Returns a question about the first value of \p entry that is probably a typing error, or that is below the
/// previous reading of a meter. \p preceding holds the previous entries of \p tracker, newest first.
std::optional<ValueQuestion> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                              const QList<Entry> &preceding, const QLocale &locale);

} // namespace daybook
