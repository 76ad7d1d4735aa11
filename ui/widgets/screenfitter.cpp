#include "ui/widgets/screenfitter.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/widgetutils.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFocusEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>
#include <QTimer>

#include <algorithm>

namespace daybook {

namespace {

constexpr QLatin1StringView overflowAreaName("overflowArea");

void makeScrollable(QDialog &dialog, QSize maxSize)
{
    QWidget *focused = dialog.focusWidget();
    const int minWidth = dialog.minimumWidth();
    QLayout *layout = dialog.layout();
    auto *buttons = dialog.findChild<QDialogButtonBox *>(QString(), Qt::FindDirectChildrenOnly);
    QScrollArea *area = createScrollArea(new QWidget);
    area->setObjectName(overflowAreaName);
    area->setParent(&dialog); // Widgets keep their tab order only if they stay in the same window.
    area->widget()->setLayout(layout);
    layout->setContentsMargins(2, 2, 6, 2);
    auto *column = new QVBoxLayout(&dialog);
    column->addWidget(area);
    if (buttons) {
        column->addWidget(buttons);
        buttons->show();
    }
    area->show();
    const int extraWidth = area->verticalScrollBar()->sizeHint().width() + 8;
    dialog.setMinimumSize(std::min(minWidth + extraWidth, maxSize.width()), maxSize.height());
    if (focused)
        focused->setFocus();
}

/// Reduces the minimum size of \p dialog if it exceeds the screen. Returns true in that case.
bool reduceMinimumSize(QDialog &dialog)
{
    QLayout *layout = dialog.layout();
    if (!layout || layout != contentsLayout(dialog) || qobject_cast<QFileDialog *>(&dialog))
        return false;
    const QSize maxSize = availableClientArea(dialog).size();
    const int wrappedHeight = layout->minimumHeightForWidth(std::min(dialog.width(), maxSize.width()));
    if (dialog.minimumWidth() <= maxSize.width() &&
        std::max(dialog.minimumHeight(), wrappedHeight) <= maxSize.height())
        return false;
    if (!qobject_cast<QMessageBox *>(&dialog)) {
        makeScrollable(dialog, maxSize);
        return true;
    }
    // A message box manages its own layout, and wraps its text at half the width of the screen.
    const QList<QLabel *> labels = dialog.findChildren<QLabel *>();
    for (QLabel *label : labels) {
        if (label->wordWrap())
            label->setMinimumWidth(maxSize.width() * 4 / 5);
    }
    return true;
}

/// Unlike QScrollArea::ensureWidgetVisible(), this works for nested and for very low scroll areas.
void scrollIntoView(const QWidget *widget)
{
    QSize size = widget->size();
    for (const QWidget *child = widget; widget->isVisible() && !child->isWindow();
         child = child->parentWidget()) {
        auto *area = qobject_cast<QScrollArea *>(child->parentWidget());
        if (!area || child != area->viewport() || child == widget)
            continue;
        size = size.boundedTo(child->size());
        const QPoint half(size.width() / 2, size.height() / 2);
        const QPoint center = area->widget()->mapFromGlobal(widget->mapToGlobal(half));
        area->ensureVisible(center.x(), center.y(), half.x(), half.y());
    }
}

} // namespace

ScreenFitter::ScreenFitter(QObject *parent) : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool ScreenFitter::eventFilter(QObject *watched, QEvent *event)
{
    if (!watched->isWidgetType())
        return false;
    auto *widget = static_cast<QWidget *>(watched);
    const QEvent::Type type = event->type();
    // The timers let layouts and scroll areas handle the event first.
    if (type == QEvent::FocusIn) {
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason ||
            reason == Qt::ShortcutFocusReason)
            QTimer::singleShot(0, widget, [widget] { scrollIntoView(widget); });
    }
    if (type == QEvent::KeyPress && qobject_cast<QLineEdit *>(widget))
        scrollIntoView(widget);
    // The user may move and resize a dialog freely, which causes spontaneous events.
    if (event->spontaneous() ||
        (type != QEvent::Show && type != QEvent::Resize && type != QEvent::LayoutRequest))
        return false;
    if (auto *dialog = qobject_cast<QDialog *>(widget)) {
        QTimer::singleShot(0, dialog, [dialog, type] {
            if (dialog->isVisible() && (reduceMinimumSize(*dialog) || type != QEvent::LayoutRequest))
                fitToScreen(*dialog);
        });
    } else if (qobject_cast<InlineMessage *>(widget)) {
        QTimer::singleShot(0, widget, [widget] { scrollIntoView(widget); });
    }
    return false;
}

QRect availableClientArea(const QWidget &window)
{
    // The actual frame is unknown until the window has been shown.
    const int titleBarHeight = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    return window.screen()->availableGeometry().adjusted(2, titleBarHeight, -2, 0);
}

void fitToScreen(QWidget &window)
{
    const QRect area = availableClientArea(window);
    const QSize size = window.size().boundedTo(area.size());
    const bool fits =
        size == window.size() && window.screen()->availableGeometry().contains(window.frameGeometry());
    if (fits || window.isMaximized() || window.isFullScreen())
        return;
    QRect geometry(window.geometry().topLeft(), size);
    geometry.moveRight(std::min(geometry.right(), area.right()));
    geometry.moveBottom(std::min(geometry.bottom(), area.bottom()));
    geometry.moveLeft(std::max(geometry.left(), area.left()));
    geometry.moveTop(std::max(geometry.top(), area.top()));
    window.setGeometry(geometry);
}

QLayout *contentsLayout(const QDialog &dialog)
{
    const auto *area = dialog.findChild<QScrollArea *>(overflowAreaName, Qt::FindDirectChildrenOnly);
    return area ? area->widget()->layout() : dialog.layout();
}

} // namespace daybook
