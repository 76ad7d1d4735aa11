#pragma once

#include "models/items/entrytablemodel.h"

#include <QList>
#include <QObject>
#include <QStringList>

#include <array>

class QAction;
class QHeaderView;
class QMenu;
class QTableView;

namespace daybook {

/// The columns of the list of entries: which are shown, in which order and how wide. As the person arranged
/// them, and else by what they hold and the room there is. **Owner:** the table.
class ColumnLayout final : public QObject
{
    Q_OBJECT

public:
    explicit ColumnLayout(QTableView *table);

    /// For menus: which are shown, and moving one of them.
    const QList<QAction *> &actions() const { return m_actions; }
    /// As a settings file keeps it; what makes no sense is left out of account.
    QStringList saveState() const;
    void restoreState(const QStringList &state);

    /// The model has other sections, or other rows in all of them.
    void reset();
    void updateFontMetrics();
    void updateWidths();
    /// Columns of short texts grow with the widest one seen until the list changes as a whole: they never cut
    /// a number, and never become narrower under the eyes of somebody who scrolls.
    void fitToRows(int firstRow, int endRow);

private:
    using Column = EntryTableModel::Column;

    bool hasColumns() const;
    bool isEnabled(Column column) const;
    QMenu *createMoveMenu(const QString &title, int step);
    int neighborIndex(int column, int step) const;
    void applyOrder();
    void readOrder();
    void setWidth(Column column, int width, bool isNarrow);
    int minWidth(Column column) const;

    QTableView *m_table;
    QHeaderView *m_header;
    QList<QAction *> m_visibilityActions; ///< one for each column that can be hidden
    QList<QAction *> m_actions;
    std::array<int, EntryTableModel::ColumnCount> m_order;           ///< from left to right
    std::array<int, EntryTableModel::ColumnCount> m_userWidths{};    ///< that the person gave them; else 0
    std::array<int, EntryTableModel::ColumnCount> m_contentWidths{}; ///< by the widest text seen in a column
    int m_badgeLabelWidth = 0; ///< what the widest badge takes beside its shape
    bool m_isUpdating = false; ///< not the person
};

} // namespace daybook
