#pragma once

#include "models/subjects/habit/habitdays.h"
#include "models/subjects/money/cumulativespending.h"

#include <QCoreApplication>
#include <QPalette>

namespace daybook {

/// The points of one entry, or the bars of one bucket.
struct ChartItem
{
    qsizetype source = 0;                ///< the index in TrackerStatistics::points or in `buckets`
    QList<std::optional<double>> values; ///< one for each of ChartData::fields()
};

/// Selects and describes the values that a chart shows. Has no geometry; see ChartRenderer.
///
/// A field is identified by its index in Tracker::visibleFields().
class ChartData
{
    Q_DECLARE_TR_FUNCTIONS(ChartData)

public:
    ChartData() = default;
    /// Shows the fields for which \p isShown has true under their key. Any other field is shown if it has the
    /// unit of the primary field. A field is never shown unless isOffered() is true for it.
    explicit ChartData(TrackerStatistics statistics, const QHash<QString, bool> &isShown = {});

    const TrackerStatistics &statistics() const { return m_statistics; }
    /// Returns the shown fields in ascending order.
    const QList<qsizetype> &fields() const { return m_fields; }
    const TrackerField &definition(qsizetype field) const { return m_definitions[field]; }
    /// Returns the color of \p field, adjusted to the background of \p palette.
    QColor color(qsizetype field, const QPalette &palette) const;
    /// Returns false if \p field is a further field for income, and the period has none.
    bool isOffered(qsizetype field) const;
    /// Returns true if \p field is drawn as a line of cumulative spending instead of bars.
    bool isCumulative(qsizetype field) const { return field == 0 && m_spending.has_value(); }
    /// Returns the budget to draw for \p field, if the field isCumulative().
    std::optional<double> budget(qsizetype field) const;
    /// Returns true if the items are buckets instead of entries.
    bool hasBars() const { return !isAveraged(m_statistics.tracker.kind); }
    /// Returns true if a line connects the points. A fuel economy is already a mean between two fill-ups.
    bool connectsPoints() const { return !hasBars() && !m_statistics.relatedTotals.isEmpty(); }
    bool hasAverages() const { return !hasBars() && !connectsPoints() && m_items.size() > 1; }
    /// Returns true if \p field has a target that is comparable with the points or bars.
    bool hasTarget(qsizetype field) const;

    /// Returns true if the chart is the calendar of a habit; see CalendarRenderer.
    bool isCalendar() const { return !habitDaysOf(m_statistics).isEmpty(); }
    /// Returns the goal of \p field in its display unit, if it is a measurement with a goal.
    std::optional<double> goal(qsizetype field) const;
    /// Returns the date and the text of \p note.
    static QString noteText(const EntryNote &note, const QLocale &locale);

    /// Returns the items that have a value, oldest first.
    const QList<ChartItem> &items() const { return m_items; }
    /// Returns the entry of a point, or the newest entry of a bar.
    std::optional<RecordId> entryId(qsizetype item) const;
    /// Returns the item of the entry \p id, or -1. Always returns -1 for bars.
    qsizetype indexOf(const RecordId &id) const;

    /// Returns the time of \p item, its values, and any label and note, as one line each.
    QStringList itemText(qsizetype item, const QLocale &locale) const;
    /// Formats a \p total of \p field without its unit. Rounds the consumption of a meter, which is
    /// interpolated.
    QString totalText(qsizetype field, const Rational &total, const QLocale &locale) const;
    /// Returns the name and unit of \p field.
    QString fieldText(qsizetype field) const;
    /// Returns fieldText(), except that the only field of a meter is named after its consumption.
    QString legendText(qsizetype field) const;
    /// Explains the lines, bands and bars.
    QString caption() const;
    /// Returns the number and range of the values, or the reason why there are none.
    QString summary(const QLocale &locale) const;

private:
    std::optional<double> pointValue(qsizetype point, qsizetype field) const;
    std::optional<double> barValue(qsizetype bar, qsizetype field) const;
    QStringList spendingText(qsizetype day, const QLocale &locale) const;
    QString barCaption() const;
    QString targetCaption(const TrackerField &field) const;

    TrackerStatistics m_statistics;
    QList<TrackerField> m_definitions;
    std::optional<CumulativeSpending> m_spending;
    QList<qsizetype> m_fields;
    QList<ChartItem> m_items;
};

} // namespace daybook
