#include "ui/widgets/chip.h"

#include <QEvent>
#include <QStyleOptionButton>
#include <QStylePainter>

namespace daybook {

Chip::Chip(const QString &label, QWidget *parent) : QPushButton(label, parent), m_label(label)
{
    setCheckable(true);
    setAutoExclusive(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
}

void Chip::setCount(qint64 count)
{
    setText(tr("%1 (%2)").arg(m_label, locale().toString(count)));
    updateGeometry();
}

QSize Chip::sizeHint() const
{
    const QFontMetrics metrics = fontMetrics();
    m_maxTextWidth = std::max(m_maxTextWidth, metrics.size(Qt::TextShowMnemonic, text()).width());
    return {m_maxTextWidth + metrics.height(), metrics.height() * 3 / 2};
}

void Chip::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QPalette &colors = palette();
    const QRectF shape = QRectF(rect()).adjusted(1, 1, -1, -1);
    const qreal radius = shape.height() / 2;
    const bool isHot = isDown() || underMouse();
    painter.setPen(QPen(colors.color(isChecked() ? QPalette::Highlight : QPalette::Mid), 1));
    painter.setBrush(colors.brush(isChecked() ? QPalette::Highlight
                                  : isHot     ? QPalette::Midlight
                                              : QPalette::Base));
    painter.drawRoundedRect(shape, radius, radius);
    if (hasFocus()) {
        painter.setPen(QPen(colors.color(isChecked() ? QPalette::HighlightedText : QPalette::Highlight), 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(shape.adjusted(2, 2, -2, -2), radius - 2, radius - 2);
    }
    style()->drawItemText(&painter, rect(), Qt::AlignCenter | Qt::TextShowMnemonic, colors, isEnabled(),
                          text(), isChecked() ? QPalette::HighlightedText : QPalette::Text);
}

void Chip::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        m_maxTextWidth = 0;
    QPushButton::changeEvent(event);
}

} // namespace daybook
