#pragma once

#include "models/entry/trend.h"

#include <QWidget>

namespace daybook {

/// Paints values over time. The arrows lead from one to the next, Home and End to the first and the last; a
/// click or Enter chooses the entry. A long stretch without values stays without a line.
class TrendChart final : public QWidget
{
    Q_OBJECT

public:
    explicit TrendChart(QWidget *parent = nullptr);

    /// Whatever is marked stays so, where it still is.
    void setTrend(const TrendRange &range, const Trend &trend);
    void setCurrentEntry(const std::optional<EntryKey> &key);
    /// What is seen, in words: the marked value, or how many there are between which two.
    QString summary() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void entryActivated(const daybook::EntryKey &key);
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
    Instant m_from; ///< the ends of the axis
    Instant m_until;
    Milliseconds m_maxConnectedGap{};
    qsizetype m_currentIndex = -1; ///< index of a point; -1 for none
};

} // namespace daybook
