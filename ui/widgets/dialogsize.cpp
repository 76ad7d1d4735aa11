#include "ui/widgets/dialogsize.h"
#include "ui/widgets/screenfitter.h"

#include <QDialog>
#include <QLayout>
#include <QScreen>

namespace daybook {

void growToFit(QDialog &dialog)
{
    dialog.layout()->activate(); // Recompute the layout after text changes.
    // The preferred height omits widgets whose size policy is Ignored, even if they have a minimum height.
    const int contentHeight = qMax(dialog.layout()->totalHeightForWidth(dialog.width()),
                                   dialog.layout()->totalMinimumHeightForWidth(dialog.width()));
    const int requiredHeight = std::min(contentHeight, availableClientArea(dialog).height());
    if (dialog.isVisible() && requiredHeight > dialog.height())
        dialog.resize(dialog.width(), requiredHeight);
}

void resizeInCharacters(QDialog &dialog, int columns, int lines)
{
    const QFontMetrics metrics = dialog.fontMetrics();
    const QSize size(metrics.averageCharWidth() * columns, metrics.lineSpacing() * lines);
    dialog.resize(size.boundedTo(dialog.screen()->availableSize() * 9 / 10));
}

} // namespace daybook
