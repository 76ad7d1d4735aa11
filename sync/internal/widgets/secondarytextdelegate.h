#pragma once

#include <QStyledItemDelegate>

namespace daybook {

/// Draws cells as secondary text: indented, in a smaller font and in the placeholder color.
class SecondaryTextDelegate final : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;
};

} // namespace daybook
