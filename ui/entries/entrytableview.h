#pragma once

#include "models/items/entrytablemodel.h"

#include <QTableView>

class QLabel;
class QPushButton;
class QTimer;

namespace daybook {

class EntryDelegate;
class ColumnLayout;

/// The list of entries, grouped by day. While entries come and go above what is looked at, that stays where
/// it is on the screen; at the top new entries come into view. Badges that count down do so while they are
/// seen.
class EntryTableView final : public QTableView
{
    Q_OBJECT

public:
    explicit EntryTableView(QWidget *parent = nullptr);

    void setModel(QAbstractItemModel *model) override;
    /// What an empty list says, and whether it offers to show all entries.
    void setPlaceholderText(const QString &text, bool isFiltered);

    ColumnLayout &columnLayout() { return *m_columnLayout; }
    int selectedCount() const;
    /// So many pixels below the top of the list; without them nothing is scrolled.
    void selectRowAt(int row, const std::optional<int> &top);
    int firstSelectedRow() const; ///< -1 where there is none
    /// The row that stands there by now, or the last one, for the next key to have an entry. Nothing where
    /// one is selected.
    void selectNearestRow(int row);
    /// The selected entries, newest first; reads those that are not in memory.
    QList<Entry> selectedEntries() const;

    /// Nothing: it would read the whole list to find what begins with a letter.
    void keyboardSearch(const QString &) override {}

Q_SIGNALS:
    void openRequested(); ///< double click or Enter on an entry
    void badgeClicked();  ///< a badge was clicked
    void showAllRequested();
    void selectionChangedOrUpdated();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;

private:
    void setupPlaceholder();
    void saveScrollPosition();
    void restoreScrollPosition();
    void handleModelReset();
    void updatePlaceholder();
    void updateFontMetrics();
    void fitColumns();
    int rowAfterLastVisible() const;
    int topRow() const;
    void updateColumn(int column);

    EntryDelegate *m_delegate;
    ColumnLayout *m_columnLayout;
    QWidget *m_placeholder;
    QLabel *m_placeholderLabel;
    QPushButton *m_showAllButton;
    QTimer *m_countdownTimer; ///< from one painting of a countdown to the next
    QTimer *m_fitColumnsTimer;
    QPersistentModelIndex m_topIndex; ///< the row at the top while rows change above it
    int m_topOffset = 0;
};

} // namespace daybook
