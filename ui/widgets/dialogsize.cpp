#include "ui/widgets/dialogsize.h"

#include <QDialog>
#include <QLayout>

namespace daybook {

void growToFit(QDialog &dialog)
{
    dialog.layout()->activate(); // a text that grew is known only to the layout around it
    const int requiredHeight = dialog.layout()->totalHeightForWidth(dialog.width());
    if (dialog.isVisible() && requiredHeight > dialog.height())
        dialog.resize(dialog.width(), requiredHeight);
}

} // namespace daybook
