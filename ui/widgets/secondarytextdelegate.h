#pragma once

#include <QStyledItemDelegate>

namespace daybook {

/// Cells that stand back behind the ones beside them: small, in the colour of hints, and
/// with room to their neighbours.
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
