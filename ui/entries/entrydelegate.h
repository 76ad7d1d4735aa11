#pragma once

#include <QStyledItemDelegate>

namespace daybook {

/// Paints the cells of the entry table: roomy, the value emphasised, a line above each day and its name only
/// where it begins or the list does. **Owner:** the table.
class EntryDelegate final : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    /// The first row that is seen whole: it names its day wherever that began.
    void setTopRow(int row) { m_topRow = row; }
    int topRow() const { return m_topRow; }
    /// How wide a cell with \p text has to be.
    static int cellWidth(const QString &text, int column, const QFont &font);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    int m_topRow = 0;
};

} // namespace daybook
