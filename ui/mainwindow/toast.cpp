#include "ui/mainwindow/toast.h"

#include <QEvent>
#include <QLayout>
#include <QPainter>
#include <QPushButton>

namespace daybook {

Toast::Toast(QWidget *parent) : InlineMessage(CloseMode::CloseButton, parent)
{
    layout()->setContentsMargins(14, 8, 8, 8);
    parent->installEventFilter(this);
    connect(this, &InlineMessage::suggestionChosen, this, [this] {
        clear();
        std::exchange(m_handler, {})();
    });
}

void Toast::showWithButton(const QString &text, const QString &buttonText,
                           const std::function<void()> &handler)
{
    m_handler = handler;
    showOffer(text, buttonText);
}

bool Toast::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        place();
    else if (event->type() == QEvent::HideToParent)
        Q_EMIT coveredHeightChanged(0);
    return InlineMessage::event(event);
}

bool Toast::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        place();
    return false;
}

void Toast::place()
{
    const int line = fontMetrics().height();
    const QRect area = parentWidget()->rect().adjusted(line, 0, -line, -line / 2);
    // The size hint of a wrapping label assumes short lines.
    int wanted = fontMetrics().size(0, text()).width() + 6 * line;
    for (const QPushButton *button : findChildren<QPushButton *>()) {
        if (!button->isHidden())
            wanted += button->sizeHint().width() + line;
    }
    const int width = std::min({wanted, area.width(), 50 * line});
    const int height = std::max(heightForWidth(width), minimumSizeHint().height());
    setGeometry(area.center().x() - width / 2, area.bottom() - height, width, height);
    raise();
    if (!isHidden())
        Q_EMIT coveredHeightChanged(parentWidget()->height() - y());
}

void Toast::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(palette().placeholderText().color());
    painter.setBrush(palette().window());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}

} // namespace daybook
