#pragma once

#include "models/statistics/statistics.h"

#include <QWidget>

#include <optional>

class QLabel;

namespace daybook {

class ChartView;
class DoseTable;
class FlowLayout;
class HabitCalendar;
class LabelBreakdown;
class LegendButton;

/// Shows the chart of one tracker with its legend, and the totals by label if the tracker is an amount. A
/// habit has a calendar instead, and a medication a table of its doses.
///
/// The legend shows and hides fields. Initially, the chart shows the fields that have the unit of the primary
/// field. Income is offered only if the period has some.
class TrackerChart final : public QWidget
{
    Q_OBJECT

public:
    explicit TrackerChart(QWidget *parent = nullptr);

    /// Replaces the data. The user's choice of fields is kept for each tracker while the widget exists.
    /// Default-constructed \p statistics show an empty area.
    void setStatistics(const TrackerStatistics &statistics);
    ChartView &view() { return *m_view; }
    HabitCalendar &calendar() { return *m_calendar; }
    DoseTable &doses() { return *m_doses; }

Q_SIGNALS:
    /// Emitted when the user clicks \p label in the totals by label, or presses Enter on it.
    void labelActivated(const QString &label);

protected:
    void changeEvent(QEvent *event) override;

private:
    void updateLegend();

    FlowLayout *m_legend;
    QList<LegendButton *> m_legendButtons; ///< by field; empty if the tracker has only one field
    QLabel *m_fieldLabel;                  ///< replaces the buttons if the tracker has only one field
    QLabel *m_caption;
    ChartView *m_view;
    HabitCalendar *m_calendar;
    DoseTable *m_doses;
    LabelBreakdown *m_labels;
    QHash<RecordId, QHash<QString, bool>> m_shownFields; ///< by tracker id and field key
};

} // namespace daybook
