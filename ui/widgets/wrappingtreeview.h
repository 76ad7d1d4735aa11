#pragma once

#include <QTreeView>

namespace daybook {

/// A read-only tree view that wraps item text to its width and expands new top-level rows.
///
/// An item with one line of text is drawn in bold as a heading. In an item with several lines, all lines
/// except the last are drawn as secondary text.
class WrappingTreeView final : public QTreeView
{
    Q_OBJECT

public:
    explicit WrappingTreeView(QWidget *parent = nullptr);

    void setModel(QAbstractItemModel *model) override;
    /// Remembers the top visible row. Call this before rows change, and restoreScrollPosition() afterward.
    ///
    /// Does nothing if the view is scrolled to the top, so that new rows become visible there.
    void saveScrollPosition();
    /// Scrolls the row remembered by saveScrollPosition() back to its previous position.
    void restoreScrollPosition();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QPersistentModelIndex m_topIndex;
    int m_topOffset = 0;
};

} // namespace daybook
