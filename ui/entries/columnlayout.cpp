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

constexpr std::array<int, EntryTableModel::ColumnCount> defaultColumnOrder = {
    Column::Day, Column::Time, Column::Value, Column::Category, Column::Note, Column::Badge};

constexpr std::array fittedColumns = {Column::Day, Column::Time, Column::Value};

} // namespace

ColumnLayout::ColumnLayout(QTableView *table)
    : QObject(table),
      m_table(table),
      m_header(table->horizontalHeader()),
      m_order(defaultColumnOrder)
{
    for (const int column : defaultColumnOrder) {
        if (column == Column::Value) // The value column cannot be hidden.
            continue;
        auto *action = new QAction(columnTitle(static_cast<Column>(column)), this);
        action->setCheckable(true);
        action->setChecked(true);
        action->setData(column);
        connect(action, &QAction::toggled, this, &ColumnLayout::updateWidths);
        m_visibilityActions.append(action);
    }
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_actions =
        m_visibilityActions + QList<QAction *>{separator, createMoveMenu(tr("Move &Left"), -1)->menuAction(),
                                               createMoveMenu(tr("Move &Right"), 1)->menuAction()};
    m_header->addActions(m_actions);
    m_header->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_header->setHighlightSections(false);
    m_header->setSectionsMovable(true);
    connect(m_header, &QHeaderView::sectionMoved, this, &ColumnLayout::readOrder);
    connect(m_header, &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        const bool isStretched = m_header->sectionResizeMode(column) == QHeaderView::Stretch;
        if (!m_isUpdating && !isStretched && hasColumns())
            m_userWidths[static_cast<size_t>(column)] = width;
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
                menu->addAction(columnTitle(static_cast<Column>(column)), this, [this, column, position] {
                    m_header->moveSection(m_header->visualIndex(column), position);
                });
        }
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
    return m_table->model() && m_table->model()->columnCount() == EntryTableModel::ColumnCount;
}

bool ColumnLayout::isColumnShown(Column column) const
{
    return std::all_of(
        m_visibilityActions.begin(), m_visibilityActions.end(),
        [column](const QAction *action) { return action->data().toInt() != column || action->isChecked(); });
}

QStringList ColumnLayout::saveState() const
{
    QStringList columns;
    for (const int column : m_order)
        columns += QStringLiteral("%1 %2 %3")
                       .arg(column)
                       .arg(m_userWidths[static_cast<size_t>(column)])
                       .arg(isColumnShown(static_cast<Column>(column)) ? 1 : 0);
    return columns;
}

void ColumnLayout::restoreState(const QStringList &state)
{
    std::array<int, EntryTableModel::ColumnCount> order{};
    std::array<int, EntryTableModel::ColumnCount> widths{};
    QList<int> hidden;
    if (state.size() != EntryTableModel::ColumnCount)
        return;
    for (size_t position = 0; position < order.size(); ++position) {
        const QStringList numbers = state[static_cast<qsizetype>(position)].split(QLatin1Char(' '));
        order[position] = numbers.first().toInt();
        if (numbers.size() != 3 || order[position] < 0 || order[position] >= EntryTableModel::ColumnCount)
            return;
        widths[static_cast<size_t>(order[position])] = std::clamp(numbers[1].toInt(), 0, 10'000);
        if (numbers[2] == QLatin1StringView("0"))
            hidden += order[position];
    }
    if (!std::is_permutation(order.begin(), order.end(), defaultColumnOrder.begin()))
        return;
    m_order = order;
    m_userWidths = widths;
    for (QAction *action : std::as_const(m_visibilityActions))
        action->setChecked(!hidden.contains(action->data().toInt()));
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
    for (size_t position = 0; position < m_order.size(); ++position)
        m_header->moveSection(m_header->visualIndex(m_order[position]), static_cast<int>(position));
}

void ColumnLayout::readOrder()
{
    if (m_isUpdating || !hasColumns())
        return;
    for (size_t position = 0; position < m_order.size(); ++position)
        m_order[position] = m_header->logicalIndex(static_cast<int>(position));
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

/// Sizes the day, time, value and badge columns to their contents, and gives the rest to the category and
/// note.
///
/// A narrow table hides the note and shows the badge without its label.
void ColumnLayout::updateWidths()
{
    if (!hasColumns())
        return;
    const QScopedValueRollback guard(m_isUpdating, true);
    const int digitWidth = m_table->fontMetrics().horizontalAdvance(QLatin1Char('0'));
    const int width = m_table->viewport()->width();
    const bool isNarrow = width < 68 * digitWidth;
    const bool hasNote = isColumnShown(Column::Note) && !isNarrow;
    for (const int column : defaultColumnOrder)
        m_table->setColumnHidden(column, !isColumnShown(static_cast<Column>(column)));
    m_table->setColumnHidden(Column::Note, !hasNote);
    for (const auto column : fittedColumns) {
        const int contentWidth = m_contentWidths[column];
        const int lowerBound = minWidth(column);
        const int upperBound =
            std::max(lowerBound, column == Column::Value ? contentWidth : width * 26 / 100);
        setWidth(column, std::clamp(contentWidth, lowerBound, upperBound), isNarrow);
    }
    m_header->setSectionResizeMode(Column::Note, QHeaderView::Stretch);
    m_header->setSectionResizeMode(Column::Category,
                                   hasNote ? QHeaderView::Interactive : QHeaderView::Stretch);
    if (hasNote)
        setWidth(Column::Category, std::min(width * 18 / 100, 30 * digitWidth), isNarrow);
    const int iconWidth = m_table->iconSize().width();
    setWidth(Column::Badge,
             isNarrow ? std::max(iconWidth + 3 * digitWidth, m_header->sectionSizeHint(Column::Badge))
                      : iconWidth + m_badgeLabelWidth + digitWidth,
             isNarrow);
}

/// Resizes \p column to the width that the user chose, or to \p width if the user has not resized it. In a
/// narrow table, \p width is the upper limit.
void ColumnLayout::setWidth(Column column, int width, bool isNarrow)
{
    const int userWidth = m_userWidths[column];
    m_table->setColumnWidth(column, userWidth == 0 ? width
                                    : isNarrow     ? std::min(userWidth, width)
                                                   : userWidth);
}

/// Returns the width that a typical value of \p column needs.
int ColumnLayout::minWidth(Column column) const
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
    return EntryDelegate::cellWidth(sample(), column, m_table->font());
}

void ColumnLayout::fitToRows(int firstRow, int endRow)
{
    bool grew = false;
    for (int row = firstRow; row < endRow; ++row) {
        for (const auto column : fittedColumns) {
            const QString text = m_table->model()->index(row, column).data().toString();
            const int contentWidth = EntryDelegate::cellWidth(text, column, m_table->font());
            grew = grew || contentWidth > m_contentWidths[column];
            m_contentWidths[column] = std::max(m_contentWidths[column], contentWidth);
        }
    }
    if (grew)
        updateWidths();
}

} // namespace daybook
