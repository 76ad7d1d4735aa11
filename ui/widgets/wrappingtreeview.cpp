#include "ui/widgets/wrappingtreeview.h"

#include <QPainter>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace daybook {

namespace {

/// Draws an icon and word-wrapped text for WrappingTreeView.
class WrappingDelegate final : public QStyledItemDelegate
{
public:
    explicit WrappingDelegate(const QTreeView *view) : QStyledItemDelegate(view->viewport()), m_view(view) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        int depth = 1;
        for (QModelIndex parent = index.parent(); parent.isValid(); parent = parent.parent())
            ++depth;
        const int width = m_view->viewport()->width() - depth * m_view->indentation();
        return {width, layoutItem({0, 0, width, 0}, option, index, nullptr)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        painter->save();
        layoutItem(option.rect, option, index, painter);
        painter->restore();
    }

private:
    /// Lays out the item in \p rect and returns its height. Also paints the item if \p painter is not null.
    int layoutItem(const QRect &rect, const QStyleOptionViewItem &option, const QModelIndex &index,
                   QPainter *painter) const
    {
        const int margin = option.fontMetrics.height() / 4;
        const int iconWidth = option.decorationSize.width();
        const QRect contentRect = rect.adjusted(margin, margin, -margin, 0);
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        const auto toVisualRect = [&](const QRect &logicalRect) {
            return QStyle::visualRect(option.direction, rect, logicalRect);
        };
        if (painter) {
            const QRect iconRect(contentRect.left(), contentRect.top(), iconWidth,
                                 option.fontMetrics.height());
            const QIcon::Mode mode = isSelected ? QIcon::Selected : QIcon::Normal;
            const auto icon = index.data(Qt::DecorationRole).value<QIcon>();
            icon.paint(painter, toVisualRect(iconRect), Qt::AlignCenter, mode);
        }
        const QStringList lines = index.data().toString().split(QLatin1Char('\n'));
        QFont font = option.font;
        font.setBold(lines.size() == 1);
        int y = contentRect.top();
        for (qsizetype line = 0; line < lines.size(); ++line) {
            const QRect textRect(contentRect.left() + iconWidth + margin, y,
                                 contentRect.width() - iconWidth - margin, maxTextHeight);
            const int flags = Qt::TextWordWrap | Qt::AlignTop |
                              static_cast<int>(QStyle::visualAlignment(option.direction, Qt::AlignLeft));
            const int height = QFontMetrics(font).boundingRect(textRect, flags, lines[line]).height();
            if (painter) {
                const bool isSecondary = line + 1 < lines.size();
                const QPalette::ColorRole unselectedRole =
                    isSecondary ? QPalette::PlaceholderText : QPalette::Text;
                painter->setFont(font);
                painter->setPen(
                    option.palette.color(isSelected ? QPalette::HighlightedText : unselectedRole));
                painter->drawText(toVisualRect({textRect.topLeft(), QSize(textRect.width(), height)}), flags,
                                  lines[line]);
            }
            y += height;
        }
        return y + margin - rect.top();
    }

    static constexpr int maxTextHeight = 10'000;
    const QTreeView *m_view;
};

} // namespace

WrappingTreeView::WrappingTreeView(QWidget *parent) : QTreeView(parent)
{
    setItemDelegate(new WrappingDelegate(this));
    setHeaderHidden(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    setExpandsOnDoubleClick(true);
    setIndentation(style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this));
}

void WrappingTreeView::setModel(QAbstractItemModel *model)
{
    QTreeView::setModel(model);
    connect(model, &QAbstractItemModel::modelReset, this, &QTreeView::expandAll);
    connect(model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &parent, int first, int last) {
                for (int row = first; row <= last && !parent.isValid(); ++row)
                    expand(this->model()->index(row, 0));
            });
    expandAll();
}

void WrappingTreeView::saveScrollPosition()
{
    m_topIndex = verticalScrollBar()->value() > 0 ? indexAt({0, 0}) : QModelIndex();
    m_topOffset = visualRect(m_topIndex).top();
}

void WrappingTreeView::restoreScrollPosition()
{
    if (!m_topIndex.isValid())
        return;
    doItemsLayout(); // Update the row positions and the scroll range first.
    verticalScrollBar()->setValue(verticalScrollBar()->value() + visualRect(m_topIndex).top() - m_topOffset);
    m_topIndex = QModelIndex();
}

void WrappingTreeView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        scheduleDelayedItemsLayout();
}

} // namespace daybook
