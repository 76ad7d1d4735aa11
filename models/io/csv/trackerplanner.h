#pragma once

#include "models/io/csv/seriesbuilder.h"
#include "models/io/importtypes.h"

namespace daybook {

/// The tracker that receives a series.
struct SeriesTarget
{
    QString trackerKey;
    QStringList keys; ///< the TrackerField::key for each field of the series; empty for the primary field
    QStringList units = {}; ///< the Quantity::unit for each field; can be empty if no value is converted
};

/// Chooses an existing or a new tracker for each series of a file, and adds the fields that it lacks.
class TrackerPlanner
{
    Q_DECLARE_TR_FUNCTIONS(TrackerPlanner)

public:
    TrackerPlanner(const TrackerList &trackers, const ImportOptions &options)
        : m_trackers(trackers),
          m_options(options)
    {
    }

    /// Returns a target for each of \p series, and describes the result in \p report. Adds a question to
    /// \p report if the user's choice of a tracker does not suit a series.
    QList<SeriesTarget> plan(const QList<SourceSeries> &series, ImportReport &report);
    /// Returns the changes that create or extend trackers, by category.
    QHash<QString, RecordChange> changes() const;
    /// Records the sign of spending for the primary field of the planned tracker \p trackerKey.
    void setSpendingSign(const QString &trackerKey, int sign);

private:
    Tracker resolve(const QString &name) const;
    SeriesTarget suggest(const SourceSeries &series);
    SeriesTarget targetForDaybookFormat(const SourceSeries &series, const QString &chosenName) const;
    std::optional<SeriesTarget> assign(const SourceSeries &series, const QString &trackerName, bool converts);
    SeriesTarget define(const SourceSeries &series, const Tracker &current, const QString &name);
    std::optional<SeriesTarget> extend(const SourceSeries &series, Tracker tracker, bool converts);

    const TrackerList &m_trackers;
    const ImportOptions &m_options;
    QMap<QString, Tracker> m_planned; ///< the trackers that receive entries, by folded title
};

} // namespace daybook
