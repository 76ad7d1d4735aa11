#include "ui/entries/entrydelegate.h"

#include "models/items/entrytablemodel.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace daybook {

namespace {

/// Returns the horizontal padding that separates a right-aligned number from the text of the next column.
int cellMargin(const QFontMetrics &metrics) { return metrics.averageCharWidth() / 2; }

QFont columnFont(int column, const QFont &font)
{
    QFont result = font;
    result.setBold(column == EntryTableModel::Value || column == EntryTableModel::Day);
    return result;
}

/// Returns true for the current row if the view has focus and no selection highlight marks that row.
bool needsFocusIndicator(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    return view && view->hasFocus() && view->currentIndex().row() == index.row() &&
           !option.state.testFlag(QStyle::State_Selected);
}

bool startsDay(const QModelIndex &index) { return index.data(EntryTableModel::DayStartRole).toBool(); }

} // namespace

int EntryDelegate::cellWidth(const QString &text, int column, const QFont &font)
{
    const QFontMetrics metrics(columnFont(column, font));
    return metrics.horizontalAdvance(text) + 3 * cellMargin(QFontMetrics(font)) + metrics.averageCharWidth();
}

void EntryDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    option->font = columnFont(index.column(), option->font);
    option->fontMetrics = QFontMetrics(option->font);
    // paint() draws the focus indicator across the whole row.
    option->state.setFlag(QStyle::State_HasFocus, false);
    if (option->text.isRightToLeft()) { // Use right-to-left order, but keep the column's alignment.
        option->direction = Qt::RightToLeft;
        option->displayAlignment |= Qt::AlignAbsolute;
    }
    if (index.column() == EntryTableModel::Day && index.row() != m_topRow) {
        const bool isGrouped = index.data(EntryTableModel::DayStartRole).isValid();
        if (isGrouped && (index.row() < m_topRow || !startsDay(index)))
            option->text.clear();
    }
    if (index.column() == EntryTableModel::Badge) {
        const int textWidth = option->rect.width() - option->decorationSize.width();
        if (textWidth < option->fontMetrics.averageCharWidth() * 6)
            option->text.clear(); // Show only the icon if too little of the label would fit.
    }
}

/// Shows the tooltip with markup escaped and long lines wrapped.
bool EntryDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                              const QModelIndex &index)
{
    if (event->type() != QEvent::ToolTip)
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    const QString text = index.data(Qt::ToolTipRole).toString().toHtmlEscaped();
    const QString toolTip =
        text.isEmpty() ? text : QStringLiteral("<p style='white-space: pre-wrap'>%1</p>").arg(text);
    QToolTip::showText(event->globalPos(), toolTip, view, view->visualRect(index));
    return true;
}

void EntryDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
    QStyleOptionViewItem contentOption = option;
    const int margin = cellMargin(option.fontMetrics);
    contentOption.rect.adjust(margin, 0, -margin, 0);
    QStyledItemDelegate::paint(painter, contentOption, index);
    if (index.row() > 0 && startsDay(index)) {
        painter->setPen(option.palette.color(QPalette::Mid));
        painter->drawLine(option.rect.topLeft(), option.rect.topRight());
    }
    if (needsFocusIndicator(option, index)) {
        painter->setPen(option.palette.color(QPalette::Highlight));
        painter->drawLine(option.rect.topLeft(), option.rect.topRight());
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
    }
}

} // namespace daybook
