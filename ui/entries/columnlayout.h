#pragma once

#include "models/items/entrytablemodel.h"

#include <QList>
#include <QMap>
#include <QObject>
#include <QSet>
#include <QStringList>

class QAction;
class QHeaderView;
class QMenu;
class QTableView;

namespace daybook {

/// Manages the visibility, order and widths of the entry table's columns.
///
/// Columns that the user has not resized are sized from their contents and the available width. The
/// column of an optional field, such as the label, is hidden until a value is displayed in it or the user
/// shows it.
class ColumnLayout final : public QObject
{
    Q_OBJECT

public:
    explicit ColumnLayout(QTableView *table);

    /// Returns the menu actions that show, hide, move and sort columns.
    const QList<QAction *> &actions() const { return m_actions; }
    /// Returns one "column width visible" string per column, from left to right. Omits the columns
    /// that are waiting for their first value.
    QStringList saveState() const;
    /// Restores a \p state from saveState(). An invalid state is ignored. Columns that it omits keep their
    /// defaults.
    void restoreState(const QStringList &state);

    /// Clears the measured content widths and applies the column order. Call this after a model reset.
    void reset();
    void updateFontMetrics();
    void updateWidths();
    /// Widens the day, time, value and optional columns to fit the rows from \p firstRow up to, but
    /// excluding, \p endRow.
    ///
    /// The measured widths are kept until reset() or updateFontMetrics(), so the columns stay steady during
    /// scrolling.
    void fitToRows(int firstRow, int endRow);

private:
    bool hasColumns() const;
    bool isColumnShown(int column) const;
    QMenu *createMoveMenu(const QString &title, int step);
    QMenu *createSortMenu();
    int neighborIndex(int column, int step) const;
    void applyOrder();
    void readOrder();
    void setWidth(int column, int width, bool isNarrow);
    int minWidth(int column) const;

    QTableView *m_table;
    QHeaderView *m_header;
    QMap<int, QAction *> m_visibilityActions; ///< One action for each column that can be hidden.
    QSet<int> m_unusedColumns;                ///< Optional columns that are hidden until they have a value.
    QList<QAction *> m_actions;
    QList<int> m_order;         ///< Logical indexes from left to right.
    QList<int> m_userWidths;    ///< 0 if not resized by the user.
    QList<int> m_contentWidths; ///< The widest text measured so far.
    int m_badgeLabelWidth = 0;  ///< The width of the widest badge label.
    bool m_isUpdating = false;  ///< True while this class, not the user, changes the header.
};

} // namespace daybook
