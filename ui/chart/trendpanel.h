#pragma once

#include "ui/chart/axisticks.h"

#include <QWidget>

#include <array>

class QLabel;

namespace daybook {

class Chip;
class DateWatcher;
class TrendChart;

/// The values of one category as a picture, over a time to choose. While it is seen it asks for them.
class TrendPanel final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the panel.
    explicit TrendPanel(const Clock &clock, QWidget *parent = nullptr);

    /// An empty text for the values without one; nothing where there is nobody's to show.
    void setCategory(const std::optional<QString> &category);
    void setSpan(TrendSpan span);
    TrendSpan span() const { return m_span; }
    /// The answer to trendRequested(), and again whenever it changed.
    void setTrend(const TrendRange &range, const Trend &trend);
    void setCurrentEntry(const std::optional<EntryKey> &key);

Q_SIGNALS:
    void trendRequested(const std::optional<daybook::TrendRange> &range); ///< empty: nobody looks any more
    void spanChanged(daybook::TrendSpan span);
    void entryActivated(const daybook::EntryKey &key);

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
