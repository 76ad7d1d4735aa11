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

using Columns = EntryTableModel::Column;

/// From left to right: when, what, and what became of it.
constexpr std::array<int, EntryTableModel::ColumnCount> usualOrder = {
    Columns::Day, Columns::Time, Columns::Value, Columns::Category, Columns::Note, Columns::Badge};

constexpr std::array fittedColumns = {Columns::Day, Columns::Time, Columns::Value};

} // namespace

TableColumns::TableColumns(QTableView *table)
    : QObject(table),
      m_table(table),
      m_header(table->horizontalHeader()),
      m_order(usualOrder)
{
    for (const int column : usualOrder) {
        if (column == Columns::Value) // an entry without it is none
            continue;
        auto *choice = new QAction(columnTitle(static_cast<Column>(column)), this);
        choice->setCheckable(true);
        choice->setChecked(true);
        choice->setData(column);
        connect(choice, &QAction::toggled, this, &TableColumns::divideWidth);
        m_choices.append(choice);
    }
    auto *line = new QAction(this);
    line->setSeparator(true);
    m_actions = m_choices + QList<QAction *>{line, makeMoves(tr("Move &left"), -1)->menuAction(),
                                             makeMoves(tr("Move &right"), 1)->menuAction()};
    m_header->addActions(m_actions);
    m_header->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_header->setHighlightSections(false);
    m_header->setSectionsMovable(true);
    connect(m_header, &QHeaderView::sectionMoved, this, &TableColumns::readOrder);
    connect(m_header, &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        const bool isStretched = m_header->sectionResizeMode(column) == QHeaderView::Stretch;
        if (!m_isArranging && !isStretched && areThere())
            m_widths[static_cast<size_t>(column)] = width;
    });
}

/// What dragging their names does with a mouse.
QMenu *TableColumns::makeMoves(const QString &title, int by)
{
    auto *menu = new QMenu(title, m_table);
    menu->setObjectName(by < 0 ? QStringLiteral("moveLeftMenu") : QStringLiteral("moveRightMenu"));
    connect(menu, &QMenu::aboutToShow, this, [this, menu, by] {
        menu->clear();
        for (const int column : m_order) {
            if (const int place = placeBeside(column, by); place >= 0)
                menu->addAction(columnTitle(static_cast<Column>(column)), this, [this, column, place] {
                    m_header->moveSection(m_header->visualIndex(column), place);
                });
        }
    });
    return menu;
}

/// Of the next column that is seen; -1 where there is none, or this one is not seen.
int TableColumns::placeBeside(int column, int by) const
{
    int place = m_header->visualIndex(column) + by;
    while (place >= 0 && place < m_header->count() &&
           m_header->isSectionHidden(m_header->logicalIndex(place)))
        place += by;
    return m_header->isSectionHidden(column) || place >= m_header->count() ? -1 : place;
}

bool TableColumns::areThere() const
{
    return m_table->model() && m_table->model()->columnCount() == EntryTableModel::ColumnCount;
}

bool TableColumns::isChosen(Column column) const
{
    return std::all_of(m_choices.begin(), m_choices.end(), [column](const QAction *choice) {
        return choice->data().toInt() != column || choice->isChecked();
    });
}

QStringList TableColumns::arrangement() const
{
    QStringList columns;
    for (const int column : m_order)
        columns += QStringLiteral("%1 %2 %3")
                       .arg(column)
                       .arg(m_widths[static_cast<size_t>(column)])
                       .arg(isChosen(static_cast<Column>(column)) ? 1 : 0);
    return columns;
}

