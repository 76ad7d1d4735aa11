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

HitView::HitView(HitLog *log, QWidget *parent) : QTableView(parent), m_log(log)
{
    setModel(log);
    setAccessibleName(tr("Requests that were hit"));
    setSelectionBehavior(SelectRows);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setItemDelegateForColumn(HitLog::Operation, new QuietDelegate(this));
    setMinimumHeight(fontMetrics().lineSpacing() * 5);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(fontMetrics().lineSpacing() * 3 / 2);
    horizontalHeader()->setHighlightSections(false);
    divideWidth();
    new EmptyText(tr("None yet. Requests on entries that meet a fault are listed here."), this);
    follow();
}

void HitView::divideWidth()
{
    const int digit = fontMetrics().horizontalAdvance(QLatin1Char('0'));
    setColumnWidth(HitLog::Time, 13 * digit);
    setColumnWidth(HitLog::Request, 17 * digit);
    setColumnWidth(HitLog::Operation, 12 * digit);
    horizontalHeader()->setSectionResizeMode(HitLog::Fault, QHeaderView::Stretch);
}

void HitView::follow()
{
    const QScrollBar *bar = verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_following = value == bar->maximum(); });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) { m_following = m_following && selected.isEmpty(); });
    connect(m_log, &HitLog::rowsInserted, this, [this] {
        if (m_following)
            scrollToBottom();
    });
    connect(m_log, &HitLog::rowsRemoved, this, [this](const QModelIndex &, int first, int last) {
        if (!m_following)
            verticalScrollBar()->setValue(verticalScrollBar()->value() - (last - first + 1));
    });
    connect(m_log, &HitLog::modelReset, this, [this] { m_following = true; });
}

void HitView::copy() const
{
    QList<int> rows;
    for (const QModelIndex &index : selectionModel()->selectedRows())
        rows.append(index.row());
    if (rows.isEmpty()) {
        rows.resize(m_log->rowCount());
        std::iota(rows.begin(), rows.end(), 0);
    }
    QGuiApplication::clipboard()->setText(m_log->text(rows));
}

void HitView::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->matches(QKeySequence::Copy))
        copy();
    else if (!isEnter) // which would press the default button of the dialog
        QTableView::keyPressEvent(event);
}

} // namespace daybook
