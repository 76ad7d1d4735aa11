#pragma once

#include "ui/presentation/theme.h"

#include <QColor>
#include <QFont>
#include <QList>

class QFontMetrics;
class QModelIndex;
class QPainter;
class QRectF;
class QStyleOptionViewItem;

namespace daybook {

/// Returns \p font with its size multiplied by \p factor.
QFont scaledFont(QFont font, qreal factor, QFont::Weight weight = QFont::Normal);

/// Returns \p color with the opacity \p alpha, from 0 to 1.
QColor translucent(QColor color, float alpha);

/// Draws the rounded background of a card or tile. A highlighted card has an outline in the accent color.
void drawCard(QPainter &painter, const QRectF &rect, const QPalette &palette, bool isHighlighted = false);

/// Draws \p values as a line that fills \p rect. Draws nothing for fewer than two values.
void drawSparkline(QPainter &painter, const QRectF &rect, const QList<double> &values, const QColor &color);

/// Returns the horizontal margin that a cell of an entry adds to the margin of the style.
int cellMargin(const QFontMetrics &metrics);
/// Returns the distance in pixels between the text and either side of a cell.
int cellPadding(const QFontMetrics &metrics);
/// Draws the selection, the separator and the focus indicator of a cell.
void drawCellBackground(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index);

} // namespace daybook
