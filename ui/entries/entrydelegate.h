#pragma once

#include <QStyledItemDelegate>

namespace daybook {

/// Paints the cells of EntryTableView.
///
/// Draws the day and value in bold and a line between days. The day appears only in its first row and in the
/// top visible row.
class EntryDelegate final : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    /// Sets the first fully visible row, which always shows its day.
    void setTopRow(int row) { m_topRow = row; }
    int topRow() const { return m_topRow; }
    /// Returns the width in pixels that \p text needs in \p column, including margins.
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
