#include "ui/entries/entrytableview.h"

#include "ui/entries/columnlayout.h"
#include "ui/entries/entrydelegate.h"
#include "ui/entries/syncbadgeproxymodel.h"

#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

using namespace std::chrono_literals;

EntryTable::EntryTable(QWidget *parent)
    : QTableView(parent),
      m_delegate(new EntryDelegate(this)),
      m_columns(new TableColumns(this)),
      m_empty(new QWidget),
      m_emptyText(new QLabel),
      m_showAll(new QPushButton(tr("Show all entries"))),
      m_ticks(new QTimer(this)),
      m_fit(new QTimer(this))
{
    setItemDelegate(m_delegate);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setTabKeyNavigation(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    setShowGrid(false);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setAccessibleName(tr("Entries"));
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    connect(this, &QTableView::doubleClicked, this, &EntryTable::openRequested);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == EntryTableModel::Badge)
            Q_EMIT whyRequested();
    });
    m_ticks->setObjectName(QStringLiteral("countdown"));
    m_ticks->setSingleShot(true);
    m_ticks->setInterval(1s);
    connect(m_ticks, &QTimer::timeout, this, [this] { updateColumn(EntryTableModel::Badge); });
    m_fit->setSingleShot(true);
    m_fit->setInterval(0);
    connect(m_fit, &QTimer::timeout, this, &EntryTable::fitColumns);
    buildEmptyState();
    adaptToFont();
}

void EntryTable::buildEmptyState()
{
    m_emptyText->setAlignment(Qt::AlignCenter);
    m_emptyText->setWordWrap(true);
    m_emptyText->setTextFormat(Qt::PlainText);
    m_emptyText->setForegroundRole(QPalette::PlaceholderText);
    connect(m_showAll, &QPushButton::clicked, this, &EntryTable::showAllRequested);
    auto *column = new QVBoxLayout(m_empty);
    column->addStretch(1);
    column->addWidget(m_emptyText);
    column->addSpacing(fontMetrics().height() / 2);
    column->addWidget(m_showAll, 0, Qt::AlignHCenter);
    column->addStretch(2);
    auto *middle = new QVBoxLayout(viewport());
    middle->setContentsMargins(0, 0, 0, 0);
    middle->addWidget(m_empty);
}

void EntryTable::setModel(QAbstractItemModel *model)
{
    QTableView::setModel(model);
    // After the view's own connections, so that its geometry is that of the changed rows already.
    for (const auto about :
         {&QAbstractItemModel::rowsAboutToBeInserted, &QAbstractItemModel::rowsAboutToBeRemoved})
        connect(model, about, this, &EntryTable::keepPlace);
    for (const auto done : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(model, done, this, &EntryTable::restorePlace);
    connect(model, &QAbstractItemModel::rowsAboutToBeMoved, this, &EntryTable::keepPlace);
    connect(model, &QAbstractItemModel::rowsMoved, this, &EntryTable::restorePlace);
    connect(model, &QAbstractItemModel::modelReset, this, &EntryTable::startAnew);
    connect(model, &QAbstractItemModel::dataChanged, this, &EntryTable::selectionChangedOrUpdated);
    connect(model, &QAbstractItemModel::dataChanged, m_fit, qOverload<>(&QTimer::start));
    startAnew();
}

void EntryTable::setEmptyText(const QString &text, bool isFiltered)
{
    m_emptyText->setText(text);
    m_showAll->setVisible(isFiltered);
}

void EntryTable::startAnew()
{
    m_columns->startAnew();
    showEmptyState();
    m_fit->start();
    Q_EMIT selectionChangedOrUpdated();
}

void EntryTable::showEmptyState()
{
    m_empty->setVisible(!model() || model()->rowCount() == 0);
    m_columns->divideWidth();
}

int EntryTable::selectedCount() const
{
    int count = 0;
    if (selectionModel()) {
        for (const QItemSelectionRange &range : selectionModel()->selection())
            count += range.height();
    }
    return count;
}

void EntryTable::selectAt(int row, const std::optional<int> &top)
{
    const int place = verticalScrollBar()->value();
    selectionModel()->setCurrentIndex(model()->index(row, EntryTableModel::Time),
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    updateGeometries(); // the scroll bar's range may still be that of other rows
    verticalScrollBar()->setValue(top ? verticalHeader()->sectionPosition(row) - *top : place);
}

int EntryTable::firstSelectedRow() const
{
    const QItemSelection selection = selectionModel()->selection();
    const auto first = std::min_element(selection.begin(), selection.end(),
                                        [](const auto &a, const auto &b) { return a.top() < b.top(); });
    return first == selection.end() ? -1 : first->top();
}

void EntryTable::selectNear(int row)
{
    if (row >= 0 && selectedCount() == 0 && model()->rowCount() > 0)
        selectAt(std::min(row, model()->rowCount() - 1), {});
}

QList<Entry> EntryTable::selectedEntries() const
{
    QList<int> rows;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.append(row);
    }
    std::sort(rows.begin(), rows.end());
    QList<Entry> entries;
    for (const int row : rows) {
        const QVariant entry = model()->index(row, 0).data(EntryTableModel::EntryRole);
        if (entry.isValid())
            entries.append(entry.value<Entry>());
    }
    return entries;
}

void EntryTable::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    Q_EMIT selectionChangedOrUpdated();
}

