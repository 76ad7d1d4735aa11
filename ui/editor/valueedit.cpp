#include "ui/editor/valueedit.h"

#include <QKeyEvent>
#include <QLocale>
#include <QPainter>

#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

ValueEdit::ValueEdit(QWidget *parent) : QLineEdit(parent)
{
    // Some of these inputs take a note. By default, Qt cuts a pasted text after 32,767 code units.
    setMaxLength(std::numeric_limits<int>::max());
}

void ValueEdit::setUnit(const QString &unit)
{
    m_unit = unit;
    int width = 0;
    if (!unit.isEmpty())
        width = fontMetrics().horizontalAdvance(unit) + fontMetrics().averageCharWidth();
    if (isRightToLeft())
        setTextMargins(width, 0, 0, 0);
    else
        setTextMargins(0, 0, width, 0);
}

QSize ValueEdit::sizeHint() const
{
    const int digitWidth = fontMetrics().horizontalAdvance(u'0');
    return {std::max(14 * digitWidth, 9 * digitWidth + fontMetrics().horizontalAdvance(m_unit)),
            QLineEdit::sizeHint().height()};
}

void ValueEdit::paintEvent(QPaintEvent *event)
{
    QLineEdit::paintEvent(event);
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::PlaceholderText));
    const int margin = fontMetrics().averageCharWidth();
    painter.drawText(rect().adjusted(margin, 0, -margin, 0), Qt::AlignTrailing | Qt::AlignVCenter, m_unit);
}

void ValueEdit::keyPressEvent(QKeyEvent *event)
{
    const bool isSeparator = event->text() == "."_L1 || event->text() == ","_L1;
    if (!isSeparator || !event->modifiers().testFlag(Qt::KeypadModifier)) {
        QLineEdit::keyPressEvent(event);
        return;
    }
    QKeyEvent localized(event->type(), event->key(), event->modifiers(), locale().decimalPoint());
    QLineEdit::keyPressEvent(&localized);
}

} // namespace daybook
