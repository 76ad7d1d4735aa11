#include "ui/widgets/wrappingtreeview.h"

#include <QPainter>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace daybook {

namespace {

/// Text of several lines, each wrapped and the others standing back behind the last; one that is alone is the
/// head of what stands below it, and in bold.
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
        return {width, layOut({0, 0, width, 0}, option, index, nullptr)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        painter->save();
        layOut(option.rect, option, index, painter);
        painter->restore();
    }

private:
    /// Paints where there is a painter; gives the height.
    int layOut(const QRect &rect, const QStyleOptionViewItem &option, const QModelIndex &index,
               QPainter *painter) const
    {
        const int room = option.fontMetrics.height() / 4;
        const int icon = option.decorationSize.width();
        const QRect inner = rect.adjusted(room, room, -room, 0);
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        const auto place = [&](const QRect &part) {
            return QStyle::visualRect(option.direction, rect, part);
        };
        if (painter) {
            const QRect iconRect(inner.left(), inner.top(), icon, option.fontMetrics.height());
            index.data(Qt::DecorationRole)
                .value<QIcon>()
                .paint(painter, place(iconRect), Qt::AlignCenter,
                       isSelected ? QIcon::Selected : QIcon::Normal);
        }
        const QStringList lines = index.data().toString().split(QLatin1Char('\n'));
        QFont font = option.font;
        font.setBold(lines.size() == 1);
        int y = inner.top();
        for (qsizetype line = 0; line < lines.size(); ++line) {
            const QRect column(inner.left() + icon + room, y, inner.width() - icon - room, maximumHeight);
            const int flags = Qt::TextWordWrap | Qt::AlignTop |
                              static_cast<int>(QStyle::visualAlignment(option.direction, Qt::AlignLeft));
            const int height = QFontMetrics(font).boundingRect(column, flags, lines[line]).height();
            if (painter) {
                const bool standsBack = line + 1 < lines.size();
                painter->setFont(font);
                painter->setPen(option.palette.color(isSelected   ? QPalette::HighlightedText
                                                     : standsBack ? QPalette::PlaceholderText
                                                                  : QPalette::Text));
                painter->drawText(place({column.topLeft(), QSize(column.width(), height)}), flags,
                                  lines[line]);
            }
            y += height;
        }
        return y + room - rect.top();
    }

    static constexpr int maximumHeight = 10'000;
    const QTreeView *m_view;
};

} // namespace

AttemptView::AttemptView(QWidget *parent) : QTreeView(parent)
{
    setItemDelegate(new WrappingDelegate(this));
    setHeaderHidden(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    setExpandsOnDoubleClick(true);
    setIndentation(style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this));
    setAccessibleName(tr("Operations and attempts"));
}

void AttemptView::setModel(QAbstractItemModel *model)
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

void AttemptView::keepPlace()
{
    m_top = verticalScrollBar()->value() > 0 ? indexAt({0, 0}) : QModelIndex();
    m_topOffset = visualRect(m_top).top();
}

void AttemptView::restorePlace()
{
    if (!m_top.isValid())
        return;
    doItemsLayout(); // positions and the scroll bar's range are otherwise still those of before
    verticalScrollBar()->setValue(verticalScrollBar()->value() + visualRect(m_top).top() - m_topOffset);
    m_top = QModelIndex();
}

void AttemptView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        scheduleDelayedItemsLayout();
}

} // namespace daybook
