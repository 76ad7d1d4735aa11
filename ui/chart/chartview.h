#pragma once

#include "ui/chart/chartdata.h"

#include <QWidget>

namespace daybook {

class ChartRenderer;

/// Shows a chart, and the details of the item that is under the pointer or was reached with the keyboard.
///
/// Left, Right, Home and End change the current item. Enter, Space or a click emits entryActivated(). The
/// accessible description is the text of the current item, or else ChartData::summary().
class ChartView final : public QWidget
{
    Q_OBJECT

public:
    explicit ChartView(QWidget *parent = nullptr);

    const ChartData &chartData() const { return m_data; }
    /// Replaces the data. The current entry or bar stays current if \p chartData contains it.
    void setChartData(const ChartData &chartData);
    /// Makes the point of the entry \p id current, now or as soon as the data contains it.
    void setCurrentEntry(const std::optional<RecordId> &id);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void entryActivated(const daybook::RecordId &id);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    ChartRenderer createRenderer() const;
    void paintDetails(QPainter &painter, qsizetype item, const QPointF &anchor) const;
    void setCurrentItem(qsizetype item);
    void moveToItem(qsizetype item);
    void setHoveredItem(qsizetype item);
    void activateCurrentItem();

    ChartData m_data;
    std::optional<RecordId> m_currentEntry;
    qsizetype m_currentItem = -1; ///< -1 if no item is current
    qsizetype m_hoveredItem = -1;
    bool m_isKeyboardUsed = false;
};

} // namespace daybook
