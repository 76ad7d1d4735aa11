#include "ui/widgets/controls.h"

#include <QLabel>
#include <QToolButton>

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

QToolButton *createToolButton(const QIcon &icon, const QString &name)
{
    auto *button = new QToolButton;
    button->setIcon(icon);
    button->setAutoRaise(true);
    button->setToolTip(name);
    button->setAccessibleName(name);
    return button;
}

QWidget *chainTabOrder(QWidget *previous, const QWidgetList &widgets)
{
    for (QWidget *widget : widgets)
        QWidget::setTabOrder(std::exchange(previous, widget), widget);
    return previous;
}

} // namespace daybook
