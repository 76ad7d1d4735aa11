#include "ui/chart/legendbutton.h"

#include "ui/presentation/theme.h"

#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

LegendButton::LegendButton(QWidget *parent) : QCheckBox(parent)
{
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
    setToolTip(tr("Show or hide this field in the chart"));
}

void LegendButton::setField(const QString &name, const QColor &color)
{
    m_name = name;
    m_color = color;
    setText(QString(name).replace(u'&', u"&&"_s));
    update();
}

QSize LegendButton::sizeHint() const
{
    const int lineHeight = fontMetrics().height();
    return {fontMetrics().horizontalAdvance(m_name) + lineHeight * 2, lineHeight + 6};
}

QSize LegendButton::minimumSizeHint() const
{
    return sizeHint().boundedTo({fontMetrics().height() * 6, QWIDGETSIZE_MAX});
}

void LegendButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(accentColor(palette())) : QPen(Qt::NoPen));
    painter.setBrush(underMouse() ? palette().alternateBase() : QBrush());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);

    const int lineHeight = fontMetrics().height();
    const QColor textColor = palette().color(isChecked() ? QPalette::Text : QPalette::PlaceholderText);
    painter.setPen(isChecked() ? m_color : textColor);
    painter.setBrush(isChecked() ? QBrush(m_color) : QBrush());
    painter.drawEllipse(QPointF(lineHeight * 0.65, height() / 2.0), lineHeight / 4.0, lineHeight / 4.0);
    const QRect textRect = rect().adjusted(lineHeight * 13 / 10, 0, 0, 0);
    painter.setPen(textColor);
    painter.drawText(textRect, Qt::AlignVCenter,
                     fontMetrics().elidedText(m_name, Qt::ElideRight, textRect.width()));
}

} // namespace daybook
