#include "sync/internal/widgets/flowlayout.h"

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

void FlowLayout::insertWidget(qsizetype index, QWidget *widget)
{
    addWidget(widget);
    m_items.move(m_items.size() - 1, index);
}

QLayoutItem *FlowLayout::itemAt(int index) const { return m_items.value(index); }

QLayoutItem *FlowLayout::takeAt(int index)
{
    if (index < 0 || index >= m_items.size())
        return nullptr;
    return m_items.takeAt(index);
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
    const auto sizeOf = [&inner](const QLayoutItem *item) {
        return item->sizeHint().boundedTo({inner.width(), item->sizeHint().height()});
    };
    const auto stretchOf = [](const QLayoutItem *item) {
        return item->widget() ? item->widget()->sizePolicy().horizontalStretch() : 0;
    };
    QList<QLayoutItem *> items = m_items;
    items.removeIf([](const QLayoutItem *item) { return item->isEmpty(); });
    int top = inner.top();
    for (qsizetype first = 0, end = 0; first < items.size(); first = end) {
        int spareWidth = inner.width() + spacing();
        int stretch = 0;
        int lineHeight = 0;
        for (; end < items.size() && sizeOf(items[end]).width() + spacing() <= spareWidth; ++end) {
            spareWidth -= sizeOf(items[end]).width() + spacing();
            stretch += stretchOf(items[end]);
            lineHeight = std::max(lineHeight, sizeOf(items[end]).height());
        }
        top += first > 0 ? spacing() : 0;
        int left = inner.left();
        for (qsizetype i = first; i < end && mode == LayoutMode::Apply; ++i) {
            const int extraWidth = stretch > 0 ? spareWidth * stretchOf(items[i]) / stretch : 0;
            const QRect geometry({left, top}, sizeOf(items[i]) + QSize(extraWidth, 0));
            items[i]->setGeometry(QStyle::visualRect(parentWidget()->layoutDirection(), inner, geometry));
            left += geometry.width() + spacing();
            spareWidth -= extraWidth;
            stretch -= stretchOf(items[i]);
        }
        top += lineHeight;
    }
    return top - rect.top() + contentsMargins().bottom();
}

} // namespace daybook
