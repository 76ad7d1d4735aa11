#include "ui/widgets/progressdialog.h"

#include <QApplication>
#include <QProgressBar>

#include <algorithm>

namespace daybook {

void showFraction(QProgressBar &bar, double fraction)
{
    bar.setMaximum(fraction > 0 ? 100 : 0);
    bar.setValue(static_cast<int>(std::min(fraction, 1.0) * 100));
}

ProgressDialog::ProgressDialog(const QString &title, const QString &text, QWidget *window)
    : QProgressDialog(text, tr("Stop"), 0, 0, window)
{
    constexpr int delayMs = 500;
    setWindowTitle(title);
    setMinimumWidth(fontMetrics().averageCharWidth() * 55); // Leaves room for the title.
    findChild<QProgressBar *>()->setAccessibleName(text);
    setMinimumDuration(delayMs);
    setValue(0); // Starts the minimum duration.
}

void ProgressDialog::setFraction(double fraction) { showFraction(*findChild<QProgressBar *>(), fraction); }

void ProgressDialog::setVisible(bool visible)
{
    if (visible && !isVisible()) {
        if (QApplication::activeModalWidget())
            setWindowModality(Qt::WindowModal);
        setAttribute(Qt::WA_ShowWithoutActivating, !isModal() && parent()); // The user may be typing.
    }
    QProgressDialog::setVisible(visible);
}

} // namespace daybook
