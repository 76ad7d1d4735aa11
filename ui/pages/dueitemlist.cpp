#include "ui/pages/dueitemlist.h"

#include "models/items/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/widgets/painting.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxVisibleDueItems = 4;

bool hasSimilarEntry(const DueItem &item) { return item.similar.has_value(); }

} // namespace

DueItemList::DueItemList(const Clock &clock, const AccountState &state, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_state(state),
      m_heading(new QLabel),
      m_list(new QTreeWidget(this))
{
    m_heading->setFont(scaledFont(font(), 1, QFont::Bold));
    QSizePolicy stretching = m_heading->sizePolicy();
    stretching.setHorizontalStretch(1);
    m_heading->setSizePolicy(stretching);
    m_list->setObjectName(u"dueItemList"_s);
    m_list->setAccessibleName(tr("Due entries"));
    m_list->setHeaderLabels({tr("Tracker"), tr("Date"), tr("Value"), tr("Description")});
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setAllColumnsShowFocus(true);
    m_list->setUniformRowHeights(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    auto *header = new FlowLayout;
    header->setContentsMargins({});
    header->addWidget(m_heading);
    const auto addButton = [header](const QString &name, const QString &text, const QString &toolTip) {
        auto *button = new QPushButton(text);
        button->setObjectName(name);
        button->setToolTip(toolTip);
        button->setAutoDefault(true); // Enter triggers the focused button.
        header->addWidget(button);
        return button;
    };
    m_useButton = addButton(u"useSimilarButton"_s, tr("Use Existing Entry"),
                            tr("Count the similar entry instead of adding another one"));
    m_addButton = addButton(u"addDueButton"_s, tr("Add"), tr("Add the selected entries"));
    m_editButton =
        addButton(u"editDueButton"_s, tr("Edit and Add…"), tr("Add the entry with another value or date"));
    m_skipButton = addButton(u"skipDueButton"_s, tr("Skip"),
                             tr("Do not add the selected entries. To select several, hold Shift or Ctrl."));
    m_addAllButton =
        addButton(u"addAllDueButton"_s, tr("Add All"), tr("Add all due entries that have no similar entry"));
    m_heading->setMinimumHeight(m_addButton->sizeHint().height());
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addLayout(header);
    column->addWidget(m_list);

    for (const auto &[button, command] : {std::pair(m_useButton, Command::UseSimilar),
                                          {m_addButton, Command::Add},
                                          {m_editButton, Command::EditAndAdd},
                                          {m_skipButton, Command::Skip}})
        connect(button, &QPushButton::clicked, this,
                [this, chosen = command] { Q_EMIT commandChosen(chosen, selectedItems()); });
    connect(m_addAllButton, &QPushButton::clicked, this, [this] {
        QList<DueItem> items = m_items;
        items.removeIf(hasSimilarEntry);
        Q_EMIT commandChosen(Command::Add, items);
    });
    connect(m_list, &QTreeWidget::activated, m_editButton, &QPushButton::click);
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &DueItemList::updateButtons);
    connect(&state, &AccountState::dueItemsChanged, this, &DueItemList::updateItems);
    updateItems();
}

void DueItemList::setDestination(const Destination &destination)
{
    m_destination = destination;
    updateItems();
}

/// Keeps the selected items selected. If they are gone, selects the item that has taken their place.
void DueItemList::updateItems()
{
    QSet<RecordId> selectedIds;
    for (const DueItem &item : selectedItems())
        selectedIds += item.occurrence().entryId();
    const bool showsAll = m_destination.page == Destination::Page::Overview;
    QList<DueItem> items = m_state.dueItems();
    items.removeIf([&](const DueItem &item) {
        return !showsAll && Destination::forTracker(item.entry.trackerId) != m_destination;
    });
    const auto count = static_cast<int>(items.size());
    const QSignalBlocker blocker(m_list);
    if (std::exchange(m_items, items) != items) {
        const int currentRow = std::min(std::max(m_list->currentIndex().row(), 0), count - 1);
        m_list->clear();
        for (const DueItem &item : std::as_const(items))
            (new QTreeWidgetItem(m_list))->setSelected(selectedIds.contains(item.occurrence().entryId()));
        m_list->setCurrentItem(m_list->selectedItems().value(0, m_list->topLevelItem(currentRow)), DayColumn,
                               QItemSelectionModel::Select | QItemSelectionModel::Rows);
    }

    const QDate today = m_state.calendar().dayAt(m_clock.now());
    const int rowHeight = fontMetrics().height() * 7 / 4;
    for (int row = 0; row < count; ++row) {
        const QStringList texts = textsOf(items.at(row), today);
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        for (int column = 0; column < texts.size(); ++column)
            item->setText(column, texts.at(column));
        item->setToolTip(DescriptionColumn, plainToolTip(texts.last()));
        item->setSizeHint(DescriptionColumn, {0, rowHeight});
    }
    m_list->setColumnHidden(TrackerColumn, !showsAll);
    for (const Column column : {TrackerColumn, DayColumn, ValueColumn}) {
        m_list->resizeColumnToContents(column);
        m_list->setColumnWidth(column, std::min(m_list->columnWidth(column) + rowHeight, 8 * rowHeight));
    }
    m_list->setFixedHeight(std::min(count, maxVisibleDueItems) * rowHeight + 2 * m_list->frameWidth());
    m_heading->setText(tr("%Ln recurring entry(s) due", nullptr, count));
    updateButtons();
    setHidden(items.isEmpty());
}

/// Returns a text for each Column.
QStringList DueItemList::textsOf(const DueItem &item, QDate today) const
{
    const Tracker tracker = m_state.trackers().forId(item.entry.trackerId);
    QStringList description{item.entry.note.simplified(), item.entry.label};
    if (item.similar) {
        const EntryFields &similar = item.similar->fields;
        //: A value and a day
        description += tr("Similar entry: %1 (%2)")
                           .arg(readingsText(tracker, similar, locale()),
                                dayText(similar.recordedAt.date(), today, locale()));
        description += similar.note.simplified();
    }
    description.removeAll(QString());
    return {tracker.title(), dayText(item.day(), today, locale()),
            readingsText(tracker, item.entry, locale()), description.join(u" · "_s)};
}

void DueItemList::updateButtons()
{
    const QList<DueItem> selected = selectedItems();
    const bool offersSimilar = std::ranges::any_of(selected, hasSimilarEntry);
    m_useButton->setVisible(offersSimilar);
    m_addButton->setText(offersSimilar ? tr("Add Anyway") : tr("Add"));
    m_addButton->setEnabled(!selected.isEmpty());
    m_editButton->setEnabled(selected.size() == 1);
    m_skipButton->setEnabled(!selected.isEmpty());
    m_addAllButton->setEnabled(!std::ranges::all_of(m_items, hasSimilarEntry));
}

QList<DueItem> DueItemList::selectedItems() const
{
    QList<DueItem> selected;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        if (m_list->topLevelItem(row)->isSelected())
            selected += m_items.at(row);
    }
    return selected;
}

} // namespace daybook
