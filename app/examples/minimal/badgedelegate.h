#pragma once

#include <QStyledItemDelegate>

namespace minimal {

/// Draws the text of a cell on a badge whose color shows EntryModel::SyncStateRole.
class BadgeDelegate final : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
};

} // namespace minimal
