#include "ui/entries/columnlayout.h"

#include "models/calendar/datetimeformat.h"
#include "ui/entries/entrydelegate.h"
#include "ui/entries/entrytableview.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadge>

#include <QAction>
#include <QHeaderView>
#include <QMenu>
#include <QScopedValueRollback>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using Column = EntryTableModel::Column;

QList<int> defaultColumnOrder()
{
    QList<int> columns{Column::Day, Column::Time, Column::TrackerName, Column::Value};
    for (int column = Column::FirstExtraColumn; column < EntryColumns::commonCount(); ++column)
        columns += column;
    return columns << Column::Note << Column::Badge;
}

bool isValueColumn(int column) { return column == Column::Value || column >= EntryColumns::commonCount(); }

QString menuText(QString title) { return title.replace(u'&', "&&"_L1); }

} // namespace

ColumnLayout::ColumnLayout(EntryTableView *table)
    : QObject(table),
      m_table(table),
      m_header(table->horizontalHeader()),
      m_order(defaultColumnOrder())
{
    for (const int column : std::as_const(m_order)) {
        if (column == Column::Value) // Values cannot be hidden.
            continue;
        auto *action = new QAction(m_columns.title(column), this);
        action->setCheckable(true);
        action->setData(column);
        action->setChecked(true);
        connect(action, &QAction::toggled, this, &ColumnLayout::updateWidths);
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
    m_header->setMinimumSectionSize(16); // The default is the font's widest glyph, which can exceed a column.
    m_header->setSectionsMovable(true);
    connect(m_header, &QHeaderView::sectionMoved, this, &ColumnLayout::readOrder);
    connect(m_header, &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        if (m_isUpdating || !m_table->entryModel())
            return;
        m_userWidths[column] = width;
        updateWidths();
    });
}

/// Creates a submenu that moves a column by \p step, as a keyboard alternative to dragging its header.
QMenu *ColumnLayout::createMoveMenu(const QString &title, int step)
{
    auto *menu = new QMenu(title, m_table);
    menu->setObjectName(step < 0 ? u"moveLeftMenu"_s : u"moveRightMenu"_s);
    connect(menu, &QMenu::aboutToShow, this, [this, menu, step] {
        menu->clear();
        QList<int> visible = m_order;
        visible.removeIf([this](int column) { return m_header->isSectionHidden(column); });
        for (qsizetype position = 0; position < visible.size(); ++position) {
            const int column = visible[position];
            if (const int neighbor = visible.value(position + step, -1); neighbor >= 0)
                menu->addAction(menuText(m_columns.title(column)), this, [this, column, neighbor] {
                    m_order.move(m_order.indexOf(column), m_order.indexOf(neighbor));
                    applyOrder();
                });
        }
    });
    return menu;
}

/// Creates a submenu that sorts the table, as a keyboard alternative to clicking a header.
QMenu *ColumnLayout::createSortMenu()
{
    auto *menu = new QMenu(tr("&Sort By"), m_table);
    menu->setObjectName(u"sortMenu"_s);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        const int sortColumn = m_header->sortIndicatorSection();
        const Qt::SortOrder direction = m_header->sortIndicatorOrder();
        const auto addChoice = [this, menu, sortColumn, direction](const QString &text, int column,
                                                                   Qt::SortOrder order) {
            QAction *action =
                menu->addAction(text, this, [this, column, order] { m_table->sortByColumn(column, order); });
            action->setCheckable(true);
            action->setChecked(column == sortColumn && order == direction);
        };
        for (const int column : visualOrder()) {
            if (isColumnShown(column))
                addChoice(menuText(m_columns.title(column)), column, direction);
        }
        menu->addSeparator();
        addChoice(tr("&Ascending"), sortColumn, Qt::AscendingOrder);
        addChoice(tr("&Descending"), sortColumn, Qt::DescendingOrder);
    });
    return menu;
}

/// Returns the logical indexes of all columns from left to right.
QList<int> ColumnLayout::visualOrder() const
{
    QList<int> order = m_order;
    for (int column = m_columns.count() - 1; column >= EntryColumns::commonCount(); --column)
        order.insert(order.indexOf(Column::Value) + 1, column);
    return order;
}

