#pragma once

#include <QStringList>

class QTreeWidgetItem;

namespace daybook {

/// Makes the children of \p parent those that \p keys stand for, in that order. Those that were there already
/// stay, with their selection and what is below them; new ones come empty, and as high as in a table.
void updateChildItems(QTreeWidgetItem *parent, const QStringList &keys);

} // namespace daybook
