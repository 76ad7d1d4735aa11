#pragma once

#include "tests/support/testtrackers.h"

namespace daybook {

/// Returns the values of an entry that has \p thousandths in the field `value`.
inline EntryValues valuesInThousandths(qint64 thousandths)
{
    return {{QStringLiteral("value"), Quantity(*Decimal::fromThousandths(thousandths), {})}};
}

/// Returns an entry with \p value in the field `value`, recorded \p after 2026-01-13T17:00+09:00. A null
/// \p trackerId selects defaultTracker().
inline EntryFields fieldsWith(qint64 value, const QString &note = {}, const RecordId &trackerId = {},
                              Milliseconds after = {})
{
    static const RecordId defaultId = defaultTracker().id;
    const Instant start = fromEpochMilliseconds(1'768'291'200'000);
    return {trackerId.isNull() ? defaultId : trackerId,
            OffsetDateTime{start + after, std::chrono::minutes(540)}, valuesInThousandths(value * 1000),
            note};
}

/// Returns the number in the field `value` of \p entry.
inline Decimal storedValue(const Fields &entry)
{
    return EntryFields::from(entry).value(QStringLiteral("value")).value().number;
}

} // namespace daybook
