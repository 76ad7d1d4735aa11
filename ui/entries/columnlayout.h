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

/// Manages the visibility, order and widths of the entry table's columns.
///
/// Columns that the user has not resized are sized from their contents and the available width.
class ColumnLayout final : public QObject
{
    Q_OBJECT

public:
    explicit ColumnLayout(QTableView *table);

    /// Returns the menu actions that show, hide and move columns.
    const QList<QAction *> &actions() const { return m_actions; }
    /// Returns one "column width visible" string per column, from left to right.
    QStringList saveState() const;
    /// Restores a \p state from saveState(). An invalid state is ignored.
    void restoreState(const QStringList &state);

    /// Clears the measured content widths and applies the column order. Call this after a model reset.
    void reset();
    void updateFontMetrics();
    void updateWidths();
    /// Widens the day, time and value columns to fit the rows from \p firstRow up to, but excluding,
    /// \p endRow.
    ///
    /// The measured widths are kept until reset() or updateFontMetrics(), so the columns stay steady during
    /// scrolling.
    void fitToRows(int firstRow, int endRow);

private:
    using Column = EntryTableModel::Column;

    bool hasColumns() const;
    bool isColumnShown(Column column) const;
    QMenu *createMoveMenu(const QString &title, int step);
    int neighborIndex(int column, int step) const;
    void applyOrder();
    void readOrder();
    void setWidth(Column column, int width, bool isNarrow);
    int minWidth(Column column) const;

    QTableView *m_table;
    QHeaderView *m_header;
    QList<QAction *> m_visibilityActions; ///< One action for each column that can be hidden.
    QList<QAction *> m_actions;
    std::array<int, EntryTableModel::ColumnCount> m_order;           ///< Logical indexes from left to right.
    std::array<int, EntryTableModel::ColumnCount> m_userWidths{};    ///< 0 if not resized by the user.
    std::array<int, EntryTableModel::ColumnCount> m_contentWidths{}; ///< The widest text measured so far.
    int m_badgeLabelWidth = 0;                                       ///< The width of the widest badge label.
    bool m_isUpdating = false; ///< True while this class, not the user, changes the header.
};

} // namespace daybook
