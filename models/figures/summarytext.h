#pragma once

#include "models/statistics/summary.h"

namespace daybook {

/// The translated text of a TrackerSummary.
struct SummaryText
{
    QString value;       ///< such as `124/79 mmHg`, `€842.30` or `2 of 3`; a dash if there are no entries
    QString when = {};   ///< such as `today`, `3 days ago` or `this month`
    QString line = {};   ///< both in one line for the sidebar, such as `124/79 mmHg · today`
    QString target = {}; ///< such as `€842.30 spent` or `2.3 kg to go`; can be empty
};

/// Describes \p summary, which belongs to the view \p tracker, according to the kind of that view.
SummaryText summaryOfKind(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale);
/// Returns the texts for \p value, with SummaryText::line made of \p value and \p when.
SummaryText summaryOf(const QString &value, const QString &when, const QString &target = {});
/// Describes only the age of TrackerSummary::latest, which must exist.
SummaryText lastEntrySummary(const TrackerSummary &summary, const QLocale &locale);
/// Describes TrackerSummary::total and its target. If they are not null, \p value and \p target replace the
/// texts for both.
SummaryText totalSummary(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale,
                         const QString &value = {}, const QString &target = {});

} // namespace daybook
