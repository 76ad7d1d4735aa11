#include "ui/entries/entrytableview.h"

#include "ui/entries/columnlayout.h"
#include "ui/entries/entrydelegate.h"
#include "ui/entries/roweditor.h"
#include "ui/entries/syncbadgeproxymodel.h"
#include "ui/subjects/journal/journaldelegate.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QStyle>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the rectangle of the badge's section in \p header, moved into the viewport. Returns a null
/// rectangle if the section is hidden or is completely visible at its own position.
QRect pinnedBadgeSection(const QHeaderView &header)
{
    if (header.count() <= EntryTableModel::Badge || header.isSectionHidden(EntryTableModel::Badge))
        return {};
    const int width = header.sectionSize(EntryTableModel::Badge);
    const int position = header.sectionViewportPosition(EntryTableModel::Badge);
    const int pinned = std::max(std::min(position, header.viewport()->width() - width), 0);
    return pinned == position ? QRect() : QRect(pinned, 0, width, header.height());
}

/// Aligns the titles with the cells below them, and shows the sort order as an arrow next to the title.
class EntryHeaderView final : public QHeaderView
{
public:
    using QHeaderView::QHeaderView;

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QHeaderView::paintEvent(event);
        if (const QRect pinned = pinnedBadgeSection(*this); !pinned.isNull()) {
            QPainter painter(viewport());
            paintSection(&painter, pinned, EntryTableModel::Badge);
        }
    }

    void mousePressEvent(QMouseEvent *event) override
    {
        const bool isAscending =
            sortIndicatorSection() == EntryTableModel::Badge && sortIndicatorOrder() == Qt::AscendingOrder;
        if (event->button() == Qt::LeftButton && pinnedBadgeSection(*this).contains(event->pos()))
            setSortIndicator(EntryTableModel::Badge, isAscending ? Qt::DescendingOrder : Qt::AscendingOrder);
        else
            QHeaderView::mousePressEvent(event);
    }

    void paintSection(QPainter *painter, const QRect &rect, int column) const override
    {
        painter->fillRect(rect, palette().base());
        painter->fillRect(rect.left(), rect.bottom(), rect.width(), 1, palette().mid());
        const auto alignment =
            model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).value<Qt::Alignment>();
        const int padding = cellPadding(fontMetrics());
        const QRect textRect = rect.adjusted(padding, 0, -padding, 0);
        QString arrow;
        if (column == sortIndicatorSection())
            arrow = sortIndicatorOrder() == Qt::AscendingOrder ? u" ▴ "_s : u" ▾ "_s;
        const QString title =
            fontMetrics().elidedText(model()->headerData(column, Qt::Horizontal).toString(), Qt::ElideRight,
                                     textRect.width() - fontMetrics().horizontalAdvance(arrow.trimmed()));
        painter->setPen(palette().color(QPalette::PlaceholderText));
        const QString text = alignment.testFlag(Qt::AlignRight) ? arrow + title : title + arrow;
        painter->drawText(textRect, static_cast<int>(alignment) | Qt::TextDontClip, text.trimmed());
    }
};

/// Installs the header of \p table, which must happen before its ColumnLayout is created.
EntryTableView *withEntryHeader(EntryTableView *table)
{
    table->setHorizontalHeader(new EntryHeaderView(Qt::Horizontal, table));
    table->horizontalHeader()->setSectionsClickable(true);
    return table;
}

} // namespace

EntryTableView::EntryTableView(QWidget *parent)
    : QTableView(parent),
      m_columnLayout(new ColumnLayout(withEntryHeader(this))),
      m_placeholder(new QWidget),
      m_placeholderLabel(createHintLabel()),
      m_showAllButton(new QPushButton(tr("Show All Entries"))),
      m_fitColumnsTimer(new QTimer(this)),
      m_rowEditor(new RowEditor(this)),
      m_journalDelegate(new JournalDelegate(this))
{
    horizontalHeader()->setSortIndicator(EntryTableModel::Day, Qt::DescendingOrder);
    setSortingEnabled(true);
    setItemDelegate(new EntryDelegate(*m_columnLayout, this));
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setTabKeyNavigation(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    setShowGrid(false);
    setFrameShape(NoFrame);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setAccessibleName(tr("Entries"));
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    viewport()->setMouseTracking(true);
    connect(this, &QTableView::doubleClicked, this, [this](const QModelIndex &index) {
        if (!m_rowEditor->open(index))
            Q_EMIT openRequested();
    });
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == EntryTableModel::Badge)
            Q_EMIT badgeClicked();
        else if (!m_pressedLabel.isEmpty())
            Q_EMIT labelClicked(std::exchange(m_pressedLabel, {}));
    });
    m_fitColumnsTimer->setSingleShot(true);
    m_fitColumnsTimer->setInterval(0);
    connect(m_fitColumnsTimer, &QTimer::timeout, this, &EntryTableView::fitColumns);
    setupPlaceholder();
    updateFontMetrics();
}

