#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Returns a title such as `December 2026`, `2026`, `Dec 21 – Dec 27, 2026` or `All Time`.
QString periodText(const Period &period, const QLocale &locale = {});
/// Returns a text such as `today`, `this week` or `last 30 days` for \p period, which contains today.
QString runningPeriodText(const Period &period);
/// Returns a short name for the days of \p bucket, such as `November`.
QString bucketName(const Bucket &bucket, QDate today, const QLocale &locale);
/// Formats \p days so that a common month appears once, as in `Dec 21–27` and `21–27 Dec`. Shows the years
/// only if they differ.
QString shortDayRange(const DateRange &days, const QLocale &locale);
/// Formats \p day with its year, unless that is the year of \p today.
QString dateText(QDate day, QDate today, const QLocale &locale);

/// Returns a text such as `yesterday` or `3 days ago`, or the date of an older \p day.
QString ageText(QDate day, QDate today, const QLocale &locale);
/// Returns the day and the time of an entry, such as `yesterday, 08:44`.
QString entryAgeText(const EntryTime &recordedAt, QDate today, const QLocale &locale = {});

QString periodCountText(PeriodUnit unit, qint64 count); ///< such as `3 weeks`

} // namespace daybook
