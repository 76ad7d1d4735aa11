#pragma once

#include <DaybookSync/Collection>

namespace daybook {

/// Returns \p fields as a JSON object in canonical form: no whitespace, members in ascending order, times in
/// RFC 3339, and decimals without exponents or trailing zeros.
DAYBOOKSYNC_EXPORT QByteArray encodeFields(const Fields &fields);
/// Returns \p value as JSON in the form of encodeFields().
DAYBOOKSYNC_EXPORT QByteArray encodeFieldValue(const FieldValue &value);

/// Parses the JSON object \p json. Members that are null or empty text are omitted.
///
/// The values are not validated. \p collection only decides which strings are times, so a field that it does
/// not describe is encoded again without loss. Fails with InvalidArgument if \p json is not an object.
DAYBOOKSYNC_EXPORT Result<Fields> decodeFields(const Collection &collection, const QByteArray &json);
/// Parses a JSON array of objects, each like decodeFields().
DAYBOOKSYNC_EXPORT Result<QList<Fields>> decodeFieldsList(const Collection &collection,
                                                          const QByteArray &json);

/// Validates \p fields for saving, including their size, and returns them with each JsonText in canonical
/// form. The error names the field.
DAYBOOKSYNC_EXPORT Result<Fields> prepareFields(const Collection &collection, const Fields &fields);

} // namespace daybook
