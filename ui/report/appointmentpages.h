#pragma once

#include "models/subjects/medication/dosechanges.h"
#include "ui/report/report.h"
#include "ui/widgets/pagelayout.h"

#include <QCoreApplication>

namespace daybook {

class ChartData;

/// The part of a report for one person's drugs and health measurements: an overview, followed by the details.
///
/// The overview gets smaller charts and figures until it fits on one page. If it still does not fit, it
/// continues on the next page.
class AppointmentPages
{
    Q_DECLARE_TR_FUNCTIONS(AppointmentPages)

public:
    /// Removes the drugs and the health measurements from \p sections, and groups them by Tracker::person.
    /// Plain measurements, such as a temperature, join them. A single measurement stays in \p sections.
    static QList<AppointmentPages> takeFrom(QList<ReportSection> &sections);

    QString title() const;
    DateRange range() const; ///< covers all trackers
    /// Returns the first statistics that are filtered by a label, or else the first statistics.
    const TrackerStatistics &labeledStatistics() const;

    /// Adds the overview and the details to the last page of \p layout, which has the header.
    void addTo(PageLayout &layout, bool includesNotes, const QLocale &locale, const Progress &progress) const;

private:
    struct Density;

    bool hasSeveralTrackers() const;
    QList<TrackerStatistics> drugs() const;
    QList<DoseChange> changesIn(const ChartData &chart, const QLocale &locale) const;
    void addOverview(PageLayout &layout, const Density &density, const QLocale &locale) const;

    QList<ReportSection> m_sections;
};

} // namespace daybook
