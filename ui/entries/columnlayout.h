#pragma once

#include "models/items/entrytablemodel.h"

#include <QHash>
#include <QMap>
#include <QObject>
#include <QStringList>

class QAction;
class QHeaderView;
class QMenu;

namespace daybook {

class EntryTableView;

/// Manages the visibility, order and widths of the entry table's columns.
///
/// Columns that the user has not resized are sized from their contents and the available width. The user's
/// choices apply to all pages. The columns of a tracker's further values always follow the value column.
class ColumnLayout final : public QObject
{
    Q_OBJECT

public:
    explicit ColumnLayout(EntryTableView *table);

    /// Returns the menu actions that show, hide, move and sort columns.
    const QList<QAction *> &actions() const { return m_actions; }
    /// Returns one "column width visible" string per common column, from left to right.
    QStringList saveState() const;
    /// Restores a \p state from saveState(). An invalid state is ignored. Columns that it omits keep their
    /// defaults.
    void restoreState(const QStringList &state);

    /// Offers the column of the sync states, or removes it. The user's choice for it is kept.
    void setBadgeAvailable(bool isAvailable);
    /// Adapts to the columns of the model. Call this after a model reset and after the header data changes.
    void updateColumns();
    void updateFontMetrics();
    void updateWidths();
    /// Widens the columns to fit the rows from \p firstRow up to, but excluding, \p endRow.
    ///
    /// The measured widths are kept until the tracker or the font changes, so the columns stay steady during
    /// scrolling.
    void fitToRows(int firstRow, int endRow);
    /// Returns the largest EntryDelegate::fractionWidth() that fitToRows() has found in \p column.
    int fractionWidth(int column) const { return m_contentWidths.value(column).fraction; }

private:
    /// The widest parts of the measured texts of a column, in pixels.
    struct ContentWidth
    {
        int leading = 0; ///< everything before the decimal point of a number, or the whole text
        int fraction = 0;

        bool operator==(const ContentWidth &) const = default;
    };

    QList<int> visualOrder() const;
    bool isColumnShown(int column) const;
    QMenu *createMoveMenu(const QString &title, int step);
    QMenu *createSortMenu();
    void applyOrder();
    void readOrder();
    int preferredWidth(int column) const;

    EntryTableView *m_table;
    QHeaderView *m_header;
    EntryColumns m_columns;
    QMap<int, QAction *> m_visibilityActions; ///< One action for each column that can be hidden.
    QList<QAction *> m_actions;
    QList<int> m_order;           ///< The logical indexes of the common columns from left to right.
    QHash<int, int> m_userWidths; ///< By logical index.
    QHash<int, ContentWidth> m_contentWidths;
    int m_badgeLabelWidth = 0; ///< The width of the widest badge label.
    bool m_isUpdating = false; ///< True while this class, not the user, changes the header.
};

} // namespace daybook
