#pragma once

#include "sync/record/collection.h"

/// \file
/// Converts Fields to and from JSON without loss, for exports and for values that are nested in a
/// Field::Json.

namespace daybook {

/// Returns \p fields as a JSON object in canonical form: no whitespace, members in ascending order, times in
/// RFC 3339, and decimals without exponents or trailing zeros.
QByteArray encodeFields(const Fields &fields);
/// Returns \p value as JSON in the form of encodeFields().
QByteArray encodeFieldValue(const FieldValue &value);

/// Parses the JSON object \p json. Members that are null or empty text are omitted.
///
/// The values are not validated. \p collection only decides which strings are times, so a field that it does
/// not describe is encoded again without loss. Fails with InvalidArgument if \p json is not an object.
Result<Fields> decodeFields(const Collection &collection, const QByteArray &json);
/// Parses a JSON array of objects, each like decodeFields().
Result<QList<Fields>> decodeFieldsList(const Collection &collection, const QByteArray &json);

/// Validates \p fields for saving, including their size, and returns them with each JsonText in canonical
/// form. The error names the field.
Result<Fields> prepareFields(const Collection &collection, const Fields &fields);

} // namespace daybook
