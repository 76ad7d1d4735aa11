#include "ui/entries/columnlayout.h"

#include "models/items/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "ui/entries/entrydelegate.h"
#include "ui/presentation/syncbadge.h"

#include <QAction>
#include <QHeaderView>
#include <QMenu>
#include <QScopedValueRollback>
#include <QTableView>

#include <algorithm>

namespace daybook {

namespace {

using Column = EntryTableModel::Column;

/// Returns \p columns followed by the columns of the optional fields.
QList<int> withExtraColumns(QList<int> columns)
{
    for (int column = Column::FirstExtraColumn; column < entryColumnCount(); ++column)
        columns += column;
    return columns;
}

QList<int> defaultColumnOrder()
{
    return withExtraColumns({Column::Day, Column::Time, Column::Value, Column::Category}) +
           QList<int>{Column::Note, Column::Badge};
}

QList<int> fittedColumns() { return withExtraColumns({Column::Day, Column::Time, Column::Value}); }

} // namespace

ColumnLayout::ColumnLayout(QTableView *table)
    : QObject(table),
      m_table(table),
      m_header(table->horizontalHeader()),
      m_order(defaultColumnOrder()),
      m_userWidths(entryColumnCount()),
      m_contentWidths(entryColumnCount())
{
    for (const int column : std::as_const(m_order)) {
        if (column == Column::Value) // The value column cannot be hidden.
            continue;
        if (column >= Column::FirstExtraColumn)
            m_unusedColumns.insert(column);
        auto *action = new QAction(columnTitle(column), this);
        action->setCheckable(true);
        action->setData(column);
        action->setChecked(!m_unusedColumns.contains(column));
        connect(action, &QAction::toggled, this, [this, column] {
            m_unusedColumns.remove(column);
            updateWidths();
        });
        m_visibilityActions.insert(column, action);
        m_actions.append(action);
    }
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_actions += {separator, createMoveMenu(tr("Move &Left"), -1)->menuAction(),
                  createMoveMenu(tr("Move &Right"), 1)->menuAction(), createSortMenu()->menuAction()};
    m_header->addActions(m_actions);
    m_header->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_header->setHighlightSections(false);
    m_header->setSectionsMovable(true);
    connect(m_header, &QHeaderView::sectionMoved, this, &ColumnLayout::readOrder);
    connect(m_header, &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        const bool isStretched = m_header->sectionResizeMode(column) == QHeaderView::Stretch;
        if (!m_isUpdating && !isStretched && hasColumns())
            m_userWidths[column] = width;
    });
}

/// Creates a submenu that moves a column by \p step, as a keyboard alternative to dragging its header.
QMenu *ColumnLayout::createMoveMenu(const QString &title, int step)
{
    auto *menu = new QMenu(title, m_table);
    menu->setObjectName(step < 0 ? QStringLiteral("moveLeftMenu") : QStringLiteral("moveRightMenu"));
    connect(menu, &QMenu::aboutToShow, this, [this, menu, step] {
        menu->clear();
        for (const int column : m_order) {
            if (const int position = neighborIndex(column, step); position >= 0)
                menu->addAction(columnTitle(column), this, [this, column, position] {
                    m_header->moveSection(m_header->visualIndex(column), position);
                });
        }
    });
    return menu;
}

/// Creates a submenu that sorts the table, as a keyboard alternative to clicking a header.
QMenu *ColumnLayout::createSortMenu()
{
    auto *menu = new QMenu(tr("&Sort By"), m_table);
    menu->setObjectName(QStringLiteral("sortMenu"));
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        const int sortColumn = m_header->sortIndicatorSection();
        const Qt::SortOrder direction = m_header->sortIndicatorOrder();
        const auto addChoice = [&](const QString &text, int column, Qt::SortOrder order) {
            QAction *action =
                menu->addAction(text, this, [this, column, order] { m_table->sortByColumn(column, order); });
            action->setCheckable(true);
            action->setChecked(column == sortColumn && order == direction);
        };
        for (const int column : std::as_const(m_order)) {
            if (isColumnShown(column))
                addChoice(columnTitle(column), column, direction);
        }
        menu->addSeparator();
        addChoice(tr("&Ascending"), sortColumn, Qt::AscendingOrder);
        addChoice(tr("&Descending"), sortColumn, Qt::DescendingOrder);
    });
    return menu;
}

