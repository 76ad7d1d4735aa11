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
    QKeyEvent localized(event->type(), event->key(), event->modifiers(), locale().decimalPoint());
    QLineEdit::keyPressEvent(&localized);
}

} // namespace daybook