void EntryTableView::setupPlaceholder()
{
    m_placeholderLabel->setAlignment(Qt::AlignCenter);
    connect(m_showAllButton, &QPushButton::clicked, this, &EntryTableView::showAllRequested);
    auto *placeholderLayout = new QVBoxLayout(m_placeholder);
    placeholderLayout->addStretch(1);
    placeholderLayout->addWidget(m_placeholderLabel);
    placeholderLayout->addSpacing(fontMetrics().height() / 2);
    placeholderLayout->addWidget(m_showAllButton, 0, Qt::AlignHCenter);
    placeholderLayout->addStretch(2);
    auto *viewportLayout = new QVBoxLayout(viewport());
    viewportLayout->setContentsMargins(0, 0, 0, 0);
    viewportLayout->addWidget(m_placeholder);
}

void EntryTableView::setModel(QAbstractItemModel *model)
{
    QTableView::setModel(model);
    // Connect after the base class, so that the row geometry is up to date when these slots run.
    connect(model, &QAbstractItemModel::rowsAboutToBeInserted, this, &EntryTableView::saveScrollPosition);
    connect(model, &QAbstractItemModel::rowsInserted, this, &EntryTableView::restoreScrollPosition);
    connect(model, &QAbstractItemModel::rowsAboutToBeRemoved, this, &EntryTableView::saveScrollPosition);
    connect(model, &QAbstractItemModel::rowsRemoved, this, &EntryTableView::restoreScrollPosition);
    connect(model, &QAbstractItemModel::rowsAboutToBeMoved, this, &EntryTableView::saveScrollPosition);
    connect(model, &QAbstractItemModel::rowsMoved, this, &EntryTableView::restoreScrollPosition);
    connect(model, &QAbstractItemModel::layoutAboutToBeChanged, this, &EntryTableView::prepareLayoutChange);
    connect(model, &QAbstractItemModel::layoutChanged, this, &EntryTableView::finishLayoutChange);
    connect(model, &QAbstractItemModel::modelReset, this, &EntryTableView::handleModelReset);
    connect(model, &QAbstractItemModel::headerDataChanged, this, &EntryTableView::handleColumnsChanged);
    connect(model, &QAbstractItemModel::dataChanged, this, &EntryTableView::selectionChangedOrUpdated);
    connect(model, &QAbstractItemModel::dataChanged, m_fitColumnsTimer, qOverload<>(&QTimer::start));
    handleModelReset();
}

const EntryTableModel *EntryTableView::entryModel() const
{
    const auto *proxy = qobject_cast<const QAbstractProxyModel *>(model());
    return proxy ? qobject_cast<const EntryTableModel *>(proxy->sourceModel()) : nullptr;
}

void EntryTableView::setPlaceholderText(const QString &text, bool isFiltered)
{
    m_placeholderLabel->setText(text);
    m_showAllButton->setVisible(isFiltered);
}

void EntryTableView::handleModelReset()
{
    updateFeedMode();
    m_columnLayout->updateColumns();
    updatePlaceholder();
    m_fitColumnsTimer->start();
    Q_EMIT selectionChangedOrUpdated();
}

