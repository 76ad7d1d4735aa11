#include "ui/editor/valueedit.h"

#include <QKeyEvent>
#include <QLocale>

namespace daybook {

void ValueEdit::keyPressEvent(QKeyEvent *event)
{
    const bool isSeparator = event->text() == QLatin1String(".") || event->text() == QLatin1String(",");
    if (!isSeparator || !event->modifiers().testFlag(Qt::KeypadModifier)) {
        QLineEdit::keyPressEvent(event);
        return;
    }
    QKeyEvent typed(event->type(), event->key(), event->modifiers(), locale().decimalPoint());
    QLineEdit::keyPressEvent(&typed);
}

} // namespace daybook
