#pragma once

#include "models/items/entrytablemodel.h"

#include <QTableView>

class QLabel;
class QPushButton;
class QTimer;

namespace daybook {

class ColumnLayout;
class JournalDelegate;
class RowEditor;

/// Shows entries in sortable columns.
///
/// The visible rows keep their position when rows are inserted or removed above them, unless the view is
/// scrolled to the top. Badges with a countdown are repainted every second while they are visible. If the
/// columns do not fit, the badge column is pinned to the edge of the viewport and covers the other columns.
///
/// The entries of a journal form a feed, which has no header and is painted by JournalDelegate. Only the rows
/// near the viewport are measured, so the number of entries does not matter.
class EntryTableView final : public QTableView
{
    Q_OBJECT

public:
    explicit EntryTableView(QWidget *parent = nullptr);

    /// \p model must be a SyncBadgeProxyModel.
    void setModel(QAbstractItemModel *model) override;
    /// Returns the source of the proxy model, or null if there is none.
    const EntryTableModel *entryModel() const;
    /// Sets the text shown while the table is empty. If \p isFiltered is true, a button offers to show all
    /// entries.
    void setPlaceholderText(const QString &text, bool isFiltered);

    ColumnLayout &columnLayout() { return *m_columnLayout; }
    RowEditor &rowEditor() { return *m_rowEditor; }
    /// Opens the rowEditor() for the selected entry, preferring the value in the current column. Returns
    /// false unless one entry is selected, and has a value that can be edited in its row.
    bool editSelectedValue();
    /// Sets whether a click on the text of a label emits labelClicked(). The default is false.
    void setLabelsClickable(bool clickable) { m_areLabelsClickable = clickable; }
    int selectedCount() const;
    void selectRowInPlace(int row);    ///< Selects \p row and keeps the scroll position.
    bool isSelectedRowVisible() const; ///< Returns true if the current row is selected and in the viewport.
    int firstSelectedRow() const;      ///< Returns -1 if no row is selected.
    /// Selects \p row, or the last row if there are fewer rows. Does nothing if there is a selection.
    void selectNearestRow(int row);
    /// Replaces the selection with the rows of the entries \p ids, and scrolls to the first of them.
    void selectEntries(const QList<RecordId> &ids);
    QList<RecordId> selectedIds() const; ///< From top to bottom. Does not access the database.
    /// Returns the selected entries from top to bottom. Reads uncached entries from the database.
    QList<Entry> selectedEntries() const;

    QRect visualRect(const QModelIndex &index) const override;
    QModelIndex indexAt(const QPoint &position) const override;
    void scrollTo(const QModelIndex &index, ScrollHint hint = EnsureVisible) override;

    /// Disables keyboard search, which would load every row.
    void keyboardSearch(const QString &) override {}

Q_SIGNALS:
    void openRequested(); ///< Emitted on Enter, and on a double-click that does not open the rowEditor().
    void labelClicked(const QString &label);
    void badgeClicked();
    void showAllRequested();
    void selectionChangedOrUpdated();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;

private:
    /// A row and its distance from the top of the viewport in pixels.
    struct ScrollAnchor
    {
        QPersistentModelIndex index;
        int y = 0;
    };

    void setupPlaceholder();
    ScrollAnchor anchorAt(int row) const;
    void scrollToAnchor(const ScrollAnchor &anchor);
    void prepareLayoutChange();
    void finishLayoutChange();
    void saveScrollPosition();
    void restoreScrollPosition();
    void handleModelReset();
    void handleColumnsChanged();
    QList<int> selectedRows() const;
    void updatePlaceholder();
    void updateFontMetrics();
    void fitColumns();
    bool isFeed() const;
    void updateFeedMode();
    void fitFeedRows(int centerRow);
    void fitVisibleFeedRows();
    void paintPinnedBadges();
    int rowAfterLastVisible() const;
    QString clickableLabelAt(const QMouseEvent &event) const;

    ColumnLayout *m_columnLayout;
    QWidget *m_placeholder;
    QLabel *m_placeholderLabel;
    QPushButton *m_showAllButton;
    QTimer *m_fitColumnsTimer;
    RowEditor *m_rowEditor;
    bool m_areLabelsClickable = false;
    QString m_pressedLabel; ///< The result of clickableLabelAt() for the last mouse press.
    JournalDelegate *m_journalDelegate;
    ScrollAnchor m_topAnchor;       ///< The top visible row while rows are changing.
    ScrollAnchor m_selectionAnchor; ///< The visible selected row during a layout change.
};

} // namespace daybook