void EntryTableView::handleColumnsChanged()
{
    updateFeedMode();
    m_columnLayout->updateColumns();
    const int sortColumn = horizontalHeader()->sortIndicatorSection();
    if (entryModel()->order().isByTime() && sortColumn != EntryTableModel::Day &&
        sortColumn != EntryTableModel::Time)
        sortByColumn(EntryTableModel::Day, Qt::DescendingOrder);
    // A selection does not extend to new columns by itself.
    const QItemSelection selection = selectionModel()->selection();
    if (!selection.isEmpty() && selection.first().width() < model()->columnCount())
        selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void EntryTableView::updatePlaceholder()
{
    m_placeholder->setVisible(!model() || model()->rowCount() == 0);
    m_columnLayout->updateWidths();
}

int EntryTableView::selectedCount() const
{
    int count = 0;
    if (selectionModel()) {
        for (const QItemSelectionRange &range : selectionModel()->selection())
            count += range.height();
    }
    return count;
}

void EntryTableView::selectRowInPlace(int row)
{
    const int scrollValue = verticalScrollBar()->value();
    // The arrow keys do not work in a hidden column.
    selectionModel()->setCurrentIndex(
        model()->index(row, isFeed() ? EntryTableModel::Note : EntryTableModel::Time),
        QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    updateGeometries(); // The scroll range may be out of date.
    verticalScrollBar()->setValue(scrollValue);
}

bool EntryTableView::isSelectedRowVisible() const
{
    const int row = currentIndex().row();
    return row >= 0 && selectionModel()->isSelected(currentIndex()) && row >= rowAt(0) &&
           row < rowAfterLastVisible();
}

int EntryTableView::firstSelectedRow() const
{
    const QItemSelection selection = selectionModel()->selection();
    const auto first = std::min_element(selection.begin(), selection.end(),
                                        [](const auto &a, const auto &b) { return a.top() < b.top(); });
    return first == selection.end() ? -1 : first->top();
}

void EntryTableView::selectNearestRow(int row)
{
    if (row >= 0 && selectedCount() == 0 && model()->rowCount() > 0)
        selectRowInPlace(std::min(row, model()->rowCount() - 1));
}

QList<int> EntryTableView::selectedRows() const
{
    QList<int> rows;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.append(row);
    }
    if (!std::is_sorted(rows.begin(), rows.end()))
        std::sort(rows.begin(), rows.end());
    return rows;
}

void EntryTableView::selectEntries(const QList<RecordId> &ids)
{
    QItemSelection selection;
    const QList<int> rows = entryModel() ? entryModel()->rowsOf({ids.begin(), ids.end()}) : QList<int>();
    for (const int row : rows)
        selection.select(model()->index(row, 0), model()->index(row, model()->columnCount() - 1));
    if (!selection.isEmpty()) {
        selectionModel()->setCurrentIndex(selection.first().topLeft(), QItemSelectionModel::NoUpdate);
        scrollTo(currentIndex());
    }
    selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
}

QList<RecordId> EntryTableView::selectedIds() const
{
    const QList<RecordId> allIds = entryModel() ? entryModel()->ids() : QList<RecordId>();
    if (selectionModel()->selection().size() == 1) // After Select All, this shares the list.
        return allIds.mid(firstSelectedRow(), selectedCount());
    QList<RecordId> ids;
    for (const int row : selectedRows()) {
        if (row < allIds.size()) // The model has blank rows while it rearranges its rows.
            ids += allIds[row];
    }
    return ids;
}

QList<Entry> EntryTableView::selectedEntries() const
{
    QList<Entry> entries;
    for (const int row : selectedRows()) {
        const QVariant entry = model()->index(row, 0).data(EntryTableModel::EntryRole);
        if (entry.isValid())
            entries.append(entry.value<Entry>());
    }
    return entries;
}

void EntryTableView::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    Q_EMIT selectionChangedOrUpdated();
}

/// Makes Home and End move to the first and last row, because the table has no visible current cell.
QModelIndex EntryTableView::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    if (action == MoveHome || action == MoveEnd)
        modifiers |= Qt::ControlModifier;
    return QTableView::moveCursor(action, modifiers);
}

/// Repaints both rows completely, because the focus indicator spans the row.
void EntryTableView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    for (const QModelIndex &index : {current, previous}) {
        if (index.isValid())
            viewport()->update(0, rowViewportPosition(index.row()), viewport()->width(),
                               rowHeight(index.row()));
    }
}

void EntryTableView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT openRequested();
    else
        QTableView::keyPressEvent(event);
}

bool EntryTableView::editSelectedValue()
{
    if (selectedCount() != 1)
        return false;
    const auto openAt = [this](int column) {
        return m_rowEditor->open(model()->index(firstSelectedRow(), column));
    };
    bool isOpen = openAt(currentIndex().column());
    for (int column = 0; !isOpen && column < model()->columnCount(); ++column)
        isOpen = openAt(column);
    return isOpen;
}

