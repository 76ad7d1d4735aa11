#include "ui/today/tilelayout.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>

namespace daybook {

TileLayout::TileLayout(Columns columns, int minTileWidth, QWidget *parent)
    : QLayout(parent),
      m_columns(columns),
      m_minTileWidth(minTileWidth)
{
    setContentsMargins(0, 0, 0, 0);
    setSpacing(columns == Columns::Fixed ? 12 : 8);
}

TileLayout::~TileLayout() { qDeleteAll(m_items); }

void TileLayout::setMinTileWidth(int width)
{
    if (std::exchange(m_minTileWidth, width) != width)
        invalidate();
}

void TileLayout::setLeadExtraWidth(int width)
{
    if (std::exchange(m_leadExtraWidth, width) != width)
        invalidate();
}

void TileLayout::addItem(QLayoutItem *item)
{
    m_items.append(item);
    invalidate();
}

QLayoutItem *TileLayout::takeAt(int index) { return itemAt(index) ? m_items.takeAt(index) : nullptr; }

QSize TileLayout::sizeHint() const
{
    return {(m_minTileWidth + spacing()) * std::max(count(), 1) - spacing(), minimumSize().height()};
}

QSize TileLayout::minimumSize() const
{
    const int height = m_items.isEmpty() ? 0 : m_items.first()->sizeHint().height();
    return {m_minTileWidth, height};
}

int TileLayout::heightForWidth(int width) const
{
    return m_items.isEmpty() ? 0 : cellRects(width).constLast().bottom() + 1;
}

void TileLayout::setGeometry(const QRect &rect)
{
    QLayout::setGeometry(rect);
    const QList<QRect> cells = cellRects(rect.width());
    for (int i = 0; i < count(); ++i)
        m_items.at(i)->setGeometry(QStyle::visualRect(parentWidget()->layoutDirection(), rect,
                                                      cells.at(i).translated(rect.topLeft())));
}

/// Returns the rectangle of each item, relative to the layout. The tallest item sets the height of its row.
QList<QRect> TileLayout::cellRects(int width) const
{
    const int gap = spacing();
    const int sharedWidth = width + gap - m_leadExtraWidth;
    int columnCount = std::max(1, sharedWidth / (m_minTileWidth + gap));
    if (m_columns == Columns::Balanced && count() > 0) {
        const int rowCount = (count() + columnCount - 1) / columnCount;
        columnCount = (count() + rowCount - 1) / rowCount;
    }
    const auto left = [&](int column) {
        return column == 0 ? 0 : m_leadExtraWidth + column * sharedWidth / columnCount;
    };
    const auto heightOf = [&](const QLayoutItem *item, int column) {
        const int tileWidth = left(column + 1) - left(column) - gap;
        return item->hasHeightForWidth() ? item->heightForWidth(tileWidth) : item->sizeHint().height();
    };
    QList<QRect> cells;
    for (int first = 0, top = 0; first < count(); first += columnCount) {
        const QList<QLayoutItem *> row = m_items.mid(first, columnCount);
        int height = 0;
        for (int column = 0; column < row.size(); ++column)
            height = std::max(height, heightOf(row[column], column));
        for (int column = 0; column < row.size(); ++column)
            cells.append({left(column), top, left(column + 1) - left(column) - gap, height});
        top += height + gap;
    }
    return cells;
}

} // namespace daybook
