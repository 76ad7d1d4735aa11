#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// The credentials of the benchmark account.
inline const QString sampleUsername = QStringLiteral("bench");
inline const QString samplePassword = QStringLiteral("correct horse battery staple");

/// Returns realistic entry fields that are derived from \p number.
inline EntryFields sampleFields(int number, Instant now)
{
    return {*Decimal::fromThousandths(60'000 + number % 20'000), withLocalOffset(now),
            QStringLiteral("category %1").arg(number % 12),
            QStringLiteral("measured in the morning, number %1").arg(number)};
}

} // namespace daybook