/// Returns the label whose text is under the pointer, or an empty string. A click on the rest of the cell or
/// with a modifier key only selects.
QString EntryTableView::clickableLabelAt(const QMouseEvent &event) const
{
    const QPoint position = event.position().toPoint();
    const QModelIndex index = indexAt(position);
    if (!m_areLabelsClickable || event.modifiers() != Qt::NoModifier ||
        index.column() != EntryTableModel::FirstExtraColumn)
        return {};
    const int padding = cellPadding(fontMetrics());
    const QRect textRect =
        QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter,
                            fontMetrics().size(Qt::TextSingleLine, index.data().toString()),
                            visualRect(index).adjusted(padding, 0, -padding, 0));
    if (!textRect.contains(position))
        return {};
    return index.data(EntryTableModel::EntryRole).value<Entry>().fields.label;
}

void EntryTableView::mousePressEvent(QMouseEvent *event)
{
    m_pressedLabel = event->button() == Qt::LeftButton ? clickableLabelAt(*event) : QString();
    QTableView::mousePressEvent(event);
}

void EntryTableView::mouseMoveEvent(QMouseEvent *event)
{
    QTableView::mouseMoveEvent(event);
    if (clickableLabelAt(*event).isEmpty())
        viewport()->unsetCursor();
    else
        viewport()->setCursor(Qt::PointingHandCursor);
}

EntryTableView::ScrollAnchor EntryTableView::anchorAt(int row) const
{
    return {model()->index(row, 0), rowViewportPosition(row)};
}

void EntryTableView::scrollToAnchor(const ScrollAnchor &anchor)
{
    if (!anchor.index.isValid())
        return;
    updateGeometries(); // The scroll range is out of date.
    verticalScrollBar()->setValue(verticalHeader()->sectionPosition(anchor.index.row()) - anchor.y);
}

void EntryTableView::saveScrollPosition()
{
    m_topAnchor = verticalScrollBar()->value() > 0 ? anchorAt(rowAt(0)) : ScrollAnchor();
}

void EntryTableView::restoreScrollPosition()
{
    updatePlaceholder();
    m_fitColumnsTimer->start();
    scrollToAnchor(std::exchange(m_topAnchor, {}));
}

void EntryTableView::prepareLayoutChange()
{
    saveScrollPosition();
    m_selectionAnchor = isSelectedRowVisible() ? anchorAt(currentIndex().row()) : ScrollAnchor();
}

/// Keeps the top row in place, unless that would move the selected row out of view.
void EntryTableView::finishLayoutChange()
{
    restoreScrollPosition();
    if (const ScrollAnchor selection = std::exchange(m_selectionAnchor, {}); !isSelectedRowVisible())
        scrollToAnchor(selection);
    // The selection model emits no signal if a layout change removes selected rows.
    Q_EMIT selectionChangedOrUpdated();
}

QRect EntryTableView::visualRect(const QModelIndex &index) const
{
    QRect rect = QTableView::visualRect(index);
    if (index.column() == EntryTableModel::Badge) {
        if (const QRect pinned = pinnedBadgeSection(*horizontalHeader()); !pinned.isNull())
            rect.moveLeft(pinned.left());
    }
    return rect;
}

QModelIndex EntryTableView::indexAt(const QPoint &position) const
{
    const QModelIndex index = QTableView::indexAt(position);
    const bool isOnPinnedBadge = pinnedBadgeSection(*horizontalHeader()).contains(position.x(), 0);
    return isOnPinnedBadge ? index.siblingAtColumn(EntryTableModel::Badge) : index;
}

void EntryTableView::scrollTo(const QModelIndex &index, ScrollHint hint)
{
    if (isFeed())
        fitFeedRows(index.row());
    const int offset = horizontalScrollBar()->value();
    QTableView::scrollTo(index, hint);
    if (index.column() == EntryTableModel::Badge) // The badge is visible at any offset.
        horizontalScrollBar()->setValue(offset);
}

