#include "sync/internal/widgets/treerows.h"

#include <QTreeWidget>

namespace daybook {

namespace {

constexpr int treeItemKeyRole = Qt::UserRole;

QString treeItemKey(const QTreeWidgetItem *item) { return item->data(0, treeItemKeyRole).toString(); }

} // namespace

void updateChildItems(QTreeWidgetItem *parent, const QStringList &keys)
{
    for (int row = parent->childCount() - 1; row >= 0; --row) {
        if (!keys.contains(treeItemKey(parent->child(row))))
            delete parent->takeChild(row);
    }
    for (int row = 0; row < keys.size(); ++row) {
        if (row < parent->childCount() && treeItemKey(parent->child(row)) == keys[row])
            continue;
        auto *item = new QTreeWidgetItem;
        item->setData(0, treeItemKeyRole, keys[row]);
        parent->insertChild(row, item);
        // Set the row height on the last column, where the zero width of the hint has no effect because that
        // column is not sized to its contents.
        const int column = item->treeWidget()->columnCount() - 1;
        item->setSizeHint(column, {0, item->treeWidget()->fontMetrics().lineSpacing() * 3 / 2});
    }
    while (parent->childCount() > keys.size())
        delete parent->takeChild(parent->childCount() - 1);
}

} // namespace daybook