void TableColumns::setArrangement(const QStringList &arrangement)
{
    std::array<int, EntryTableModel::ColumnCount> order{};
    std::array<int, EntryTableModel::ColumnCount> widths{};
    QList<int> hidden;
    if (arrangement.size() != EntryTableModel::ColumnCount)
        return;
    for (size_t place = 0; place < order.size(); ++place) {
        const QStringList numbers = arrangement[static_cast<qsizetype>(place)].split(QLatin1Char(' '));
        order[place] = numbers.first().toInt();
        if (numbers.size() != 3 || order[place] < 0 || order[place] >= EntryTableModel::ColumnCount)
            return;
        widths[static_cast<size_t>(order[place])] = std::clamp(numbers[1].toInt(), 0, 10'000);
        if (numbers[2] == QLatin1StringView("0"))
            hidden += order[place];
    }
    if (!std::is_permutation(order.begin(), order.end(), usualOrder.begin()))
        return;
    m_order = order;
    m_widths = widths;
    for (QAction *choice : std::as_const(m_choices))
        choice->setChecked(!hidden.contains(choice->data().toInt()));
    placeInOrder();
    divideWidth();
}

void TableColumns::startAnew()
{
    m_needed.fill(0);
    placeInOrder();
}

/// Sections are new, in the model's order, whenever there were none in between.
void TableColumns::placeInOrder()
{
    if (!areThere())
        return;
    const QScopedValueRollback arranging(m_isArranging, true);
    for (size_t place = 0; place < m_order.size(); ++place)
        m_header->moveSection(m_header->visualIndex(m_order[place]), static_cast<int>(place));
}

void TableColumns::readOrder()
{
    if (m_isArranging || !areThere())
        return;
    for (size_t place = 0; place < m_order.size(); ++place)
        m_order[place] = m_header->logicalIndex(static_cast<int>(place));
}

void TableColumns::adaptToFont()
{
    m_needed.fill(0);
    m_badgeWords = 0;
    for (const QString &words : everyBadgeWords())
        m_badgeWords =
            std::max(m_badgeWords, EntryDelegate::widthFor(words, Columns::Badge, m_table->font()));
    divideWidth();
}

/// Day, time, value and badge get what they need, category and note what is left: the category all of it, and
/// the badge only its shape, where there is no room for both.
void TableColumns::divideWidth()
{
    if (!areThere())
        return;
    const QScopedValueRollback arranging(m_isArranging, true);
    const int digit = m_table->fontMetrics().horizontalAdvance(QLatin1Char('0'));
    const int width = m_table->viewport()->width();
    const bool isNarrow = width < 68 * digit;
    const bool hasNote = isChosen(Columns::Note) && !isNarrow;
    for (const int column : usualOrder)
        m_table->setColumnHidden(column, !isChosen(static_cast<Column>(column)));
    m_table->setColumnHidden(Columns::Note, !hasNote);
    for (const auto column : fittedColumns) {
        const int needed = m_needed[column];
        const int least = leastWidth(column);
        const int most = std::max(least, column == Columns::Value ? needed : width * 26 / 100);
        setWidth(column, std::clamp(needed, least, most), isNarrow);
    }
    m_header->setSectionResizeMode(Columns::Note, QHeaderView::Stretch);
    m_header->setSectionResizeMode(Columns::Category,
                                   hasNote ? QHeaderView::Interactive : QHeaderView::Stretch);
    if (hasNote)
        setWidth(Columns::Category, std::min(width * 18 / 100, 30 * digit), isNarrow);
    const int shape = m_table->iconSize().width();
    setWidth(Columns::Badge,
             isNarrow ? std::max(shape + 3 * digit, m_header->sectionSizeHint(Columns::Badge))
                      : shape + m_badgeWords + digit,
             isNarrow);
}

/// What was given in a wide window does not fill a narrow one.
void TableColumns::setWidth(Column column, int width, bool isNarrow)
{
    const int chosen = m_widths[column];
    m_table->setColumnWidth(column, chosen == 0 ? width : isNarrow ? std::min(chosen, width) : chosen);
}

/// What a fitted column has before anything wider was seen.
int TableColumns::leastWidth(Column column) const
{
    const QLocale locale;
    const QDate wideDay(2028, 9, 27);
    const auto sample = [&]() -> QString {
        switch (column) {
        case Columns::Day: return dayText(wideDay, wideDay.addDays(30), locale);
        case Columns::Time: return locale.toString(QTime(22, 58), timeFormat(locale));
        default: return QStringLiteral("00000.0");
        }
    };
    return EntryDelegate::widthFor(sample(), column, m_table->font());
}

void TableColumns::fitTo(int firstRow, int endRow)
{
    bool grew = false;
    for (int row = firstRow; row < endRow; ++row) {
        for (const auto column : fittedColumns) {
            const QString text = m_table->model()->index(row, column).data().toString();
            const int needed = EntryDelegate::widthFor(text, column, m_table->font());
            grew = grew || needed > m_needed[column];
            m_needed[column] = std::max(m_needed[column], needed);
        }
    }
    if (grew)
        divideWidth();
}

} // namespace daybook
