#include "ui/widgets/dialogsize.h"

#include <QDialog>
#include <QLayout>

namespace daybook {

void makeRoom(QDialog &dialog)
{
    dialog.layout()->activate(); // a text that grew is known only to the layout around it
    const int needed = dialog.layout()->totalHeightForWidth(dialog.width());
    if (dialog.isVisible() && needed > dialog.height())
        dialog.resize(dialog.width(), needed);
}

} // namespace daybook
