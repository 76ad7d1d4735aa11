#include "sync/internal/widgets/secondarytextdelegate.h"

#include <QStyle>
#include <QWidget>

namespace daybook {

void SecondaryTextDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                                  const QModelIndex &index) const
{
    option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
    QStyleOptionViewItem contentOption = option;
    contentOption.rect.adjust(option.fontMetrics.averageCharWidth(), 0, 0, 0);
    QStyledItemDelegate::paint(painter, contentOption, index);
}

void SecondaryTextDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    option->font.setPointSizeF(option->font.pointSizeF() * 0.9);
    option->fontMetrics = QFontMetrics(option->font);
    option->textElideMode = Qt::ElideMiddle; // IDs and names often differ only at the end.
    option->palette.setBrush(QPalette::Text, option->palette.placeholderText());
}

} // namespace daybook
