#pragma once

#include "sync/record/collection.h"

namespace daybook {

struct JsonValue;

// Limits for the nested fields of one record (see Collection::nestedFields()), which the server enforces.
constexpr qsizetype maximumFieldsBytes = 16 * 1024; ///< length of the canonical JSON
constexpr int maximumFieldsDepth = 8;               ///< the object `fields` is level 1
constexpr int maximumFieldsValues = 300;            ///< JSON values on all levels

/// Returns \p fields as a JSON object in canonical form: no whitespace, members in ascending order, times in
/// RFC 3339, and decimals without exponents or trailing zeros.
QByteArray encodeFields(const Fields &fields);
/// Returns \p value as JSON in the form of encodeFields().
QByteArray encodeFieldValue(const FieldValue &value);

/// Converts the JSON object \p object. Members that are null or empty text are omitted.
///
/// The values are not validated. \p collection only decides which strings are times, so a field that it does
/// not describe is encoded again without loss. Fails with InvalidArgument if \p object is not an object.
Result<Fields> fieldsFromJson(const Collection &collection, const JsonValue &object);
/// Parses \p json and calls fieldsFromJson().
Result<Fields> decodeFields(const Collection &collection, const QByteArray &json);

/// Checks the names of the nested fields in \p fields, maximumFieldCount and the limits above. Fails with
/// InvalidArgument.
Result<void> checkFieldLimits(const Collection &collection, const Fields &fields);

/// Validates \p fields for saving, and returns them with each JsonText in canonical form.
Result<Fields> prepareFields(const Collection &collection, const Fields &fields);

} // namespace daybook