/// Returns the visual index of the next visible column in the direction of \p step, or -1 if there is none or
/// \p column is hidden.
int ColumnLayout::neighborIndex(int column, int step) const
{
    int position = m_header->visualIndex(column) + step;
    while (position >= 0 && position < m_header->count() &&
           m_header->isSectionHidden(m_header->logicalIndex(position)))
        position += step;
    return m_header->isSectionHidden(column) || position >= m_header->count() ? -1 : position;
}

bool ColumnLayout::hasColumns() const
{
    return m_table->model() && m_table->model()->columnCount() == entryColumnCount();
}

bool ColumnLayout::isColumnShown(int column) const
{
    const QAction *action = m_visibilityActions.value(column);
    return !action || action->isChecked();
}

QStringList ColumnLayout::saveState() const
{
    QStringList columns;
    for (const int column : m_order) {
        if (!m_unusedColumns.contains(column))
            columns += QStringLiteral("%1 %2 %3")
                           .arg(column)
                           .arg(m_userWidths[column])
                           .arg(isColumnShown(column) ? 1 : 0);
    }
    return columns;
}

void ColumnLayout::restoreState(const QStringList &state)
{
    QList<int> order;
    QList<int> widths(entryColumnCount());
    QList<int> hidden;
    for (const QString &columnState : state) {
        const QStringList numbers = columnState.split(QLatin1Char(' '));
        const int column = numbers.first().toInt();
        if (numbers.size() != 3 || column < 0 || column >= entryColumnCount() || order.contains(column))
            return;
        order += column;
        widths[column] = std::clamp(numbers[1].toInt(), 0, 10'000);
        if (numbers[2] == QLatin1StringView("0"))
            hidden += column;
    }
    if (order.size() < Column::FirstExtraColumn)
        return;
    for (const int column : std::as_const(order)) {
        m_unusedColumns.remove(column);
        if (QAction *action = m_visibilityActions.value(column))
            action->setChecked(!hidden.contains(column));
    }
    const QList<int> defaults = defaultColumnOrder();
    for (qsizetype position = 0; position < defaults.size(); ++position) {
        if (!order.contains(defaults[position]))
            order.insert(position, defaults[position]);
    }
    m_order = order;
    m_userWidths = widths;
    applyOrder();
    updateWidths();
}

void ColumnLayout::reset()
{
    m_contentWidths.fill(0);
    applyOrder();
}

/// Applies m_order to the header, which loses its order whenever the model has no columns.
void ColumnLayout::applyOrder()
{
    if (!hasColumns())
        return;
    const QScopedValueRollback guard(m_isUpdating, true);
    for (int position = 0; position < m_order.size(); ++position)
        m_header->moveSection(m_header->visualIndex(m_order[position]), position);
}

void ColumnLayout::readOrder()
{
    if (m_isUpdating || !hasColumns())
        return;
    for (int position = 0; position < m_order.size(); ++position)
        m_order[position] = m_header->logicalIndex(position);
}

void ColumnLayout::updateFontMetrics()
{
    m_contentWidths.fill(0);
    m_badgeLabelWidth = 0;
    for (const QString &label : allBadgeLabels())
        m_badgeLabelWidth =
            std::max(m_badgeLabelWidth, EntryDelegate::cellWidth(label, Column::Badge, m_table->font()));
    updateWidths();
}

/// Sizes the day, time, value, optional and badge columns to their contents, and gives the rest to the
/// category and note.
///
/// A narrow table hides the note and shows the badge without its label. Optional columns take their
/// space from that label first.
void ColumnLayout::updateWidths()
{
    if (!hasColumns())
        return;
    const QScopedValueRollback guard(m_isUpdating, true);
    const int digitWidth = m_table->fontMetrics().horizontalAdvance(QLatin1Char('0'));
    const int width = m_table->viewport()->width();
    const QList<int> extraColumns = withExtraColumns({});
    const int extraCount = static_cast<int>(
        std::ranges::count_if(extraColumns, [this](int column) { return isColumnShown(column); }));
    const bool isNarrow = width < 68 * digitWidth;
    const bool hasBadgeLabel = width >= (68 + 24 * extraCount) * digitWidth;
    const bool hasNote = isColumnShown(Column::Note) && !isNarrow;
    for (const int column : std::as_const(m_order))
        m_table->setColumnHidden(column, !isColumnShown(column));
    m_table->setColumnHidden(Column::Note, !hasNote);
    for (const int column : fittedColumns()) {
        const int contentWidth = m_contentWidths[column];
        const int lowerBound = minWidth(column);
        const int upperBound =
            std::max(lowerBound, column == Column::Value
                                     ? contentWidth
                                     : width * (column >= Column::FirstExtraColumn ? 15 : 26) / 100);
        setWidth(column, std::clamp(contentWidth, lowerBound, upperBound), isNarrow);
    }
    m_header->setSectionResizeMode(Column::Note, QHeaderView::Stretch);
    m_header->setSectionResizeMode(Column::Category,
                                   hasNote ? QHeaderView::Interactive : QHeaderView::Stretch);
    if (hasNote)
        setWidth(Column::Category, std::min(width * (extraCount > 0 ? 15 : 18) / 100, 30 * digitWidth),
                 isNarrow);
    const int titleWidth = m_header->fontMetrics().horizontalAdvance(columnTitle(Column::Badge));
    const int iconWidth = m_table->iconSize().width();
    setWidth(Column::Badge,
             !hasBadgeLabel ? std::max(iconWidth + 3 * digitWidth, titleWidth + 2 * digitWidth)
                            : iconWidth + m_badgeLabelWidth + digitWidth,
             !hasBadgeLabel);
}

/// Resizes \p column to the width that the user chose, or to \p width if the user has not resized it. In a
/// narrow table, \p width is the upper limit.
void ColumnLayout::setWidth(int column, int width, bool isNarrow)
{
    const int userWidth = m_userWidths[column];
    m_table->setColumnWidth(column, userWidth == 0 ? width
                                    : isNarrow     ? std::min(userWidth, width)
                                                   : userWidth);
}

/// Returns the width that the title and a typical value of \p column need.
int ColumnLayout::minWidth(int column) const
{
    const QLocale locale;
    const QDate sampleDate(2028, 9, 27);
    const auto sample = [&]() -> QString {
        switch (column) {
        case Column::Day: return dayText(sampleDate, sampleDate.addDays(30), locale);
        case Column::Time: return locale.toString(QTime(22, 58), timeFormat(locale));
        default: return QStringLiteral("00000.0");
        }
    };
    return std::max(EntryDelegate::cellWidth(sample(), column, m_table->font()),
                    EntryDelegate::cellWidth(columnTitle(column), column, m_table->font()));
}

void ColumnLayout::fitToRows(int firstRow, int endRow)
{
    bool grew = false;
    for (int row = firstRow; row < endRow; ++row) {
        for (const int column : fittedColumns()) {
            const QString text = m_table->model()->index(row, column).data().toString();
            if (!text.isEmpty() && m_unusedColumns.contains(column))
                m_visibilityActions[column]->setChecked(true);
            const int contentWidth = EntryDelegate::cellWidth(text, column, m_table->font());
            grew = grew || contentWidth > m_contentWidths[column];
            m_contentWidths[column] = std::max(m_contentWidths[column], contentWidth);
        }
    }
    if (grew)
        updateWidths();
}

} // namespace daybook
