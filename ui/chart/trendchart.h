#pragma once

#include "models/entry/trend.h"

#include <QWidget>

namespace daybook {

/// A line chart of values over time. Points that are unusually far apart are not connected.
///
/// The arrow keys, Home and End move the current point. Enter or a click emits entryActivated().
class TrendChart final : public QWidget
{
    Q_OBJECT

public:
    explicit TrendChart(QWidget *parent = nullptr);

    /// Replaces the data. The current point stays current if \p trend still contains its entry.
    void setTrend(const TrendRange &range, const Trend &trend);
    /// Highlights the point of the entry \p id, or no point if the chart does not contain that entry.
    void setCurrentEntry(const std::optional<RecordId> &id);
    /// Describes the current point or, if there is none, the number and range of the values.
    QString summary() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void entryActivated(const daybook::RecordId &id);
    void summaryChanged();

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    bool event(QEvent *event) override;

private:
    struct Scale;
    Scale scale() const;
    void paintAxes(QPainter &painter, const Scale &scale) const;
    void paintValues(QPainter &painter, const Scale &scale) const;
    qsizetype pointAt(const QPointF &position) const;
    void setCurrentIndex(qsizetype index);
    QString pointText(const TrendPoint &point) const;
    void updateSummary();

    Trend m_trend;
    Instant m_from; ///< The start of the time axis.
    Instant m_until;
    Milliseconds m_maxConnectedGap{};
    qsizetype m_currentIndex = -1; ///< -1 if no point is current.
};

} // namespace daybook
