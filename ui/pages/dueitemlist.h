#pragma once

#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QTreeWidget;

namespace daybook {

/// Lists AccountState::dueItems(), with buttons that add or skip them. It is hidden while nothing is due.
class DueItemList final : public QWidget
{
    Q_OBJECT

public:
    enum class Command { Add, EditAndAdd, UseSimilar, Skip };
    Q_ENUM(Command)

    /// \p clock and \p state must outlive the list. It is hidden until setDestination() is called.
    DueItemList(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    /// Shows the items of one tracker, all items for the Overview, and no items for other pages.
    void setDestination(const Destination &destination);

Q_SIGNALS:
    /// \p items is not empty, and has one element for Command::EditAndAdd.
    void commandChosen(daybook::DueItemList::Command command, const QList<daybook::DueItem> &items);

private:
    enum Column { TrackerColumn, DayColumn, ValueColumn, DescriptionColumn };

    void updateItems();
    QStringList textsOf(const DueItem &item, QDate today) const;
    void updateButtons();
    QList<DueItem> selectedItems() const;

    const Clock &m_clock;
    const AccountState &m_state;
    Destination m_destination{Destination::Page::AllEntries};
    QList<DueItem> m_items; ///< one for each row
    QLabel *m_heading;
    QTreeWidget *m_list;
    QPushButton *m_useButton = nullptr;
    QPushButton *m_addButton = nullptr;
    QPushButton *m_editButton = nullptr;
    QPushButton *m_skipButton = nullptr;
    QPushButton *m_addAllButton = nullptr;
};

} // namespace daybook
