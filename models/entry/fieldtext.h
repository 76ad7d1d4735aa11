#pragma once

#include "models/entry/entry.h"

#include <QLocale>

namespace daybook {

/// Returns the fields of entryCollection() from `label` on. They are optional, and independent of the
/// tracker.
///
/// The editors, the command line and the file formats iterate over this list, so they need no code for a new
/// field of type Text or Decimal.
const QList<Field> &additionalEntryFields();

/// Returns the translated title of the entry field \p name, or \p name itself if the field has no title.
QString fieldTitle(const QString &name);

/// Formats \p value for an input field, a file or the command line. \p locale applies only to decimals.
/// Returns an empty string if the value is absent.
QString formatFieldValue(const FieldValue &value, const QLocale &locale = QLocale::c());

/// Returns the start of \p note with an ellipsis if it is longer than an ordinary note. Lists show this text,
/// so that their speed does not depend on the length of an entry.
QString noteExcerpt(const QString &note);

/// Converts \p text to a value of the optional \p field. Empty text yields an absent value.
///
/// Fails with InvalidText if the text is too long, and with InvalidValue if a decimal is invalid. The text
/// for a JSON field must be an object.
Result<FieldValue> parseFieldValue(const Field &field, const QString &text,
                                   const QLocale &locale = QLocale::c());

} // namespace daybook
