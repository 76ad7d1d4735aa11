#pragma once

#include "tests/support/testtrackers.h"

namespace daybook {

/// The credentials of the benchmark account.
inline const QString sampleUsername = QStringLiteral("bench");
inline const QString samplePassword = QStringLiteral("correct horse battery staple");

/// Returns the trackers of the sample entries.
inline const QList<Tracker> &sampleTrackers()
{
    static const QList<Tracker> trackers = [] {
        QList<Tracker> list;
        while (list.size() < 12)
            list += testtrackers::simple(qPrintable(QStringLiteral("tracker %1").arg(list.size())));
        return list;
    }();
    return trackers;
}

/// Returns realistic entry fields that are derived from \p number.
inline EntryFields sampleFields(int number, Instant now)
{
    return {sampleTrackers().at(number % sampleTrackers().size()).id,
            withLocalOffset(now),
            {{QStringLiteral("value"), {*Decimal::fromThousandths(60'000 + number % 20'000), {}}}},
            QStringLiteral("measured in the morning, number %1").arg(number)};
}

/// Returns sampleFields() after the check that precedes each save.
inline CheckedEntry sampleEntry(int number, Instant now)
{
    return *checkEntry(sampleFields(number, now), sampleTrackers().at(number % sampleTrackers().size()));
}

} // namespace daybook
