#pragma once

#include "sync/record/collection.h"

namespace daybook {

struct JsonValue;

// Limits for the fields of one record, which the server enforces.
constexpr qsizetype maximumFieldsBytes = coreRecordBytes; ///< unless Collection::maximumBytes is higher
constexpr int maximumFieldsDepth = 8;                     ///< the object `fields` is level 1
constexpr int maximumFieldsValues = 300;                  ///< JSON values on all levels

/// Converts the parsed JSON object \p object like decodeFields().
Result<Fields> fieldsFromJson(const Collection &collection, const JsonValue &object);

/// Checks the names of \p fields, maximumFieldCount and the limits above. Fails with
/// InvalidArgument.
Result<void> checkFieldLimits(const Collection &collection, const Fields &fields);

} // namespace daybook
