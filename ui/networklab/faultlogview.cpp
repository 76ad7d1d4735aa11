#include "ui/networklab/faultlogview.h"

#include "ui/networklab/faultlogmodel.h"
#include "ui/widgets/placeholderlabel.h"
#include "ui/widgets/secondarytextdelegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>

#include <numeric>

namespace daybook {

FaultLogView::FaultLogView(FaultLogModel *log, QWidget *parent) : QTableView(parent), m_log(log)
{
    setModel(log);
    setAccessibleName(tr("Request history"));
    setSelectionBehavior(SelectRows);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setItemDelegateForColumn(FaultLogModel::Operation, new SecondaryTextDelegate(this));
    setMinimumHeight(fontMetrics().lineSpacing() * 5);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(fontMetrics().lineSpacing() * 3 / 2);
    horizontalHeader()->setHighlightSections(false);
    setupColumns();
    new PlaceholderLabel(tr("Entry requests that are affected by a fault appear here."), this);
    setupAutoScroll();
}

void FaultLogView::setupColumns()
{
    const int digitWidth = fontMetrics().horizontalAdvance(QLatin1Char('0'));
    setColumnWidth(FaultLogModel::Time, 13 * digitWidth);
    setColumnWidth(FaultLogModel::Request, 17 * digitWidth);
    setColumnWidth(FaultLogModel::Operation, 12 * digitWidth);
    horizontalHeader()->setSectionResizeMode(FaultLogModel::Fault, QHeaderView::Stretch);
}

void FaultLogView::setupAutoScroll()
{
    const QScrollBar *bar = verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_autoScroll = value == bar->maximum(); });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) { m_autoScroll = m_autoScroll && selected.isEmpty(); });
    connect(m_log, &FaultLogModel::rowsInserted, this, [this] {
        if (m_autoScroll)
            scrollToBottom();
    });
    connect(m_log, &FaultLogModel::rowsRemoved, this, [this](const QModelIndex &, int first, int last) {
        if (!m_autoScroll)
            verticalScrollBar()->setValue(verticalScrollBar()->value() - (last - first + 1));
    });
    connect(m_log, &FaultLogModel::modelReset, this, [this] { m_autoScroll = true; });
}

void FaultLogView::copy() const
{
    QList<int> rows;
    for (const QModelIndex &index : selectionModel()->selectedRows())
        rows.append(index.row());
    if (rows.isEmpty()) {
        rows.resize(m_log->rowCount());
        std::iota(rows.begin(), rows.end(), 0);
    }
    QGuiApplication::clipboard()->setText(m_log->toText(rows));
}

void FaultLogView::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->matches(QKeySequence::Copy))
        copy();
    else if (!isEnter) // Enter would trigger the dialog's default button.
        QTableView::keyPressEvent(event);
}

} // namespace daybook