/// Home and End lead to the first and the last entry, since from cell to cell nobody can see.
QModelIndex EntryTable::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    const bool isFar = action == MoveHome || action == MoveEnd;
    return QTableView::moveCursor(action, isFar ? modifiers | Qt::ControlModifier : modifiers);
}

/// The delegate marks the whole row.
void EntryTable::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    for (const QModelIndex &each : {current, previous}) {
        if (each.isValid())
            viewport()->update(0, rowViewportPosition(each.row()), viewport()->width(),
                               rowHeight(each.row()));
    }
}

void EntryTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT openRequested();
    else
        QTableView::keyPressEvent(event);
}

void EntryTable::keepPlace()
{
    const int value = verticalScrollBar()->value();
    m_top = value > 0 ? model()->index(rowAt(0), 0) : QModelIndex();
    m_topOffset = m_top.isValid() ? value - verticalHeader()->sectionPosition(m_top.row()) : 0;
}

void EntryTable::restorePlace()
{
    showEmptyState();
    m_fit->start();
    if (!m_top.isValid())
        return;
    updateGeometries(); // the scroll bar's range is otherwise still that of before
    verticalScrollBar()->setValue(verticalHeader()->sectionPosition(m_top.row()) + m_topOffset);
    m_top = QModelIndex();
}

void EntryTable::paintEvent(QPaintEvent *event)
{
    m_delegate->setTopRow(topRow());
    QTableView::paintEvent(event);
    if (m_ticks->isActive() || !model())
        return;
    const int end = rowAfterLastVisible();
    for (int row = std::max(rowAt(0), 0); row < end; ++row) {
        if (model()->index(row, EntryTableModel::Badge).data(BadgeModel::CountsDownRole).toBool()) {
            m_ticks->start();
            return;
        }
    }
}

void EntryTable::scrollContentsBy(int dx, int dy)
{
    QTableView::scrollContentsBy(dx, dy);
    updateColumn(EntryTableModel::Day); // another row names its day now
    m_fit->start();
}

int EntryTable::rowAfterLastVisible() const
{
    const int last = rowAt(viewport()->height() - 1);
    return last < 0 && model() ? model()->rowCount() : last + 1;
}

int EntryTable::topRow() const
{
    const int row = rowAt(0);
    return row >= 0 && rowViewportPosition(row) < 0 ? row + 1 : row;
}

void EntryTable::updateColumn(int column)
{
    viewport()->update(columnViewportPosition(column), 0, columnWidth(column), viewport()->height());
}

void EntryTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    m_columns->divideWidth();
    m_fit->start();
}

void EntryTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        adaptToFont();
}

void EntryTable::adaptToFont()
{
    const int icon = style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this);
    setIconSize({icon, icon});
    verticalHeader()->setDefaultSectionSize(std::max(fontMetrics().height(), icon) +
                                            fontMetrics().height() / 2);
    m_columns->adaptToFont();
}

void EntryTable::fitColumns()
{
    if (model())
        m_columns->fitTo(std::max(rowAt(0), 0), rowAfterLastVisible());
}

} // namespace daybook
