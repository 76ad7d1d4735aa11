#pragma once

#include <QStringList>

class QTreeWidgetItem;

namespace daybook {

/// Inserts and removes children of \p parent so that there is one child for each of \p keys, in that order.
///
/// Existing children that are already in order keep their selection and descendants. New children are empty
/// and have the height of a table row.
void updateChildItems(QTreeWidgetItem *parent, const QStringList &keys);

} // namespace daybook
