#pragma once

#include <QTreeView>

namespace daybook {

/// The operations of an entry with their attempts, all open at first, wrapped to the width there is.
class WrappingTreeView final : public QTreeView
{
    Q_OBJECT

public:
    explicit WrappingTreeView(QWidget *parent = nullptr);

    void setModel(QAbstractItemModel *model) override;
    /// What is looked at stays where it is while the rows change; at the top new ones come into view.
    void saveScrollPosition();
    void restoreScrollPosition();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QPersistentModelIndex m_topIndex;
    int m_topOffset = 0;
};

} // namespace daybook
