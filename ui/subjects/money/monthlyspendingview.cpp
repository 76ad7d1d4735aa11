#include "ui/subjects/money/monthlyspendingview.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/subjects/money/monthlyspendingtext.h"
#include "ui/widgets/controls.h"

#include <QAbstractTableModel>
#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QTableView>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

/// Formats the cells on demand, because imported data can have a different label for each entry.
class MonthlySpendingModel final : public QAbstractTableModel
{
public:
    using QAbstractTableModel::QAbstractTableModel;

    void setText(const MonthlySpendingText &text)
    {
        beginResetModel();
        m_text = text;
        endResetModel();
    }

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : m_text.rowCount();
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : m_text.columnCount();
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (role == Qt::DisplayRole)
            return m_text.cell(index.row(), index.column());
        if (role == Qt::TextAlignmentRole)
            return int(Qt::AlignRight | Qt::AlignVCenter);
        if (role != Qt::FontRole || (index.row() > 0 && index.column() != MonthlySpending::yearColumn))
            return {};
        QFont font;
        font.setBold(true);
        return font;
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        const bool isColumn = orientation == Qt::Horizontal;
        if (section < 0 || section >= (isColumn ? m_text.columnCount() : m_text.rowCount()))
            return {};
        if (role == Qt::DisplayRole)
            return isColumn ? m_text.columnTitle(section) : m_text.rowTitle(section);
        if (role == Qt::ToolTipRole && !isColumn)
            return plainToolTip(m_text.rowTitle(section));
        return {};
    }

private:
    MonthlySpendingText m_text;
};

MonthlySpendingView::MonthlySpendingView(QWidget *parent)
    : QWidget(parent),
      m_caption(createHintLabel()),
      m_table(new QTableView),
      m_model(new MonthlySpendingModel(this))
{
    m_table->setObjectName(u"monthlySpendingTable"_s);
    m_table->setAccessibleName(tr("Spending by label and month"));
    m_table->setModel(m_model);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->setTabKeyNavigation(false);
    m_table->setCornerButtonEnabled(false);
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->setAlternatingRowColors(true);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignRight | Qt::AlignBottom);
    m_table->horizontalHeader()->setResizeContentsPrecision(100);
    QHeaderView *labels = m_table->verticalHeader();
    labels->setSectionResizeMode(QHeaderView::Fixed);
    labels->setMinimumSectionSize(fontMetrics().height());
    labels->setDefaultSectionSize(fontMetrics().height() * 3 / 2);
    labels->setTextElideMode(Qt::ElideRight);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_caption);
    column->addWidget(m_table, 1);
}

void MonthlySpendingView::setStatistics(const TrackerStatistics &statistics)
{
    const QModelIndex current = m_table->currentIndex();
    const MonthlySpendingText text(statistics, locale());
    m_caption->setText(text.caption());
    m_model->setText(text);
    m_table->selectionModel()->setCurrentIndex(m_model->index(current.row(), current.column()),
                                               QItemSelectionModel::NoUpdate);
    fitColumns();
}

void MonthlySpendingView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitColumns();
}

/// Cuts off long labels before the months need scrolling, and uses any spare width to separate the columns.
void MonthlySpendingView::fitColumns()
{
    const int charWidth = fontMetrics().averageCharWidth();
    const QHeaderView *columns = m_table->horizontalHeader();
    QHeaderView *labels = m_table->verticalHeader();
    m_table->resizeColumnsToContents();
    const int freeWidth = width() - m_table->verticalScrollBar()->sizeHint().width() - columns->length();
    labels->setMaximumWidth(std::max(freeWidth, 14 * charWidth));
    const int spareWidth = std::max(freeWidth - labels->sizeHint().width(), 0);
    for (int column = 0; column < columns->count(); ++column)
        m_table->setColumnWidth(column, m_table->columnWidth(column) +
                                            std::min(spareWidth / columns->count(), 4 * charWidth));
}

} // namespace daybook
