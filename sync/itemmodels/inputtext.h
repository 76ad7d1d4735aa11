#pragma once

#include "sync/record/record.h"

namespace daybook {

/// Returns the exact text for the field \p name of \p record: numbers and dates in the default locale, times
/// in ISO 8601, sets with commas between their elements, and JSON. parseInput() restores the value.
QString inputText(const Record &record, const QString &name);

QVariantMap inputTexts(const Record &record); ///< inputText() for each field

/// Returns true if \p record no longer exists, and is known only to its editor.
inline bool isGone(const Record &record) { return record.deleted && !isUnsynced(record.sync.state); }
/// Returns the `syncState` of \p record for QML: the name() of its state, or `deleted`.
QString syncStateName(const Record &record);

/// Converts \p input like Field::fromVariant(), but also accepts the text of a line edit. Empty text removes
/// the value. Fails and names the field if the text is invalid or ambiguous.
Result<FieldValue> parseInput(const Field &field, const QVariant &input);

} // namespace daybook
