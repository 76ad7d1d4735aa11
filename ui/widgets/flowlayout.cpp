#include "ui/widgets/flowlayout.h"

#include <QStyle>
#include <QWidget>

namespace daybook {

FlowLayout::FlowLayout(QWidget *parent) : QLayout(parent)
{
    setContentsMargins(0, 0, 0, 0);
    setSpacing(4);
}

FlowLayout::~FlowLayout() { qDeleteAll(m_items); }

void FlowLayout::addItem(QLayoutItem *item) { m_items.append(item); }

QLayoutItem *FlowLayout::itemAt(int index) const { return m_items.value(index); }

QLayoutItem *FlowLayout::takeAt(int index)
{
    return index >= 0 && index < m_items.size() ? m_items.takeAt(index) : nullptr;
}

int FlowLayout::count() const { return static_cast<int>(m_items.size()); }

QSize FlowLayout::sizeHint() const { return minimumSize(); }

QSize FlowLayout::minimumSize() const
{
    QSize size;
    for (const QLayoutItem *item : m_items) {
        if (!item->isEmpty())
            size = size.expandedTo(item->minimumSize());
    }
    return size.grownBy(contentsMargins());
}

int FlowLayout::heightForWidth(int width) const { return doLayout({0, 0, width, 0}, LayoutMode::Measure); }

void FlowLayout::setGeometry(const QRect &rect)
{
    QLayout::setGeometry(rect);
    doLayout(rect, LayoutMode::Apply);
}

/// Returns the height that the items need in \p rect. Moves the items only if \p mode is Apply.
int FlowLayout::doLayout(const QRect &rect, LayoutMode mode) const
{
    const QRect inner = rect.marginsRemoved(contentsMargins());
    QPoint position = inner.topLeft();
    int lineHeight = 0;
    for (QLayoutItem *item : m_items) {
        if (item->isEmpty())
            continue;
        const QSize size = item->sizeHint().boundedTo({inner.width(), item->sizeHint().height()});
        if (position.x() > inner.left() && position.x() + size.width() > inner.left() + inner.width()) {
            position = {inner.left(), position.y() + lineHeight + spacing()};
            lineHeight = 0;
        }
        if (mode == LayoutMode::Apply)
            item->setGeometry(QStyle::visualRect(parentWidget()->layoutDirection(), inner, {position, size}));
        position.rx() += size.width() + spacing();
        lineHeight = std::max(lineHeight, size.height());
    }
    return position.y() + lineHeight - rect.top() + contentsMargins().bottom();
}

} // namespace daybook
