#include "ui/widgets/dialogsize.h"

#include <QDialog>
#include <QLayout>

namespace daybook {

void growToFit(QDialog &dialog)
{
    dialog.layout()->activate(); // Recompute the layout after text changes.
    const int requiredHeight = dialog.layout()->totalHeightForWidth(dialog.width());
    if (dialog.isVisible() && requiredHeight > dialog.height())
        dialog.resize(dialog.width(), requiredHeight);
}

} // namespace daybook
