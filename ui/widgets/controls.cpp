#include "ui/widgets/controls.h"

#include <QLabel>

namespace daybook {

QLabel *createWrappingLabel(const QString &text)
{
    QLabel *label = createWrappingLabel();
    label->setText(text);
    return label;
}

QLabel *createHintLabel(const QString &text)
{
    QLabel *label = createWrappingLabel(text);
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

QLabel *createBuddyLabel(const QString &text, QWidget *buddy)
{
    auto *label = new QLabel(text);
    label->setBuddy(buddy);
    return label;
}

} // namespace daybook
