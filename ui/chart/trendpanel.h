#pragma once

#include "ui/chart/axisticks.h"

#include <QWidget>

#include <array>

class QLabel;

namespace daybook {

class Chip;
class DateWatcher;
class TrendChart;

/// Shows the chart of a category with buttons for the period. The panel requests data only while it is
/// visible.
class TrendPanel final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the panel.
    explicit TrendPanel(const Clock &clock, QWidget *parent = nullptr);

    /// Selects the category. An empty string selects entries without a category; \c std::nullopt clears the
    /// chart.
    void setCategory(const std::optional<QString> &category);
    void setSpan(TrendSpan span);
    TrendSpan span() const { return m_span; }
    /// Shows the result of trendRequested() or a later update. Ignores data for any other range.
    void setTrend(const TrendRange &range, const Trend &trend);
    void setCurrentEntry(const std::optional<RecordId> &id);

Q_SIGNALS:
    /// Requests the data for \p range, now and after each change. \c std::nullopt stops the updates.
    void trendRequested(const std::optional<daybook::TrendRange> &range);
    void spanChanged(daybook::TrendSpan span);
    void entryActivated(const daybook::RecordId &id);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void updateRequest();

    DateWatcher *m_dateWatcher;
    QLabel *m_title;
    QLabel *m_summary;
    TrendChart *m_chart;
    std::array<Chip *, 4> m_spanChips{};
    std::optional<QString> m_category;
    TrendSpan m_span = TrendSpan::Month;
    std::optional<TrendRange> m_requestedRange;
};

} // namespace daybook
