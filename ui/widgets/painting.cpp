#include "ui/widgets/painting.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QPainter>

#include <algorithm>

namespace daybook {

QFont scaledFont(QFont font, qreal factor, QFont::Weight weight)
{
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * factor);
    else
        font.setPixelSize(qRound(font.pixelSize() * factor));
    font.setWeight(weight);
    return font;
}

QColor translucent(QColor color, float alpha)
{
    color.setAlphaF(alpha);
    return color;
}

void drawCard(QPainter &painter, const QRectF &rect, const QPalette &palette, bool isHighlighted)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(isHighlighted ? accentColor(palette) : separatorColor(palette));
    painter.setBrush(palette.alternateBase());
    painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}

void drawSparkline(QPainter &painter, const QRectF &rect, const QList<double> &values, const QColor &color)
{
    if (values.size() < 2)
        return;
    const auto [low, high] = std::ranges::minmax(values);
    const qreal step = rect.width() / static_cast<qreal>(values.size() - 1);
    QPolygonF line;
    for (const double value : values) {
        const qreal height = high > low ? (value - low) / (high - low) : 0.5;
        line.append(
            {rect.left() + step * static_cast<qreal>(line.size()), rect.bottom() - height * rect.height()});
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(color, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolyline(line);
}

int cellMargin(const QFontMetrics &metrics) { return metrics.averageCharWidth() * 2 / 3; }

int cellPadding(const QFontMetrics &metrics)
{
    return cellMargin(metrics) + QApplication::style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
}

void drawCellBackground(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index)
{
    // Only tint a selected row, so that target marks and sync badges keep their colors.
    painter->fillRect(option.rect, option.palette.base());
    QColor tint = option.palette.color(QPalette::Active, QPalette::Highlight);
    tint.setAlpha(option.state.testFlag(QStyle::State_Selected) ? 48 : 0);
    painter->fillRect(option.rect, tint);
    QColor lineColor = option.palette.color(QPalette::Text);
    lineColor.setAlpha(18);
    painter->fillRect(option.rect.left(), option.rect.bottom(), option.rect.width(), 1, lineColor);
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    if (view && view->hasFocus() && view->currentIndex().row() == index.row()) {
        painter->setPen(option.palette.color(QPalette::Highlight));
        painter->drawLine(option.rect.topLeft(), option.rect.topRight());
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
    }
}

} // namespace daybook