void EntryTableView::paintPinnedBadges()
{
    const QRect pinned = pinnedBadgeSection(*horizontalHeader());
    if (pinned.isNull())
        return;
    QPainter painter(viewport());
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    const int separatorX = pinned.left() > 0 ? pinned.left() : pinned.right();
    const int end = rowAfterLastVisible();
    for (int row = std::max(rowAt(0), 0); row < end; ++row) {
        const QModelIndex index = model()->index(row, EntryTableModel::Badge);
        option.rect = visualRect(index);
        option.state.setFlag(QStyle::State_Selected, selectionModel()->isSelected(index));
        itemDelegate()->paint(&painter, option, index);
        painter.fillRect(separatorX, option.rect.top(), 1, option.rect.height(), palette().mid());
    }
}

void EntryTableView::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    paintPinnedBadges();
}

void EntryTableView::scrollContentsBy(int dx, int dy)
{
    QTableView::scrollContentsBy(dx, dy);
    if (dx != 0) { // Scrolling has moved the pixels of the pinned column.
        viewport()->update();
        horizontalHeader()->viewport()->update();
    }
    m_fitColumnsTimer->start();
}

int EntryTableView::rowAfterLastVisible() const
{
    const int last = rowAt(viewport()->height() - 1);
    if (last >= 0)
        return last + 1;
    return model() ? model()->rowCount() : 0;
}

void EntryTableView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    m_columnLayout->updateWidths();
    m_fitColumnsTimer->start();
}

void EntryTableView::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateFontMetrics();
}

void EntryTableView::updateFontMetrics()
{
    const int iconExtent = style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this);
    setIconSize({iconExtent, iconExtent});
    verticalHeader()->setDefaultSectionSize(std::max(fontMetrics().height(), iconExtent) +
                                            fontMetrics().height() * 2 / 3);
    m_columnLayout->updateFontMetrics();
    if (isFeed())
        m_fitColumnsTimer->start();
}

void EntryTableView::fitColumns()
{
    if (isFeed())
        fitVisibleFeedRows();
    else if (model())
        m_columnLayout->fitToRows(std::max(rowAt(0), 0), rowAfterLastVisible());
}

bool EntryTableView::isFeed() const
{
    return itemDelegateForColumn(EntryTableModel::Note) == m_journalDelegate;
}

void EntryTableView::updateFeedMode()
{
    const bool isJournal = entryModel() && entryModel()->columns().isMainlyNote();
    if (isJournal == isFeed())
        return;
    setItemDelegateForColumn(EntryTableModel::Note, isJournal ? m_journalDelegate : nullptr);
    horizontalHeader()->setHidden(isJournal);
    // The automatic step, which -1 restores, is the height of a row.
    verticalScrollBar()->setSingleStep(isJournal ? fontMetrics().height() * 3 / 2 : -1);
    if (!isJournal) { // Only some versions of Qt reset the heights in setDefaultSectionSize().
        const int defaultHeight = verticalHeader()->defaultSectionSize();
        for (int row = 0; row < verticalHeader()->count(); ++row) {
            if (rowHeight(row) != defaultHeight)
                setRowHeight(row, defaultHeight);
        }
    }
    updateGeometries();
    m_fitColumnsTimer->start();
}

/// Sets the heights of the rows from one page above \p centerRow to two pages below it. The top row stays in
/// place.
void EntryTableView::fitFeedRows(int centerRow)
{
    if (centerRow < 0)
        return;
    const ScrollAnchor top = anchorAt(rowAt(0));
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    option.rect = QRect(0, 0, columnWidth(EntryTableModel::Note), 0);
    const auto fit = [&](int row) {
        const int needed =
            m_journalDelegate->sizeHint(option, model()->index(row, EntryTableModel::Note)).height();
        setRowHeight(row, needed);
        return needed;
    };
    fit(centerRow);
    for (int row = centerRow - 1, rest = viewport()->height(); row >= 0 && rest > 0; --row)
        rest -= fit(row);
    for (int row = centerRow + 1, rest = 2 * viewport()->height(); row < model()->rowCount() && rest > 0;
         ++row)
        rest -= fit(row);
    scrollToAnchor(top);
}

void EntryTableView::fitVisibleFeedRows()
{
    QScrollBar *bar = verticalScrollBar();
    const bool isAtEnd = bar->value() > 0 && bar->value() == bar->maximum();
    fitFeedRows(isAtEnd ? model()->rowCount() - 1 : rowAt(0));
    if (isAtEnd)
        bar->setValue(bar->maximum());
}

} // namespace daybook
