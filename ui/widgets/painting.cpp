#include "ui/widgets/painting.h"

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

} // namespace daybook