bool ColumnLayout::isColumnShown(int column) const
{
    const QAction *action = m_visibilityActions.value(column);
    return !action || (action->isChecked() && action->isVisible());
}

QStringList ColumnLayout::saveState() const
{
    QStringList columns;
    for (const int column : m_order) {
        const QAction *action = m_visibilityActions.value(column);
        const bool isVisible = !action || action->isChecked();
        columns += u"%1 %2 %3"_s.arg(column).arg(m_userWidths.value(column)).arg(int(isVisible));
    }
    return columns;
}

void ColumnLayout::restoreState(const QStringList &state)
{
    constexpr int maxWidth = 10'000;
    QList<int> order;
    QHash<int, int> widths;
    QList<int> hidden;
    for (const QString &columnState : state) {
        const QStringList numbers = columnState.split(QLatin1Char(' '));
        const int column = numbers.first().toInt();
        if (numbers.size() != 3 || !m_order.contains(column) || order.contains(column))
            return;
        order += column;
        widths[column] = std::clamp(numbers[1].toInt(), 0, maxWidth);
        if (numbers[2] == "0"_L1)
            hidden += column;
    }
    if (order.size() < Column::FirstExtraColumn)
        return;
    for (const auto &[column, action] : m_visibilityActions.asKeyValueRange())
        action->setChecked(!hidden.contains(column));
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

void ColumnLayout::setBadgeAvailable(bool isAvailable)
{
    QAction *action = m_visibilityActions.value(Column::Badge);
    if (action->isVisible() == isAvailable)
        return;
    action->setVisible(isAvailable);
    updateWidths();
}

void ColumnLayout::updateColumns()
{
    const EntryTableModel *model = m_table->entryModel();
    const EntryColumns previous = m_columns;
    m_columns = model ? model->columns() : EntryColumns();
    const auto fieldsOf = [](const EntryColumns &columns) {
        return columns.tracker() ? columns.tracker()->fields : QList<TrackerField>();
    };
    if (!model || fieldsOf(previous) != fieldsOf(m_columns)) {
        m_contentWidths.clear();
        // The widths of one tracker's values do not suit another tracker.
        m_userWidths.removeIf(
            [](const QHash<int, int>::iterator &width) { return isValueColumn(width.key()); });
    }
    m_visibilityActions[Column::TrackerName]->setVisible(!m_columns.tracker());
    applyOrder();
    updateWidths();
}

/// Applies m_order to the header, which loses its order whenever the model has no columns.
void ColumnLayout::applyOrder()
{
    if (m_header->count() != m_columns.count())
        return;
    const QScopedValueRollback guard(m_isUpdating, true);
    const QList<int> order = visualOrder();
    for (int position = 0; position < order.size(); ++position)
        m_header->moveSection(m_header->visualIndex(order[position]), position);
}

void ColumnLayout::readOrder()
{
    if (m_isUpdating)
        return;
    std::ranges::sort(m_order, {}, [this](int column) { return m_header->visualIndex(column); });
    applyOrder();
}

void ColumnLayout::updateFontMetrics()
{
    m_contentWidths.clear();
    m_badgeLabelWidth = 0;
    for (const QString &label : allBadgeLabels())
        m_badgeLabelWidth = std::max(m_badgeLabelWidth, m_table->fontMetrics().horizontalAdvance(label));
    updateWidths();
}

/// Gives each column its preferred width, and the rest to the note.
///
/// A narrow table first shows the badge without its label, then hides the note and the optional fields, and
/// then shortens the tracker and the value of a mixed list. If the values still do not fit, the table
/// scrolls.
void ColumnLayout::updateWidths()
{
    if (m_header->count() != m_columns.count())
        return;
    const QScopedValueRollback guard(m_isUpdating, true);
    m_userWidths.remove(Column::Note);
    m_header->setSectionResizeMode(Column::Note, QHeaderView::Fixed);
    const int digitWidth = m_table->fontMetrics().horizontalAdvance(u'0');
    const int padding = 2 * cellPadding(m_table->fontMetrics());
    QMap<int, int> widths;
    int spare = m_table->viewport()->width();
    for (const int column : visualOrder()) {
        const bool isInFeed = column == Column::Note ||
                              (column == Column::Badge && m_visibilityActions.value(column)->isVisible());
        if (m_columns.isMainlyNote() ? !isInFeed : !isColumnShown(column))
            continue;
        const int userWidth = m_userWidths.value(column);
        widths[column] = userWidth > 0 ? userWidth : preferredWidth(column);
        spare -= widths[column];
    }
    const auto shrink = [&](int column, int width) {
        if (spare < 0 && widths.value(column) > width)
            spare += std::exchange(widths[column], width) - width;
    };
    const int badgeTitleWidth = m_header->fontMetrics().horizontalAdvance(m_columns.title(Column::Badge));
    if (!m_columns.tracker()) // One entry with many values must not hide the labels of all badges.
        shrink(Column::Value, std::max(widths.value(Column::Value) + spare, 26 * digitWidth));
    shrink(Column::Badge, std::max(m_table->iconSize().width(), badgeTitleWidth) + padding + 1);
    const QMap<int, int> unshrunkWidths = widths;
    if (m_contentWidths.value(Column::FirstExtraColumn).leading == 0) // No label has been displayed.
        shrink(Column::FirstExtraColumn, 0);
    shrink(Column::Note, 0);
    for (int column = Column::FirstExtraColumn; column < EntryColumns::commonCount(); ++column)
        shrink(column, 0);
    for (const int digitCount : {22, 14, 5}) {
        for (const int column : {Column::Value, Column::TrackerName}) {
            if (!m_columns.isNumeric(column))
                shrink(column, std::max(widths.value(column) + spare, digitCount * digitWidth));
        }
    }
    if (spare < 0)
        widths = unshrunkWidths;

    for (const int column : {Column::Note, Column::FirstExtraColumn, Column::TrackerName, Column::Value}) {
        if (spare > 0 && widths.value(column) > 0 && m_userWidths.value(column) == 0)
            widths[column] += std::exchange(spare, 0);
    }
    for (int column = 0; column < m_columns.count(); ++column) {
        m_table->setColumnHidden(column, widths.value(column) == 0);
        if (widths.value(column) > 0)
            m_table->setColumnWidth(column, widths[column]);
    }
}

/// Returns the width that the title, a typical value and the measured contents of \p column need.
int ColumnLayout::preferredWidth(int column) const
{
    const QFontMetrics metrics = m_table->fontMetrics();
    const int digitWidth = metrics.horizontalAdvance(u'0');
    const int margins = 2 * cellPadding(metrics) + digitWidth;
    const QDate sampleDate(2028, 9, 27);
    int typical = 6 * digitWidth;
    if (column == Column::Badge)
        return m_table->iconSize().width() + m_badgeLabelWidth + margins + digitWidth;
    if (column == Column::Note)
        return 14 * digitWidth;
    if (column == Column::Day)
        typical = metrics.horizontalAdvance(dayText(sampleDate, sampleDate.addDays(30), QLocale()));
    else if (column == Column::Time)
        typical = metrics.horizontalAdvance(QLocale().toString(QTime(22, 58), timeFormat(QLocale())));
    const ContentWidth content = m_contentWidths.value(column);
    const int title = metrics.horizontalAdvance(m_columns.title(column)) + digitWidth; // with the sort arrow
    const int maxDigits = isValueColumn(column) ? 40 : 22;
    const int limit = maxDigits * digitWidth;
    return std::min(std::max({typical, title, content.leading + content.fraction}), limit) + margins;
}

void ColumnLayout::fitToRows(int firstRow, int endRow)
{
    const QFontMetrics metrics = m_table->fontMetrics();
    const QHash<int, ContentWidth> previous = m_contentWidths;
    for (int column = 0; column < m_columns.count(); ++column) {
        for (int row = firstRow; row < endRow && column != Column::Badge && column != Column::Note; ++row) {
            const QModelIndex index = m_table->model()->index(row, column);
            const QString text = EntryDelegate::cellText(index);
            const bool isNumeric = m_columns.isNumeric(column);
            const int fraction = isNumeric ? EntryDelegate::fractionWidth(text, metrics) : 0;
            ContentWidth &width = m_contentWidths[column];
            width = {std::max(width.leading, metrics.horizontalAdvance(text) - fraction),
                     std::max(width.fraction, fraction)};
        }
    }
    if (m_contentWidths == previous)
        return;
    updateWidths();
    m_table->viewport()->update();
}

} // namespace daybook
